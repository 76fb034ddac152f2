// Files travel, are checked and go on after a cut in pieces. The same for everybody: two computers that cut a file
// differently could not help a third together.

const KB = 1024;
const MB = 1024 * KB;

/** Bytes; the last piece is what is left. On a slow line (1 Mbit/s) one takes two seconds: no more is lost by a cut. */
export const PIECE_SIZE = 256 * KB;
/** Bytes of one file, and of all files of a meeting. Larger ones would keep the others waiting for too long. */
export const MAX_FILE_SIZE = 50 * MB;
export const MAX_MEETING_FILES = 500 * MB;

/** What a file is made of. */
export interface FileManifest {
  /** Bytes. */
  readonly size: number;
  /** SHA-256 of each piece in order, lowercase hex. */
  readonly pieces: readonly string[];
}

export function countPieces(size: number): number {
  return Math.ceil(size / PIECE_SIZE);
}

export function sizeOfPiece(size: number, index: number): number {
  return Math.min(PIECE_SIZE, size - index * PIECE_SIZE);
}

export function isSha256(text: string): boolean {
  return /^[0-9a-f]{64}$/.test(text);
}
