import { strToU8, type Zippable, zipSync } from 'fflate';
import { withoutLaterReviews } from '../domain/follow-up/current-values.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { keptFiles } from '../domain/versions/frozen.ts';
import { writeMeetingJson } from './write-meeting-json.ts';

/** Zip keeps wall time and has no zone: the local date is the same bytes everywhere. */
export const ENTRY_DATE = new Date(1980, 0, 1);

export const MEETING_ENTRY = 'meeting.json';

/** Where the bytes of a file stand; `sha256` in hex. */
export function attachmentEntry(sha256: string): string {
  return `attachments/${sha256}`;
}

/**
 * A meeting with its files (`.quorum`, see docs/formats.md). `attachments` are bytes by SHA-256 in hex; those no
 * attachment of the meeting lists are left out.
 */
export function writeBundle(record: MeetingRecord, attachments: ReadonlyMap<string, Uint8Array>): Uint8Array {
  const entries: Zippable = { [MEETING_ENTRY]: strToU8(writeMeetingJson(withoutLaterReviews(record))) };
  const listed = new Set(keptFiles(record).map((attachment) => attachment.sha256));
  const kept = [...attachments].filter(([hash]) => listed.has(hash)).sort(([a], [b]) => (a < b ? -1 : 1));
  for (const [hash, bytes] of kept) entries[attachmentEntry(hash)] = [bytes, { level: 0 }];
  return zipSync(entries, { level: 6, mtime: ENTRY_DATE });
}
