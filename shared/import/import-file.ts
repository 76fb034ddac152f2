// The entry for every file in import-formats.ts. The format is told by content first and by name second; readers that need a
// large library are loaded on demand.

import { strFromU8 } from 'fflate';
import { fail, ok, type Result } from '../base/result.ts';
import { readEmbeddedMeeting } from '../domain/files/embedded-meeting.ts';
import type { Redraw } from '../domain/files/redraw.ts';
import { message } from '../i18n/message.ts';
import type { LoadPdf, ReadOptions } from './formats/pdf.ts';
import { withPictures } from './formats/pictures.ts';
import { zipDirectory } from './formats/unzip.ts';
import { type ImportFormat, importAdvice, importFormatOf } from './import-formats.ts';
import { importPages } from './import-page.ts';
import { type ImportProblem, importProblem, Refusal, refuse } from './import-problem.ts';
import { isZip, MAX_PAGE_BYTES, type OpenedFile, openFile, tooLarge } from './open-file.ts';
import type { ImportOptions } from './recognise/read-record.ts';
import { limitPassed } from './tree/html-tree.ts';
import type { Page } from './tree/page.ts';

interface Reader {
  readonly maxBytes: number;
  readonly load: () => Promise<{ readPages(bytes: Uint8Array, options: ReadOptions): Promise<Page[]> }>;
}

const MB = 1024 * 1024;

const READERS: Partial<Record<ImportFormat, Reader>> = {
  word: { maxBytes: 100 * MB, load: () => import('./formats/word.ts') },
  odt: { maxBytes: 100 * MB, load: () => import('./formats/odt.ts') },
  pdf: { maxBytes: 100 * MB, load: () => import('./formats/pdf.ts') },
  excel: { maxBytes: 100 * MB, load: () => import('./formats/excel.ts') },
  calendar: { maxBytes: MAX_PAGE_BYTES, load: () => import('./formats/calendar.ts') },
  mhtml: { maxBytes: MAX_PAGE_BYTES, load: () => import('./formats/mhtml.ts') },
};

/** Without `loadPdf`, a PDF is opened only if it carries a meeting. Without `redraw`, cropped pictures are left out. */
export async function importFile(
  name: string,
  bytes: Uint8Array,
  options: ImportOptions,
  loadPdf?: LoadPdf,
  redraw?: Redraw,
): Promise<Result<OpenedFile, ImportProblem>> {
  const head = strFromU8(bytes.subarray(0, 2048), true);
  const refusal = refusalOf(name, head);
  if (refusal) return fail(refusal);
  const format = formatOf(name, bytes, head);
  const reader = format && READERS[format];
  if (!reader || (format === 'pdf' && readEmbeddedMeeting(bytes))) return openFile(name, bytes, options);
  if (bytes.length > reader.maxBytes) return fail(tooLarge(bytes.length, reader.maxBytes));
  const { readPages } = await reader.load();
  let pages: Page[];
  try {
    pages = options.cache?.pages ?? (await readPages(bytes, { ...options, name, loadPdf, redraw }));
    if (options.cache) options.cache.pages = pages;
  } catch (error) {
    if (error instanceof Refusal) return fail(importProblem(error.code, error.reason));
    const limit = limitPassed(error);
    if (limit) return fail(limit);
    // The libraries' own messages are about offsets and tags.
    return refuse('damaged', 'import.error.damaged', { format });
  }
  const encoding = pages[0]?.encoding;
  const imported = importPages(pages, name, options);
  const pictures = pages.flatMap((page) => page.pictures ?? []);
  if (!imported.ok) return imported;
  const cleaned = pages[0]?.cleaned;
  return ok({
    ...withPictures(imported.value, pictures),
    kind: 'page',
    ...(encoding && { encoding }),
    ...(cleaned !== undefined && { cleaned }),
  });
}

function refusalOf(name: string, head: string): ImportProblem | null {
  const advice = importAdvice(head.startsWith('{\\rtf') ? '.rtf' : name);
  if (advice !== null) return importProblem('unsupported', advice);
  // Office keeps both its old formats and its encrypted new ones in a compound file.
  const isCompound = head.startsWith('\xd0\xcf\x11\xe0');
  const isLockedZip = head.startsWith('PK\x03\x04') && (head.charCodeAt(6) & 1) === 1;
  if (isLockedZip || (isCompound && /x$/i.test(name))) {
    return importProblem('encrypted', message('import.error.password'));
  }
  return isCompound ? importProblem('unsupported', message('import.error.oldOffice')) : null;
}

function formatOf(name: string, bytes: Uint8Array, head: string): ImportFormat | null {
  if (bytes.length === 0) return null;
  if (/^\W*BEGIN:VCALENDAR/i.test(head)) return 'calendar';
  if (head.startsWith('%PDF-')) return 'pdf';
  if (/^[\w-]+:/.test(head) && /^MIME-Version:/im.test(head) && /multipart\/related|text\/html/i.test(head))
    return 'mhtml';
  const format = (isZip(bytes) ? officeFormat(bytes) : null) ?? importFormatOf(name);
  // Without the envelope, such a file is a plain web page.
  return format === 'mhtml' ? null : format;
}

function officeFormat(bytes: Uint8Array): ImportFormat | null {
  try {
    const entries = zipDirectory(bytes);
    if (entries.has('content.xml')) return 'odt';
    return entries.has('word/document.xml') ? 'word' : entries.has('xl/workbook.xml') ? 'excel' : null;
  } catch {
    // The reader that the name stands for reports the damage.
    return null;
  }
}
