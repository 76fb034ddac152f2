// How a meeting lies in a safety copy: a checksum of all that follows, the length of the facts, the facts as JSON, the
// document as a Yjs update (v1).

import type { Instant } from '../../../shared/domain/time.ts';
import type { MeetingRow, SettingRow } from '../library-db.ts';
import { crc32 } from '../log/checksum.ts';

export interface SafetyCopy {
  readonly meeting: MeetingRow;
  /** What this computer remembers of its room, and of the person. */
  readonly settings: readonly SettingRow[];
  /** The last change in it. */
  readonly at: Instant;
  /** Copies of releases before 0.6 do not say when they were made. */
  readonly copiedAt?: number | undefined;
  /** `null`: nothing of it had come from the others. */
  readonly update: Uint8Array<ArrayBuffer> | null;
}

export const timeOfCopy = (copy: SafetyCopy | null): number => copy?.copiedAt ?? copy?.at ?? 0;

/** Checksum and length, 32 bits each. */
const HEAD = 8;

export function encodeCopy({ update, ...facts }: SafetyCopy): Uint8Array<ArrayBuffer> {
  const words = new TextEncoder().encode(JSON.stringify(facts));
  const copy = new Uint8Array(HEAD + words.length + (update?.length ?? 0));
  const head = new DataView(copy.buffer);
  head.setUint32(4, words.length);
  copy.set(words, HEAD);
  if (update) copy.set(update, HEAD + words.length);
  head.setUint32(0, crc32(copy.subarray(4)));
  return copy;
}

export function isWholeCopy(copy: Uint8Array | null): boolean {
  if (!copy || copy.length < HEAD) return false;
  return new DataView(copy.buffer, copy.byteOffset).getUint32(0) === crc32(copy.subarray(4));
}

/** `null` for bytes that are not a whole copy. */
export function decodeCopy(copy: Uint8Array<ArrayBuffer>): SafetyCopy | null {
  if (!isWholeCopy(copy)) return null;
  const head = new DataView(copy.buffer, copy.byteOffset);
  const update = HEAD + head.getUint32(4);
  const facts = JSON.parse(new TextDecoder().decode(copy.subarray(HEAD, update)));
  return { ...facts, update: update < copy.length ? copy.slice(update) : null };
}
