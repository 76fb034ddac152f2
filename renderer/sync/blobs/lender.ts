// Answers those who lack a file. Only what the meeting lists, and what came here with it, is given: files of other meetings
// are nobody's business here.

import { type FileManifest, MAX_FILE_SIZE, PIECE_SIZE } from '../../../shared/domain/files/file-pieces.ts';
import type { FileShelf } from './exchange-types.ts';
import type { FileMessage } from './file-message.ts';

export type Question = Extract<FileMessage, { kind: 'ask-manifest' | 'ask-piece' }>;

export interface Lender {
  answer(question: Question): Promise<FileMessage>;
}

interface Lent {
  readonly blob: Blob;
  manifest: Promise<FileManifest> | null;
}

/** Files that are asked for at the same time. */
const MAX_OPEN = 4;

export function createLender(shelf: FileShelf, isLent: (sha256: string) => boolean): Lender {
  /** The last used at the end. */
  const open = new Map<string, Promise<Lent | null>>();

  const read = async (sha256: string): Promise<Lent | null> => {
    const blob = await shelf.get(sha256);
    return blob && blob.size <= MAX_FILE_SIZE ? { blob, manifest: null } : null;
  };

  const lend = (sha256: string): Promise<Lent | null> => {
    const lent = open.get(sha256) ?? read(sha256);
    open.delete(sha256);
    open.set(sha256, lent);
    for (const oldest of open.keys()) if (open.size > MAX_OPEN) open.delete(oldest);
    return lent;
  };

  const find = async (question: Question): Promise<FileMessage | null> => {
    const { sha256 } = question;
    const lent = isLent(sha256) ? await lend(sha256) : null;
    if (!lent) return null;
    if (question.kind === 'ask-manifest') {
      lent.manifest ??= shelf.pieces.manifestOf(lent.blob);
      return { kind: 'manifest', sha256, manifest: await lent.manifest };
    }
    const { index } = question;
    const bytes = await lent.blob.slice(index * PIECE_SIZE, (index + 1) * PIECE_SIZE).arrayBuffer();
    return bytes.byteLength === 0 ? null : { kind: 'piece', sha256, index, bytes: new Uint8Array(bytes) };
  };

  return {
    answer: async (question) => {
      try {
        const found = await find(question);
        if (found) return found;
      } catch (error) {
        console.warn('A file could not be read for somebody who asked for it', error);
      }
      open.delete(question.sha256);
      return { kind: 'lacks', sha256: question.sha256 };
    },
  };
}
