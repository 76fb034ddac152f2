// The page that a meeting was imported from may stay among its files, to look things up in. It is no paper of the meeting: no
// published copy lists it.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Attachment, MeetingMeta } from '../meeting.ts';
import { mediaType } from './file-kinds.ts';
import { MAX_FILE_SIZE } from './file-pieces.ts';
import { isTranscript } from './transcript.ts';

export const IMPORT_SOURCE = 'Source of the import';

/** Told by its label: who gives it another one makes it a paper like the others. */
export function isImportSource({ label }: Attachment): boolean {
  return label === IMPORT_SOURCE;
}

/** The imported document or a transcript: raw material that covers the whole meeting, confidential items included. */
export function isRawMaterial(file: Attachment): boolean {
  return isImportSource(file) || isTranscript(file) || isTranscript({ name: file.name });
}

/** How Zoom, Teams and Meet name what they keep of a call, and captions in formats that Quorum does not read. */
const OF_CALL =
  /trans[ck]rip|closed.caption|GMT\d{8}-\d{6}|meeting.recording|- recording\b|(?:by|von|par|de) gemini\b|\.(?:sbv|ttml|dfxp|ass|ssa|smi|scc|sub)$/i;

/**
 * It is confidential as a whole if any part of the meeting is: its times are too uncertain to cut it by. The name is enough, since
 * a recording or a transcript that cannot be read holds the same words.
 */
export function coversMeeting(file: Attachment): boolean {
  return isRawMaterial(file) || OF_CALL.test(file.name);
}

/** A larger file could not be shared. */
export function canKeepSource(bytes: Uint8Array): boolean {
  return bytes.length <= MAX_FILE_SIZE;
}

/** What a meeting stores about the document that it was imported from, whether or not that is attached. */
export function sourceFingerprint(bytes: Uint8Array): Pick<MeetingMeta, 'importedSize' | 'importedHash'> {
  return { importedSize: bytes.length, importedHash: bytesToHex(sha256(bytes)) };
}

export function sourceType(name: string): string {
  return /\.html?$/i.test(name) ? 'text/html' : mediaType(name);
}

export function importSource(file: Pick<Attachment, 'id' | 'name' | 'date' | 'size' | 'sha256'>): Attachment {
  return { ...file, label: IMPORT_SOURCE, author: '', type: sourceType(file.name), item: null };
}
