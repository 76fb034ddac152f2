// The meeting pack: attached PDFs after the agenda, with their bookmarks and links but no comments, and page numbers that run through.

import {
  degrees,
  grayscale,
  PDFDocument,
  type PDFFont,
  PDFName,
  type PDFPage,
  StandardFonts,
} from '@cantoo/pdf-lib';
import { removeComments } from '../../domain/files/pdf-comments.ts';
import { stripPhotos } from '../../domain/files/pdf-photos.ts';
import type { Exported, ExportWarning } from '../exported.ts';
import type { Translate } from '../labels/labels.ts';
import { copyPagesWithLayers } from './paper-layers.ts';
import { attachLinks, type Bookmark, detachLinks, embeddedFileNames } from './paper-links.ts';

export interface PackPaper {
  /** Of its file. */
  readonly name: string;
  /** Of its bookmark. */
  readonly title: string;
  readonly bytes: Uint8Array;
}

interface OpenPaper {
  readonly title: string;
  readonly source: PDFDocument;
  readonly bookmarks: readonly Bookmark[];
}

/** `writeAgenda` is told how many pages follow, for its "Page 1 of 9". */
export async function writePack(
  papers: readonly PackPaper[],
  writeAgenda: (pagesAfter: number) => Promise<Exported>,
  t: Translate,
  isConfidential: boolean,
): Promise<Exported> {
  const opened: OpenPaper[] = [];
  const warnings: ExportWarning[] = [];
  for (const paper of papers) {
    const open = await openPaper(paper).catch(() => null);
    if (open) opened.push(open);
    else warnings.push({ code: 'paper-unreadable', subject: paper.name });
    for (const name of open ? embeddedFileNames(open.source) : [])
      warnings.push({ code: 'not-in-pack', subject: `${name} (${paper.name})` });
  }
  const pagesAfter = opened.reduce((sum, { source }) => sum + source.getPageCount(), 0);
  const agenda = await writeAgenda(pagesAfter);
  const pack = await PDFDocument.load(agenda.bytes, { updateMetadata: false });
  const font = await pack.embedFont(StandardFonts.Helvetica);
  let number = pack.getPageCount();
  const total = number + pagesAfter;
  const mark = isConfidential ? `${t('confidential')} · ` : '';
  for (const { title, source, bookmarks } of opened) {
    const pages = await copyPagesWithLayers(pack, source);
    for (const page of pages) {
      number += 1;
      stamp(pack.addPage(page), `${mark}${t('page')} ${number} ${t('pageOf')} ${total}`, font);
    }
    attachLinks(pack, pages, title, bookmarks);
  }
  pack.catalog.set(PDFName.of('PageMode'), PDFName.of('UseOutlines'));
  return {
    bytes: await pack.save({ updateFieldAppearances: false }),
    warnings: [...agenda.warnings, ...warnings],
  };
}

async function openPaper({ title, bytes }: PackPaper): Promise<OpenPaper> {
  // The empty password opens files that anybody may read but that are encrypted all the same.
  const source = await PDFDocument.load(bytes, { updateMetadata: false, password: '' });
  if (source.getPageCount() === 0) throw new Error('The paper has no pages.');
  // Also takes out annotations that are malformed, which would pass for damage below.
  removeComments(source);
  for (const page of source.getPages()) {
    // Scripts that run when the page opens, and pointers into what is not copied.
    for (const key of ['AA', 'StructParents', 'B']) page.node.delete(PDFName.of(key));
    // A damaged page throws here, before its paper is counted.
    page.node.normalize();
    page.getCropBox();
    page.getRotation();
  }
  stripPhotos(source);
  return { title, source, bookmarks: detachLinks(source) };
}

/** In the bottom right corner as the page is shown, below where papers have numbers of their own. */
function stamp(page: PDFPage, text: string, font: PDFFont): void {
  const { x, y, width, height } = page.getCropBox();
  const turns = ((Math.round(page.getRotation().angle / 90) % 4) + 4) % 4;
  const size = 8 * Math.max(1, Math.min(width, height) / 595);
  const length = font.widthOfTextAtSize(text, size);
  const place = (fromRight: number, up: number) =>
    [
      { x: x + width - fromRight, y: y + up },
      { x: x + width - up, y: y + height - fromRight },
      { x: x + fromRight, y: y + height - up },
      { x: x + up, y: y + fromRight },
    ][turns];
  const rotate = degrees(turns * 90);
  // The backing keeps it legible on a dark slide.
  const backing = { width: length + size, height: 1.5 * size, color: grayscale(1), opacity: 0.8 };
  page.drawRectangle({ ...place(length + 3.5 * size, 1.6 * size), ...backing, rotate });
  page.drawText(text, { ...place(length + 3 * size, 2 * size), size, font, rotate, color: grayscale(0.25) });
}
