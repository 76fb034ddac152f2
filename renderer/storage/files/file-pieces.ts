// Files that are on their way here: their pieces stay on the disk until all have come, through cuts and restarts.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { type FileManifest, PIECE_SIZE } from '../../../shared/domain/files/file-pieces.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { LibraryDb } from '../library-db.ts';
import { withLock } from '../window-lock.ts';
import { keepBlob, sha256Of, writeBytes } from './blobs.ts';
import { readKept } from './kept-files.ts';

/** How long pieces of a file wait for the others, milliseconds. */
const PIECES_KEPT = 7 * 24 * 60 * 60_000;
/**
 * Of all files together: 1 GB, twice what a meeting may have. Who sends everything but the last piece of one made-up file
 * after the other would fill the disk.
 */
export const MOST_PIECES = 4_000;

export interface PieceName {
  readonly file: string;
  readonly index: number;
  /** SHA-256 of the piece. */
  readonly sha256: string;
}

/** All reject with the storage's error where it does not answer or has no room. */
export interface FilePieces {
  /** What is here of a file that is not whole; `null`: it is. */
  begun(file: string): Promise<readonly PieceName[] | null>;
  /**
   * Of all windows of this computer one fetches a file. Calls when it is the turn of this one, which lasts until it is
   * disposed.
   */
  takeTurn(file: string, begin: () => void): Dispose;
  /** False: these are not the bytes of that name, and nothing was kept. Beyond MOST_PIECES the oldest give way. */
  keep(name: PieceName, bytes: Uint8Array<ArrayBuffer>): Promise<boolean>;
  /**
   * Makes the file of its pieces. `incomplete`: the disk has lost some, the others are still there. `other`: all of them are
   * what the manifest says, and do not make this file.
   */
  join(file: string, manifest: FileManifest, type: string): Promise<'whole' | 'incomplete' | 'other'>;
  /** For those who lack the file. */
  manifestOf(blob: Blob): Promise<FileManifest>;
}

export function createFilePieces(db: LibraryDb, meeting: MeetingId, now: () => Instant): FilePieces {
  const keysOf = (file: string) =>
    db.pieces.where('[file+index+sha256]').between([file], [file, Number.POSITIVE_INFINITY]);

  return {
    begun: async (file) => {
      if ((await readKept(db, meeting, [file])).whole.has(file)) return null;
      const keys = await keysOf(file).primaryKeys();
      return keys.map(([, index, sha256]) => ({ file, index, sha256 }));
    },
    takeTurn: (file, begin) => {
      const leaving = new AbortController();
      const left = new Promise((resolve) => leaving.signal.addEventListener('abort', resolve));
      const hold = () => {
        if (!leaving.signal.aborted) begin();
        return left;
      };
      withLock(`quorum:fetch:${db.name}:${meeting}:${file}`, hold, { signal: leaving.signal }).catch(
        (error: unknown) => {
          if (!leaving.signal.aborted) throw error;
        },
      );
      return () => leaving.abort();
    },
    keep: async (name, bytes) => {
      if ((await hashPiece(bytes)) !== name.sha256) return false;
      await writeBytes(new Blob([bytes]), (stored) => db.pieces.put({ ...name, at: now(), bytes: stored }));
      const tooMany = (await db.pieces.count()) - MOST_PIECES;
      if (tooMany > 0) await db.pieces.bulkDelete(await db.pieces.orderBy('at').limit(tooMany).primaryKeys());
      return true;
    },
    join: async (file, { size, pieces }, type) => {
      const rows = await db.pieces.bulkGet(pieces.map((piece, index) => [file, index, piece]));
      const parts = rows.flatMap((row) => (row ? new Blob([row.bytes]) : []));
      if (parts.length < pieces.length) return 'incomplete';
      const whole = new Blob(parts, { type });
      if (whole.size !== size || (await sha256Of(whole)) !== file) {
        const lost = await findDamaged(parts, pieces);
        if (lost.length === 0) return 'other';
        await db.pieces.bulkDelete(lost.map((index) => [file, index, pieces[index] ?? '']));
        return 'incomplete';
      }
      await keepBlob(db, meeting, file, whole);
      await keysOf(file).delete();
      return 'whole';
    },
    manifestOf: async (blob) => {
      const pieces: string[] = [];
      for (let at = 0; at < blob.size; at += PIECE_SIZE)
        pieces.push(await hashPiece(await bytesOf(blob.slice(at, at + PIECE_SIZE))));
      return { size: blob.size, pieces };
    },
  };
}

/** What nobody asked for any more. */
export async function dropOldPieces(db: LibraryDb, now: number): Promise<void> {
  await db.pieces
    .where('at')
    .below(now - PIECES_KEPT)
    .delete();
}

async function findDamaged(parts: readonly Blob[], pieces: readonly string[]): Promise<readonly number[]> {
  const damaged: number[] = [];
  for (const [index, part] of parts.entries())
    if ((await hashPiece(await bytesOf(part))) !== pieces[index]) damaged.push(index);
  return damaged;
}

async function bytesOf(blob: Blob): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await blob.arrayBuffer());
}

/** Off the main thread where the page is secure; else it takes a few milliseconds of it. */
async function hashPiece(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const subtle: SubtleCrypto | undefined = crypto.subtle;
  return bytesToHex(subtle ? new Uint8Array(await subtle.digest('SHA-256', bytes)) : sha256(bytes));
}
