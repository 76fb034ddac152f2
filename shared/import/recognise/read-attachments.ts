// The list of files of a page: "PDF File Slides.pdf Label | Feb 25, 2020 by Kim Lee", or a table with columns of its own.

import type { AttachmentId, NewId } from '../../domain/ids.ts';
import type { Attachment } from '../../domain/meeting.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { calendarDate, findDates } from '../../grammar/dates.ts';
import { message } from '../../i18n/message.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import { oneLine } from '../tree/html-text.ts';
import { rowWords } from '../tree/page.ts';
import { numberedLines } from '../tree/sections.ts';
import { type Columns, dataRows, findHeader } from './columns.ts';
import type { Placed } from './placed-part.ts';
import type { Column } from './vocabulary.ts';

/** Confluence writes the kind of a file before its name. */
const TYPE =
  /^((?:(?:PDF|PNG|JPEG|GIF|SVG|BMP|TIFF|Text|HTML|XML|CSV|JSON|ZIP|MP3|MP4|Java|JavaScript|Multimedia|Image|Audio|Video|Binary|Markdown|Unknown) )?(?:File|Archive)|(?:Microsoft|OpenDocument|Apple) [A-Z]\w+(?: (?:Document|Presentation|Spreadsheet|Template|Sheet|File))?)\s+(?=\S)/i;
const NAME = /^(.*?\.[A-Za-z][A-Za-z0-9]{1,5})(?:\s+(?=\S)(.*))?$/s;
const FURNITURE =
  /^(?:download all|upload(?: file)?|preview|attach(?: a)? files?|drag and drop to upload.*|view all|show more|edit|labels?|no labels)$/i;

export function readAttachments(parts: readonly Placed[], newId: NewId, report: ReportDraft): Attachment[] {
  const files: Attachment[] = [];
  let columns: Columns | null = null;
  for (const placed of parts) {
    if (placed.zone !== 'attachments') continue;
    const { part } = placed;
    if (part.kind === 'table') {
      columns = findHeader(part) ?? columns;
      for (const row of dataRows(part, report)) {
        const roles = columns ?? ['file', 'modified'];
        const fields: Fields = Object.fromEntries(roles.map((role, i) => [role, row.cells[i]?.text]));
        const others = row.cells.filter((_, i) => !roles[i]).map(({ text }) => text);
        if (fields.file) files.push(fileOf(fields, others, row.line, newId, report));
        else report.find('leftover', row.line, rowWords(row), message('import.finding.noFileName'));
      }
      continue;
    }
    for (const { text, line } of numberedLines(part)) {
      const [, file, after = ''] = NAME.exec(text) ?? [];
      // "runs.png (image/png)"
      const type = /^\(?([a-z]+\/[\w.+-]+)\)?$/.exec(after)?.[1];
      const modified = type ? '' : after.replace(/^[\s(,–—-]+|[\s)]+$/g, '');
      if (FURNITURE.test(text)) report.find('furniture', line, text, message('import.finding.button'));
      else if (file) files.push(fileOf({ file, type, modified }, [], line, newId, report));
      else report.find('leftover', line, text, message('import.finding.noFileName'));
    }
  }
  return files;
}

type Fields = Partial<Record<Column, string | undefined>>;

/** `others` are the cells of unknown columns. */
function fileOf(
  fields: Fields,
  others: string[],
  line: number,
  newId: NewId,
  report: ReportDraft,
): Attachment {
  const { file = '', size: written = '' } = fields;
  const [prefix = '', type = ''] = TYPE.exec(file) ?? [];
  const [, name = file.slice(prefix.length), after] = NAME.exec(file.slice(prefix.length)) ?? [];
  const { date, author, rest } = readModified(fields.modified || fields.date || '', line, report);
  const size = readSize(written);
  if (size !== null) report.read(line, written, 'size');
  const remarks = [after, fields.label, fields.notes, rest, ...others, size === null && written];
  // A column "By" names presenters in an agenda, and authors here.
  const by = fields.author || fields.presenter || author;
  const facts = { name, label: remarks.filter(Boolean).join('; '), author: by, date };
  return { id: newId() as AttachmentId, ...facts, type: fields.type || type, size, sha256: null, item: null };
}

/** "Feb 25, 2020 by Bastian Keel" */
function readModified(
  text: string,
  line: number,
  report: ReportDraft,
): { date: CalendarDate | null; author: string; rest: string } {
  const date = findDates(text).find((found) => found.year !== null);
  const value = date ? calendarDate(date, 0) : null;
  if (!date || value === null) return { date: null, author: '', rest: text };
  report.read(line, text.slice(date.index, date.index + date.length), 'date');
  const tail = oneLine(text.slice(date.index + date.length));
  const by = /^(?:\d\d:\d\d\s*)?[,–—-]?\s*by\s+(.+)$/i.exec(tail)?.[1];
  if (by !== undefined) report.read(line, tail.slice(0, tail.length - by.length), 'author');
  const head = oneLine(text.slice(0, date.index));
  const rest = by === undefined ? oneLine(`${head} ${tail}`) : head;
  return { date: value, author: by ?? '', rest: rest.replace(/^[\s,·|–—-]+|[\s,·|–—-]+$/g, '') };
}

function readSize(text: string): number | null {
  const match = /^(\d+(?:[.,]\d+)?)\s*(bytes|b|kb|kib|mb|mib|gb)$/i.exec(text.trim());
  if (!match) return null;
  const power = ['b', 'k', 'm', 'g'].indexOf((match[2] ?? 'b').charAt(0).toLowerCase());
  return Math.round(Number((match[1] ?? '').replace(',', '.')) * 1024 ** power);
}
