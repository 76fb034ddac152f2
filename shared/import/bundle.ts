// Opens a `.quorum` file: a zip with meeting.json and its attachments, each under its hash. Reads the directory before it unpacks
// anything, unpacks only what the form names, and believes no size, path or hash that it has not checked.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { strFromU8 } from 'fflate';
import { fail, ok, type Result } from '../base/result.ts';
import { type BundleHistory, HISTORY_ENTRY, historyEntry } from '../domain/files/bundle-history.ts';
import type { MeetingId } from '../domain/ids.ts';
import type { Attachment, MeetingRecord } from '../domain/meeting.ts';
import { keptFiles } from '../domain/versions/frozen.ts';
import { totalSize, type ZipEntry, zipDirectory } from './formats/unzip.ts';
import { type ImportProblem, refuse } from './import-problem.ts';
import { readMeetingJson } from './meeting-json.ts';
import { limitPassed } from './tree/html-tree.ts';

export interface Bundle {
  readonly record: MeetingRecord;
  /** Bytes of the files kept with the meeting, by SHA-256 in hex. */
  readonly attachments: ReadonlyMap<string, Uint8Array>;
  readonly history?: BundleHistory;
}

const MEETING = 'meeting.json';
const ATTACHMENT = /^attachments\/([0-9a-f]{64})$/;
const MB = 1024 * 1024;
const MAX_BUNDLE_MB = 1024;
const MAX_MEETING_MB = 100;

export function readBundle(bytes: Uint8Array): Result<Bundle, ImportProblem> {
  try {
    return readEntries(zipDirectory(bytes));
  } catch (error) {
    const limit = limitPassed(error);
    // The errors are about offsets in the archive; to the user all of them mean the same.
    return limit ? fail(limit) : refuse('damaged', 'import.error.bundleDamaged');
  }
}

function readEntries(entries: ReadonlyMap<string, ZipEntry>): Result<Bundle, ImportProblem> {
  const meeting = [...entries].filter(([name]) => name === MEETING || HISTORY_ENTRY.test(name));
  const files = [...entries].filter(([name]) => ATTACHMENT.test(name));
  if (meeting.some(([, { size }]) => size > MAX_MEETING_MB * MB))
    return refuse('too-large', 'import.error.tooMuchText', { limit: MAX_MEETING_MB });
  if (totalSize([...meeting, ...files]) > MAX_BUNDLE_MB * MB)
    return refuse('too-large', 'import.error.bundleTooLarge', { limit: MAX_BUNDLE_MB });
  const json = entries.get(MEETING)?.read();
  if (json === undefined) return refuse('no-meeting', 'import.error.bundleEmpty');
  const record = readMeetingJson(strFromU8(json));
  if (!record.ok) return record;
  const attachments = new Map<string, Uint8Array>();
  for (const { sha256: hash, name } of keptFiles(record.value)) {
    if (hash === null || attachments.has(hash)) continue;
    const content = entries.get(`attachments/${hash}`)?.read();
    if (content === undefined) continue;
    if (bytesToHex(sha256(content)) !== hash)
      return refuse('damaged', 'import.error.attachmentDamaged', { name });
    attachments.set(hash, content);
  }
  return ok({
    record: withTrueSizes(record.value, attachments),
    attachments,
    ...findHistory(entries, json),
  });
}

function findHistory(entries: ReadonlyMap<string, ZipEntry>, json: Uint8Array): Pick<Bundle, 'history'> {
  const [name = '', entry] = [...entries].find(([each]) => HISTORY_ENTRY.test(each)) ?? [];
  const history = entry && { meeting: HISTORY_ENTRY.exec(name)?.[1] as MeetingId, state: entry.read() };
  return history && historyEntry(history, json) === name ? { history } : {};
}

/** What a file says of its size was written by whoever made the archive. */
function withTrueSizes(record: MeetingRecord, files: ReadonlyMap<string, Uint8Array>): MeetingRecord {
  const sizeOf = (file: Attachment) => files.get(file.sha256 ?? '')?.length ?? file.size;
  return { ...record, attachments: record.attachments.map((file) => ({ ...file, size: sizeOf(file) })) };
}
