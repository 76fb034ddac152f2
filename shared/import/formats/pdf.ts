// The text of a PDF, through pdf.js, in the order in which the file has it. A finding's line is the number of its paragraph.

import type { PDFDocumentProxy, PDFPageProxy, TextContent } from 'pdfjs-dist/types/src/display/api.js';
import { canKeepSource } from '../../domain/files/import-source.ts';
import { message } from '../../i18n/message.ts';
import { Refusal } from '../import-problem.ts';
import type { ImportOptions } from '../recognise/read-record.ts';
import { createFinding } from '../report/fidelity-report.ts';
import { TooComplex } from '../tree/html-tree.ts';
import { type Page, partsOf } from '../tree/page.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';
import { marginFindings, unseenFindings } from './margins.ts';
import { type PdfLine, paragraphsOf, splitMargins } from './pdf-paragraphs.ts';
import { withinSizeLimit } from './pdf-size.ts';
import { readTags, type TaggedPage } from './pdf-tags.ts';
import { isOwnPdf, readOwnPdf } from './quorum/own-pdf.ts';

/** Starts pdf.js, which each host does in its own way, with `parameters` among those of `getDocument`. */
export type LoadPdf = (
  parameters: typeof TEXT_ONLY & { readonly data: Uint8Array },
) => Promise<{ readonly promise: Promise<PDFDocumentProxy>; destroy(): Promise<void> }>;

export interface ReadOptions extends ImportOptions {
  readonly name: string;
  readonly loadPdf: LoadPdf | undefined;
}

/** Decodes no picture and installs no font, but tells the names of fonts. */
const TEXT_ONLY = {
  maxImageSize: 0,
  disableFontFace: true,
  fontExtraProperties: true,
  useSystemFonts: false,
  verbosity: 0,
};
/** Annotations whose text is no comment: it shows on the page, describes a link or field, or repeats another's. */
const ON_PAGE = /^(?:FreeText|Link|Widget|Popup)$/;
const MOST_PAGES = 500;
const MOST_CHARACTERS = 2_000_000;

export async function readPages(bytes: Uint8Array, { name, loadPdf }: ReadOptions): Promise<Page[]> {
  if (!loadPdf) throw new Refusal('no-meeting', message('import.error.pdf'));
  const task = await loadPdf({ ...TEXT_ONLY, data: withinSizeLimit(bytes) });
  const { pages, tagged, comments } = await task.promise
    .then(readLines, (error: Error) => {
      throw error.name === 'PasswordException'
        ? new Refusal('encrypted', message('import.error.password'))
        : error;
    })
    .finally(() => task.destroy());
  // Comments that were deleted stay in the file, so every PDF is cleaned.
  const cleaned = canKeepSource(bytes)
    ? await import('../../domain/files/pdf-comments.ts')
        .then(({ cleanPdf }) => cleanPdf(bytes))
        .catch(() => null)
    : null;
  const page = pageOf(name, pages, tagged);
  if (pages.every((lines) => lines.length === 0) && !(cleaned && canKeepSource(cleaned)))
    throw new Refusal('no-meeting', message('import.error.noText'));
  return [{ ...page, findings: [...(page.findings ?? []), ...unseenFindings(comments)], cleaned }];
}

function pageOf(name: string, pages: PdfLine[][], tagged: TaggedPage[]): Page {
  if (tagged.length > 0 && tagged.length === pages.length) return readOwnPdf(tagged);
  const blank = pages.filter((lines) => lines.length === 0).length;
  const told = (reason: ReturnType<typeof message>) => createFinding('pdf', null, '', reason);
  if (blank === pages.length)
    return {
      title: name.replace(/\.pdf$/i, ''),
      parts: [],
      findings: [told(message('import.finding.scan'))],
    };
  const { body, margins } = splitMargins(pages);
  const findings = [
    told(message('import.finding.pdf')),
    ...(blank > 0 ? [told(message('import.finding.scannedPages', { count: blank }))] : []),
    ...marginFindings(margins),
  ];
  return { title: '', parts: partsOf(paragraphsOf(body), 1), findings };
}

/** Reads the tags only of Quorum's own PDFs. The attached pages of a pack have none. */
async function readLines(
  pdf: PDFDocumentProxy,
): Promise<{ pages: PdfLine[][]; tagged: TaggedPage[]; comments: Unseen[] }> {
  if (pdf.numPages > MOST_PAGES)
    throw new Refusal('too-large', message('import.error.tooManyPages', { limit: MOST_PAGES }));
  const pages: PdfLine[][] = [];
  const tagged: TaggedPage[] = [];
  const comments: Unseen[] = [];
  const isOwn = isOwnPdf({ ...(await pdf.getMetadata()).info });
  let characters = 0;
  for (let number = 1; number <= pdf.numPages; number += 1) {
    const page = await pdf.getPage(number);
    const items: TextContent['items'] = [];
    const reader = page.streamTextContent({ includeMarkedContent: isOwn }).getReader();
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      for (const item of chunk.value.items) characters += (item.str?.length ?? 0) + 1;
      if (characters > MOST_CHARACTERS) {
        // pdf.js does not end while a stream waits for its reader.
        await reader.cancel(new Error('Too much text'));
        throw new TooComplex('characters', MOST_CHARACTERS);
      }
      items.push(...chunk.value.items);
    }
    pages.push(await linesOf(page, items));
    const tags = isOwn && (await readTags(page, items, (font) => isBoldFont(page, font)));
    if (tags) tagged.push(tags);
    for (const { subtype, contentsObj } of await page.getAnnotations())
      if (contentsObj?.str && !ON_PAGE.test(subtype))
        comments.push({ kind: 'comment', line: null, text: contentsObj.str });
    page.cleanup();
  }
  return { pages, tagged, comments };
}

function isBoldFont({ commonObjs }: PDFPageProxy, font: string): boolean {
  return commonObjs.has(font) && /bold|black|heavy|demi|cmbx|-600-/i.test(commonObjs.get(font)?.name ?? '');
}

async function linesOf(page: PDFPageProxy, items: TextContent['items']): Promise<PdfLine[]> {
  const pieces = items.filter((item) => 'str' in item).filter(({ str }) => str.trim() !== '');
  // Only drawing a page tells the names of its fonts.
  if (pieces.some(({ fontName }) => !page.commonObjs.has(fontName))) await page.getOperatorList();
  const view = page.getViewport({ scale: 1 });
  const lines: PdfLine[] = [];
  for (const { str, transform, width, height: size, fontName } of pieces) {
    const [left = 0, y = 0] = view.convertToViewportPoint(transform[4], transform[5]);
    const isBold = isBoldFont(page, fontName);
    const [line, run, right] = [lines.at(-1), { text: str, isBold, size }, left + width];
    if (line && Math.abs(line.y - y) < Math.max(size, line.size) * 0.6) {
      const gap = (left - line.right) / size;
      line.runs.push(gap > 0.12 || gap < -1 ? { ...run, text: ` ${str}` } : run);
      Object.assign(line, { right }, size > line.size && { size, y });
    } else lines.push({ runs: [run], left, right, y, size, pageWidth: view.width });
  }
  return lines;
}
