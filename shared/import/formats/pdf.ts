// The text of a PDF, through pdf.js, in the order in which the file has it. A finding's line is the number of its paragraph.

import type { PDFDocumentProxy, PDFPageProxy, TextContent } from 'pdfjs-dist/types/src/display/api.js';
import { canKeepSource } from '../../domain/files/import-source.ts';
import type { Redraw } from '../../domain/files/redraw.ts';
import { message } from '../../i18n/message.ts';
import { Refusal } from '../import-problem.ts';
import type { ImportOptions } from '../recognise/read-record.ts';
import { createFinding } from '../report/fidelity-report.ts';
import { TooComplex } from '../tree/html-tree.ts';
import { type Page, partsOf } from '../tree/page.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';
import { marginFindings, unseenFindings } from './margins.ts';
import { readDrawing } from './pdf-drawing.ts';
import { type FormAnnotation, fieldsOf, isTyped, linesOf, type Piece, withFields } from './pdf-lines.ts';
import { type PdfLine, paragraphsOf, splitMargins } from './pdf-paragraphs.ts';
import { apply } from './pdf-shapes.ts';
import { asShown } from './pdf-shown.ts';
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
  readonly redraw: Redraw | undefined;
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
/** Placing a field takes a pass over its page, so each counts as this many characters. */
const FIELD_COST = 200;
const tooMuchText = (): Error => new TooComplex('characters', MOST_CHARACTERS);

interface PdfText {
  readonly pages: PdfLine[][];
  readonly tagged: TaggedPage[];
  readonly unseen: Unseen[];
  /** The words of the text boxes. */
  readonly boxes: string[];
  /** How many pages have no text of their own. */
  blank: number;
  /** How many pages have annotations or a drawing that could not be read. */
  unread: number;
}

export async function readPages(bytes: Uint8Array, { name, loadPdf }: ReadOptions): Promise<Page[]> {
  if (!loadPdf) throw new Refusal('no-meeting', message('import.error.pdf'));
  const task = await loadPdf({ ...TEXT_ONLY, data: withinSizeLimit(bytes) });
  const read = await task.promise
    .then(readLines, (error: Error) => {
      throw error.name === 'PasswordException'
        ? new Refusal('encrypted', message('import.error.password'))
        : error;
    })
    .finally(() => task.destroy());
  // Comments that were deleted stay in the file, so every PDF is cleaned. Hidden text cannot be taken out of it.
  const cleaned =
    canKeepSource(bytes) && !read.unseen.some(({ kind }) => kind === 'hidden')
      ? await import('../../domain/files/pdf-comments.ts')
          .then(({ cleanPdf }) => cleanPdf(bytes))
          .catch(() => null)
      : null;
  const page = pageOf(name, read);
  if (read.pages.every((lines) => lines.length === 0) && !(cleaned && canKeepSource(cleaned)))
    throw new Refusal('no-meeting', message('import.error.noText'));
  const boxes = read.boxes.map((text) =>
    createFinding('leftover', null, text, message('import.finding.textBox')),
  );
  const unread = createFinding(
    'pdf',
    null,
    '',
    message('import.finding.unreadMarks', { count: read.unread }),
  );
  const findings = [...(page.findings ?? []), ...(read.unread > 0 ? [unread] : []), ...boxes];
  return [{ ...page, findings: [...findings, ...unseenFindings(read.unseen)], cleaned }];
}

function pageOf(name: string, { pages, tagged, blank }: PdfText): Page {
  if (tagged.length > 0 && tagged.length === pages.length) return readOwnPdf(tagged);
  const told = (reason: ReturnType<typeof message>) => createFinding('pdf', null, '', reason);
  if (pages.every((lines) => lines.length === 0))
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
  const written = body
    .flat()
    .map(({ runs }) => ({ line: null, text: runs.map(({ text }) => text).join('') }));
  return { title: '', parts: partsOf(paragraphsOf(body), 1), written, findings };
}

/** Reads the tags only of Quorum's own PDFs. The attached pages of a pack have none. */
async function readLines(pdf: PDFDocumentProxy): Promise<PdfText> {
  if (pdf.numPages > MOST_PAGES)
    throw new Refusal('too-large', message('import.error.tooManyPages', { limit: MOST_PAGES }));
  const read: PdfText = { pages: [], tagged: [], unseen: [], boxes: [], blank: 0, unread: 0 };
  const layers = await pdf.getOptionalContentConfig();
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
        throw tooMuchText();
      }
      items.push(...chunk.value.items);
    }
    const listed = await annotationsOf(page).catch(() => null);
    const annotations = listed ?? [];
    for (const { contentsObj } of annotations.filter(isComment))
      read.unseen.push({ kind: 'comment', line: null, text: contentsObj?.str ?? '' });
    for (const { contentsObj } of annotations.filter(isTextBox)) read.boxes.push(contentsObj?.str ?? '');
    const view = page.getViewport({ scale: 1 });
    // Drawing a page also tells the names of its fonts.
    const drawn = await readDrawing(page, (layer) => layers.isVisible(layer)).catch(() => null);
    const drawing = drawn ?? { letters: [], paints: [] };
    if (!listed || !drawn) read.unread += 1;
    const shown = asShown(items, drawing, annotations, view.transform);
    const fields = fieldsOf(annotations, drawing.paints, view.transform);
    for (const { text } of fields) characters += text.length + FIELD_COST;
    if (characters > MOST_CHARACTERS) throw tooMuchText();
    for (const text of [...shown.hidden, ...fields.flatMap((field) => (field.isHidden ? field.text : []))])
      read.unseen.push({ kind: 'hidden', line: null, text });
    const pieces = shown.items.flatMap((item): Piece[] => {
      if (!('str' in item) || item.str.trim() === '') return [];
      const { str: text, transform, width, height: size, fontName, isStruck = false } = item;
      const [left, y] = apply(transform[4], transform[5], view.transform);
      return [{ text, left, y, width, size, isBold: isBoldFont(page, fontName), isStruck }];
    });
    if (pieces.length === 0) read.blank += 1;
    const filled = fields.filter(({ isHidden }) => !isHidden);
    read.pages.push(linesOf(withFields(pieces, filled), view.width));
    const tags = isOwn && (await readTags(page, shown.items, (font) => isBoldFont(page, font)));
    if (tags) read.tagged.push(tags);
    page.cleanup();
  }
  return read;
}

/** pdf.js gives no place for a popup that has no size, as LibreOffice writes them. */
async function annotationsOf(page: PDFPageProxy): Promise<FormAnnotation[]> {
  const annotations = await page.getAnnotations();
  return annotations.map((annotation) => ({ ...annotation, rect: annotation.rect ?? [0, 0, 0, 0] }));
}

/** Text that was put onto the page afterwards. It may be a remark, so it is reported and not imported. */
function isTextBox(annotation: FormAnnotation): boolean {
  const { subtype, it, contentsObj } = annotation;
  return (
    subtype === 'FreeText' && it !== 'FreeTextCallout' && !isTyped(annotation) && Boolean(contentsObj?.str)
  );
}

function isComment({ subtype, it, contentsObj }: FormAnnotation): boolean {
  return Boolean(contentsObj?.str) && (it === 'FreeTextCallout' || !ON_PAGE.test(subtype));
}

function isBoldFont({ commonObjs }: PDFPageProxy, font: string): boolean {
  return commonObjs.has(font) && /bold|black|heavy|demi|cmbx|-600-/i.test(commonObjs.get(font)?.name ?? '');
}
