// The files of one meeting on this computer: those that were attached to it here, imported with it, or fetched from its
// others. Bytes are kept once for all meetings, by their hash; but a hash is no key. Whoever learnt one could list it in a
// meeting of theirs, and would be given what came here with another.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { LibraryDb } from '../library-db.ts';
import { watchQuery } from '../watch-rows.ts';
import { getBlob, putBlob, type StoredBlob } from './blobs.ts';
import { createFilePieces, type FilePieces } from './file-pieces.ts';
import { type KeptFiles, readKept } from './kept-files.ts';

export interface MeetingShelf {
  /** Keeps the bytes of a file by their content. Rejects with the storage's error where it has no room for them. */
  put(content: Blob | Uint8Array<ArrayBuffer>, type: string): Promise<StoredBlob>;
  /** `null` when it did not come with this meeting, or is no longer whole. */
  get(sha256: string): Promise<Blob | null>;
  /** Calls with what is here of `sha256s`, now and after each change, in every window. */
  watch(sha256s: readonly string[], onChange: (kept: KeptFiles) => void): Dispose;
  /** Files on their way here. */
  readonly pieces: FilePieces;
}

export function openShelf(db: LibraryDb, meeting: MeetingId, now: () => Instant): MeetingShelf {
  return {
    put: (content, type) => putBlob(db, meeting, content, type),
    get: async (sha256) => ((await db.brought.get([meeting, sha256])) ? getBlob(db, sha256) : null),
    watch: (sha256s, onChange) => watchQuery(() => readKept(db, meeting, sha256s), onChange),
    pieces: createFilePieces(db, meeting, now),
  };
}

/** A meeting that is made of another has those of `files` which that one has. For a transaction over `brought`. */
export async function shareFiles(
  db: LibraryDb,
  from: MeetingId,
  to: MeetingId,
  files: readonly string[],
): Promise<void> {
  const rows = await db.brought.bulkGet(files.map((sha256) => [from, sha256]));
  await db.brought.bulkPut(rows.flatMap((row) => (row ? [{ ...row, meeting: to }] : [])));
}
