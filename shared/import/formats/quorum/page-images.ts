// The pictures in a web page that Quorum wrote, as the files that they were made of.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { base64 } from '@scure/base';
import { orNull } from '../../../base/result.ts';
import type { MeetingRecord } from '../../../domain/meeting.ts';
import type { Bundle } from '../../bundle.ts';

/** A picture names its attachment, because it may have been scaled. Older pages do not, and are matched by content. */
export function withPageImages(record: MeetingRecord, html: string): Bundle {
  const files = new Map<string, Uint8Array>();
  const byId = new Map<string, { sha256: string; size: number }>();
  const listed = new Set<string | null>(record.attachments.flatMap((file) => [file.id, file.sha256]));
  for (const [tag] of html.matchAll(/<img [^<>]*>/g)) {
    const data = /\ssrc="data:image\/\w+;base64,([A-Za-z\d+/]+={0,2})"/.exec(tag)?.[1];
    const bytes = data && orNull(() => base64.decode(data));
    if (!bytes) continue;
    const hash = bytesToHex(sha256(bytes));
    const id = /\sdata-file="([\w-]+)"/.exec(tag)?.[1] ?? hash;
    if (!listed.has(id)) continue;
    files.set(hash, bytes);
    byId.set(id, { sha256: hash, size: bytes.length });
  }
  const attachments = record.attachments.map((file) => ({ ...file, ...byId.get(file.id) }));
  return { record: { ...record, attachments }, attachments: files };
}
