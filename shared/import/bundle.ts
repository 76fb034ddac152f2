// Opens a `.quorum` file: a zip with meeting.json and its attachments, each under its hash. Reads the directory before it unpacks
// anything, unpacks only what the form names, and believes no size, path or hash that it has not checked.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { strFromU8, unzipSync } from 'fflate';
import { fail, ok, type Result } from '../base/result.ts';
import { type BundleHistory, HISTORY_ENTRY, historyEntry } from '../domain/files/bundle-history.ts';
import type { MeetingId } from '../domain/ids.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { keptFiles } from '../domain/versions/frozen.ts';
import { message } from '../i18n/message.ts';
import { type ImportProblem, importProblem } from './import-problem.ts';
import { readMeetingJson } from './meeting-json.ts';

export interface Bundle {
  readonly record: MeetingRecord;
  /** Bytes of the files kept with the meeting, by SHA-256 in hex. */
  readonly attachments: ReadonlyMap<string, Uint8Array>;
  readonly history?: BundleHistory;
}

const MEETING = 'meeting.json';
const ATTACHMENT = /^attachments\/([0-9a-f]{64})$/;
const MOST_ENTRIES = 10_000;
const MAX_BUNDLE_BYTES = 1024 * 1024 * 1024;
const MAX_MEETING_BYTES = 100 * 1024 * 1024;

export function readBundle(bytes: Uint8Array): Result<Bundle, ImportProblem> {
  const entries = unpack(bytes);
  if (!entries.ok) return entries;
  const json = entries.value[MEETING];
  if (json === undefined) {
    const reason = message('import.error.bundleEmpty');
    return fail(importProblem('no-meeting', reason));
  }
  const record = readMeetingJson(strFromU8(json));
  if (!record.ok) return record;
  const attachments = new Map<string, Uint8Array>();
  for (const { sha256: hash, name } of keptFiles(record.value)) {
    const content = hash === null ? undefined : entries.value[`attachments/${hash}`];
    if (hash === null || content === undefined || attachments.has(hash)) continue;
    if (bytesToHex(sha256(content)) !== hash) {
      return fail(importProblem('damaged', message('import.error.attachmentDamaged', { name })));
    }
    attachments.set(hash, content);
  }
  return ok({
    record: withTrueSizes(record.value, attachments),
    attachments,
    ...findHistory(entries.value, json),
  });
}

function findHistory(entries: Record<string, Uint8Array>, json: Uint8Array): Pick<Bundle, 'history'> {
  const [name = '', state] = Object.entries(entries).find(([each]) => HISTORY_ENTRY.test(each)) ?? [];
  const history = state && { meeting: HISTORY_ENTRY.exec(name)?.[1] as MeetingId, state };
  return history && historyEntry(history, json) === name ? { history } : {};
}

/** What a file says of its size was written by whoever made the archive. */
function withTrueSizes(record: MeetingRecord, files: ReadonlyMap<string, Uint8Array>): MeetingRecord {
  const attachments = record.attachments.map((file) => {
    const size = files.get(file.sha256 ?? '')?.length ?? file.size;
    return size === file.size ? file : { ...file, size };
  });
  return { ...record, attachments };
}

function unpack(bytes: Uint8Array): Result<Record<string, Uint8Array>, ImportProblem> {
  let count = 0;
  let total = 0;
  let tooLarge = false;
  try {
    const entries = unzipSync(bytes, {
      filter: ({ name, size, originalSize, compression }) => {
        count += 1;
        const isMeeting = name === MEETING || HISTORY_ENTRY.test(name);
        if (!isMeeting && !ATTACHMENT.test(name)) return false;
        // Deflate never grows data by much, so such an entry hides its true size.
        if (compression !== 0 && size > originalSize * 1.2 + 1024)
          throw new Error('An entry has a false size');
        // What is stored unpacked takes `size`, whatever else is announced; many entries may stand for the same bytes.
        total += Math.max(size, originalSize);
        tooLarge ||= count > MOST_ENTRIES || total > MAX_BUNDLE_BYTES;
        tooLarge ||= isMeeting && originalSize > MAX_MEETING_BYTES;
        return !tooLarge;
      },
    });
    if (!tooLarge) return ok(entries);
  } catch {
    // fflate's errors are about offsets in the archive; to the user all of them mean the same.
    return fail(importProblem('damaged', message('import.error.bundleDamaged')));
  }
  const reason = message('import.error.bundleTooLarge');
  return fail(importProblem('too-large', reason));
}
