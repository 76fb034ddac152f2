// Reads what is to be imported away from the page: a file may be hundreds of megabytes, each of them unpacked and hashed.

import { fail, ok, type Result } from '../../../shared/base/result.ts';
import { message } from '../../../shared/i18n/message.ts';
import type { Correction } from '../../../shared/import/corrections/corrections.ts';
import { type Unpacked, unpackDocuments } from '../../../shared/import/formats/zip-documents.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import { type ImportProblem, importProblem } from '../../../shared/import/import-problem.ts';
import type { OpenedFile as OpenedMeeting } from '../../../shared/import/open-file.ts';
import type { ImportOptions } from '../../../shared/import/recognise/read-record.ts';
import { createFinding } from '../../../shared/import/report/fidelity-report.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { newId } from '../../platform/ids.ts';
import { redraw } from '../../session/library/markdown-folder/read-picture.ts';
import { loadPdfJs, startPdf } from '../../ui/pdf/start-pdf.ts';

export interface ReadingJob
  extends Pick<ImportOptions, 'now' | 'date' | 'dateOrder' | 'encoding' | 'titles'> {
  /** The same each time that a file is read. */
  readonly key: number;
  readonly source: OpenedFile;
  readonly corrections: readonly Correction[];
  /** The address of the page. */
  readonly base: string;
}

export type ReadingResult = Result<OpenedMeeting, ImportProblem>;

/** A zip archive is answered with its documents, which the page then sends one by one. */
export type ReadingAnswer = ReadingResult | Unpacked;

/** Unpacked files, by key. An archive is read in order, so the newest gives way: it is the first ones that come again. */
const unpacked = new Map<number, NonNullable<ImportOptions['cache']>>();
const MOST_UNPACKED = 200;

async function read({ key, source, base, corrections, ...rest }: ReadingJob): Promise<ReadingAnswer> {
  const documents = unpackDocuments(source);
  if (!documents.ok) return documents;
  if (documents.value.documents[0] !== source) return documents.value;
  // Only text files have a choice of encodings, and they are quick to read again.
  const cache = (!rest.encoding && unpacked.get(key)) || {};
  if (!unpacked.has(key) && unpacked.size >= MOST_UNPACKED)
    unpacked.delete([...unpacked.keys()].at(-1) ?? key);
  unpacked.set(key, cache);
  const readWith = (made: readonly Correction[]): Promise<ReadingResult> =>
    importFile(
      source.name,
      source.bytes,
      { ...rest, newId, timeZone: null, corrections: made, cache },
      async (parameters) => startPdf(await loadPdfJs(), base, parameters),
      redraw,
    );
  const result = await readWith(corrections);
  if (result.ok || corrections.length === 0) return result;
  // The review stays open, so that the correction which took the file over a limit can be undone.
  const plain = await readWith([]);
  if (!plain.ok) return plain;
  const { report } = plain.value;
  const findings = [createFinding('correction', null, '', result.error.reason), ...report.findings];
  return ok({ ...plain.value, report: { ...report, findings } });
}

self.onmessage = async ({ data }: MessageEvent<ReadingJob>) => {
  // A reader that fails to load, or has a bug, must not cost the other files of an archive.
  const answer = await read(data).catch(
    (error: unknown): ReadingAnswer =>
      fail(importProblem('unsupported', message('import.error.unexpected', { detail: String(error) }))),
  );
  // A document's pictures stay here, to be sent again.
  const files =
    'value' in answer && answer.value.kind !== 'page' ? [...answer.value.attachments.values()] : [];
  self.postMessage(answer, { transfer: files.map(({ buffer }) => buffer as ArrayBuffer) });
};
