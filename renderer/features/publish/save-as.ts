// Writes a meeting in a format and hands it to the host. The file is complete before the host is asked where it goes, so a
// failed or cancelled export leaves nothing behind.

import { withoutLaterReviews } from '../../../shared/domain/follow-up/current-values.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { keptFiles } from '../../../shared/domain/versions/frozen.ts';
import { withoutOthersSecrets } from '../../../shared/domain/versions/reviewed-tasks.ts';
import type { SaveOutcome } from '../../../shared/ipc/contract.ts';
import { exportCopy, exportName } from '../../../shared/publish/export-copy.ts';
import {
  type CompleteFormat,
  EXPORT_FORMATS,
  type FormatId,
  isRedacted,
} from '../../../shared/publish/export-formats.ts';
import { type ExportWarning, namedOnly } from '../../../shared/publish/exported.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { completeRecord } from '../../../shared/publish/versions/open-version.ts';
import { attachmentEntry, ENTRY_DATE, MEETING_ENTRY } from '../../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import type { Host } from '../../platform/host.ts';
import { type ZipEntry, zipFiles } from '../../platform/zip-files.ts';
import { type HistorySource, historyEntries } from '../../session/library/file-sync/export-history.ts';
import { createExportHost, type FileSource } from './export-host.ts';
import type { Progress } from './worker/run-in-worker.ts';

interface Written {
  readonly bytes: Uint8Array | Blob;
  readonly warnings: readonly ExportWarning[];
}

export interface SaveParts {
  readonly host: Pick<Host, 'saveFile'>;
  readonly files: FileSource;
  /** Lets a Quorum file merge with the meeting when it is opened. */
  readonly history?: HistorySource;
  readonly progress: Progress;
}

const COMPLETE_WRITERS: Readonly<
  Record<CompleteFormat, (record: MeetingRecord, parts: SaveParts) => Promise<Written>>
> = {
  json: async (record, { history }) => ({
    bytes: new TextEncoder().encode(writeMeetingJson(completeRecord(record, history?.omitDeleted))),
    warnings: namedOnly(record.attachments.filter(({ sha256 }) => sha256)),
  }),
  quorum: streamBundle,
};

/** Rejects with a message for the user. */
export async function saveAs(
  format: FormatId,
  record: MeetingRecord,
  options: PublishOptions,
  parts: SaveParts,
): Promise<{ outcome: SaveOutcome; warnings: readonly ExportWarning[] }> {
  const { host, files, progress } = parts;
  const { bytes, warnings } = isRedacted(format)
    ? await exportCopy(format, record, options, createExportHost(files, progress))
    : // Like a link, a file of one meeting gives none of another's confidential action items.
      await COMPLETE_WRITERS[format](withoutOthersSecrets(record), parts);
  progress.signal.throwIfAborted();
  const outcome = await host.saveFile({
    name: exportName(format, record, options),
    type: EXPORT_FORMATS[format].mediaType,
    bytes,
  });
  return { outcome, warnings };
}

/** Of Blobs, because attachments may be larger than memory. */
async function streamBundle(whole: MeetingRecord, { files, history, progress }: SaveParts): Promise<Written> {
  const today = withoutLaterReviews(whole);
  const record = completeRecord(today, history?.omitDeleted);
  // Before anything is awaited, while the document still says what the record does. The edit history has the versions whole.
  const edits = history && record === today ? historyEntries(history, record) : [];
  const entries = new Map<string, ZipEntry>();
  const warnings: ExportWarning[] =
    history && edits.length === 0 ? [{ code: 'no-history', subject: '' }] : [];
  for (const { sha256, name } of keptFiles(record)) {
    if (!sha256 || entries.has(sha256)) continue;
    const bytes = await files.read(sha256, progress.signal);
    if (bytes) entries.set(sha256, { path: attachmentEntry(sha256), bytes, date: ENTRY_DATE });
    else warnings.push({ code: 'file-missing', subject: name });
  }
  const meeting = new Blob([writeMeetingJson(record)], { type: 'application/json' });
  return {
    bytes: await zipFiles([
      { path: MEETING_ENTRY, bytes: meeting, date: ENTRY_DATE },
      ...edits,
      ...entries.values(),
    ]),
    warnings,
  };
}
