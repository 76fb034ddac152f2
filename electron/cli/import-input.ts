import { fail, ok, type Result } from '../../shared/base/result.ts';
import { addDays } from '../../shared/domain/calendar/zones.ts';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { statedDate } from '../../shared/domain/run/held-dates.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { inEnglish, message } from '../../shared/i18n/message.ts';
import { type PackedDocument, unpackDocuments } from '../../shared/import/formats/zip-documents.ts';
import { importFile } from '../../shared/import/import-file.ts';
import type { ImportProblem } from '../../shared/import/import-problem.ts';
import type { OpenedFile } from '../../shared/import/open-file.ts';
import type { ImportOptions } from '../../shared/import/recognise/read-record.ts';
import { loadPdf } from './load-pdf.ts';
import { redraw } from './redraw.ts';

interface Extras {
  readonly notice?: string;
  /** The document, unless it holds other meetings too or is in Quorum's own format. */
  readonly source?: PackedDocument | undefined;
}

/** The one meeting that `convert` works on: the newest in the file, or the one on `options.date`. */
export async function importInput(
  name: string,
  bytes: Uint8Array,
  options: ImportOptions,
  onSkipped: (line: string) => void = () => {},
): Promise<Result<OpenedFile & Extras, Pick<ImportProblem, 'message'>>> {
  const unpacked = unpackDocuments({ name, bytes });
  if (!unpacked.ok) return unpacked;
  const { documents } = unpacked.value;
  for (const { name: path, problem } of unpacked.value.skipped)
    onSkipped(`Skipped ${path}: ${problem.message}`);
  const [document, ...more] = documents;
  if (!document) return fail({ message: inEnglish(message('import.error.archiveEmpty')) });
  if (more.length > 0)
    return fail({
      message: `This archive has ${documents.length} documents. Unpack it and convert each, or import it in the app.`,
    });
  const opened = await importFile(document.name, document.bytes, options, loadPdf, redraw);
  if (!opened.ok) return opened;
  const { earlier = [], ...newest } = opened.value;
  const source = earlier.length === 0 && newest.kind === 'page' ? document : undefined;
  const { date } = options;
  const all = [date ? { ...newest, record: withDate(newest.record, date) } : newest, ...earlier];
  const chosen = date ? all.find(({ record }) => record.days.some((day) => day.date === date)) : newest;
  const dates =
    all
      .slice(0, 10)
      .map(({ record }) => statedDate(record.days[0]) ?? 'no date')
      .join(', ') + (all.length > 10 ? ', ...' : '');
  if (!chosen) return fail({ message: `No meeting in this file is on ${date}. It has: ${dates}` });
  if (date || earlier.length === 0) return ok({ ...newest, ...chosen, source });
  const notice = `This file has ${all.length} meetings (${dates}). The newest was converted; choose another with --date.\n`;
  return ok({ ...newest, notice });
}

/** Dates a meeting whose days are all undated, as one that an earlier `convert` saved. */
function withDate(record: MeetingRecord, first: CalendarDate): MeetingRecord {
  if (!record.days.every(({ undated }) => undated)) return record;
  return {
    ...record,
    days: record.days.map(({ undated: _, ...day }, i) => ({ ...day, date: addDays(first, i) })),
  };
}
