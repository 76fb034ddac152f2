// Invented meetings that are hard to export, and exporting as the command line does it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { createExportHost } from '../../../electron/cli/export-host.ts';
import type { OpenedMeeting } from '../../../electron/cli/render-output.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { openFile } from '../../../shared/import/open-file.ts';
import { exportCopy } from '../../../shared/publish/export-copy.ts';
import { type RedactedFormat, whatFor } from '../../../shared/publish/export-formats.ts';
import type { Exported } from '../../../shared/publish/exported.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../shared/publish/publish-options.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { at, day, doc, emptyRecord, item, NOW } from './sample-record.ts';

export const SAMPLES = [
  'awkward.quorum',
  'escape.json',
  'german.json',
  'secret.quorum',
  'weekly.json',
] as const;
type Sample = (typeof SAMPLES)[number] | 'arabic.json' | 'scripts.json';

export const samplePath = (name: Sample): string => join(import.meta.dirname, '../../fixtures/export', name);

export function reopen(name: string, bytes: Uint8Array): OpenedMeeting {
  let count = 0;
  const opened = openFile(name, bytes, { newId: () => `id${++count}`, now: NOW, timeZone: null });
  if (!opened.ok) throw new Error(opened.error.message);
  return opened.value;
}

export const sample = (name: Sample): OpenedMeeting => reopen(name, readFileSync(samplePath(name)));

/** A meeting of one item with these minutes. */
export function minuted(...blocks: RichBlock[]): MeetingRecord {
  return emptyRecord({
    days: [day('d', '2026-03-10', [item('one', { start: at(9), minutes: doc(...blocks) })])],
  });
}

export const withMeta = (record: MeetingRecord, meta: Partial<MeetingRecord['meta']>): MeetingRecord => ({
  ...record,
  meta: { ...record.meta, ...meta },
});

export function exported(
  format: RedactedFormat,
  meeting: OpenedMeeting | MeetingRecord,
  options: Partial<PublishOptions> = {},
): Promise<Exported> {
  const { record, attachments } = 'record' in meeting ? meeting : { record: meeting, attachments: new Map() };
  const usual = defaultPublishOptions(whatFor(format, options.what ?? 'minutes'), NOW);
  return exportCopy(format, record, { ...usual, ...options }, createExportHost(attachments));
}

export async function exportedText(...what: Parameters<typeof exported>): Promise<string> {
  return strFromU8((await exported(...what)).bytes);
}

export function unzipped(bytes: Uint8Array): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(unzipSync(bytes)).map(([name, content]) => [name, strFromU8(content)]),
  );
}
