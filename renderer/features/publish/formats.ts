// The formats a meeting can leave in, and how each is written. Loaded with the Publish view; the writers are pure.

import { fileName } from '../../../shared/domain/files/file-name.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { buildPrintable } from '../../../shared/publish/build-printable.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderHtml } from '../../../shared/publish/render-html.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { renderWebPage } from '../../../shared/publish/render-web-page.ts';
import { attachmentEntry, ENTRY_DATE, MEETING_ENTRY } from '../../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import type { Host } from '../../platform/host.ts';
import { type ZipEntry, zipFiles } from '../../platform/zip-files.ts';
import type { MeetingFiles } from '../../session/files.ts';
import { readPrintImages } from './print-images.ts';

export type FormatId = 'pdf' | 'html' | 'markdown' | 'json' | 'bundle';

export interface Format {
  readonly id: FormatId;
  readonly name: string;
  readonly hint: string;
  /** Words of the button. */
  readonly save: string;
  /** False for those that hold everything, whatever the options say. */
  readonly followsOptions: boolean;
}

export const FORMATS: readonly Format[] = [
  { id: 'pdf', name: 'PDF', hint: 'to read, print', save: 'Save PDF', followsOptions: true },
  { id: 'html', name: 'Web page', hint: '.html, one file', save: 'Save web page', followsOptions: true },
  { id: 'markdown', name: 'Markdown', hint: 'for a wiki', save: 'Save Markdown', followsOptions: true },
  { id: 'json', name: 'JSON', hint: 'for programs', save: 'Save JSON', followsOptions: false },
  {
    id: 'bundle',
    name: 'Quorum file',
    hint: 'Everything with its files, reopens in Quorum',
    save: 'Save Quorum file',
    followsOptions: false,
  },
];

export interface SaveResult {
  readonly outcome: 'saved' | 'printed' | 'cancelled';
  /** Names of files that belong to the meeting but are not on this computer, and so not in what was saved. */
  readonly leftOut: readonly string[];
}

/** Writes the meeting in a format and hands it to the host, which asks where to. Rejects with a HostError. */
export async function saveAs(
  format: FormatId,
  record: MeetingRecord,
  options: PublishOptions,
  { host, files }: { readonly host: Host; readonly files: Pick<MeetingFiles, 'read'> },
): Promise<SaveResult> {
  const name = `${fileName(record.meta.title)}, ${options.what}`;
  const save = async (ending: string, type: string, content: string | Blob, leftOut: string[] = []) => {
    const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
    return { outcome: await host.saveFile({ name: `${name}.${ending}`, type, bytes }), leftOut };
  };
  const illustrated = async () => ({ ...options, images: await readPrintImages(record, files) });
  switch (format) {
    case 'pdf': {
      const html = renderHtml(buildPrintable(record, await illustrated()));
      const outcome = await host.exportPdf({ html, name: `${name}.pdf`, paper: options.paper });
      return { outcome, leftOut: [] };
    }
    case 'html':
      return save('html', 'text/html', renderWebPage(record, await illustrated()));
    case 'markdown':
      return save('md', 'text/markdown', renderMarkdown(record, options));
    case 'json':
      return save('json', 'application/json', writeMeetingJson(record));
    case 'bundle': {
      const { entries, leftOut } = await readFiles(record, files);
      const meeting = new Blob([writeMeetingJson(record)], { type: 'application/json' });
      const bundle = await zipFiles([{ path: MEETING_ENTRY, bytes: meeting, date: ENTRY_DATE }, ...entries]);
      return save('quorum', 'application/zip', bundle, leftOut);
    }
  }
}

async function readFiles(record: MeetingRecord, files: Pick<MeetingFiles, 'read'>) {
  const entries = new Map<string, ZipEntry>();
  const leftOut: string[] = [];
  for (const { sha256, name } of record.attachments) {
    if (!sha256 || entries.has(sha256)) continue;
    const bytes = await files.read(sha256);
    if (bytes) entries.set(sha256, { path: attachmentEntry(sha256), bytes, date: ENTRY_DATE });
    else leftOut.push(name);
  }
  return { entries: [...entries.values()], leftOut };
}
