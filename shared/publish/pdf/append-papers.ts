// The meeting pack: attached PDFs after the agenda, each with a bookmark.

import {
  PDFDict,
  PDFDocument,
  PDFHexString,
  PDFName,
  PDFNumber,
  type PDFPage,
  PDFRef,
} from '@cantoo/pdf-lib';
import type { Exported, ExportWarning } from '../exported.ts';

export interface PackPaper {
  /** Of its bookmark. */
  readonly title: string;
  readonly bytes: Uint8Array;
}

export async function appendPapers(agenda: Uint8Array, papers: readonly PackPaper[]): Promise<Exported> {
  const pack = await PDFDocument.load(agenda, { updateMetadata: false });
  const warnings: ExportWarning[] = [];
  for (const { title, bytes } of papers) {
    const pages = await copyPages(pack, bytes).catch(() => []);
    for (const page of pages) pack.addPage(page);
    if (pages[0]) addBookmark(pack, title, pages[0]);
    else warnings.push({ code: 'paper-unreadable', subject: title });
  }
  pack.catalog.set(PDFName.of('PageMode'), PDFName.of('UseOutlines'));
  return { bytes: await pack.save({ updateFieldAppearances: false }), warnings };
}

async function copyPages(pack: PDFDocument, bytes: Uint8Array): Promise<readonly PDFPage[]> {
  // The empty password opens files that anybody may read but that are encrypted all the same.
  const paper = await PDFDocument.load(bytes, { updateMetadata: false, password: '' });
  for (const { node } of paper.getPages()) {
    // Scripts that run when the page opens, and an index into a structure tree that is not copied.
    for (const key of ['AA', 'StructParents']) node.delete(PDFName.of(key));
  }
  return pack.copyPages(paper, paper.getPageIndices());
}

function addBookmark({ catalog, context }: PDFDocument, title: string, page: PDFPage): void {
  const rootRef = catalog.get(PDFName.of('Outlines'));
  const root = context.lookup(rootRef, PDFDict);
  const last = root.get(PDFName.of('Last'));
  if (!(last instanceof PDFRef)) throw new Error('The agenda has no bookmarks to continue.');
  const entry = context.register(
    context.obj({
      Title: PDFHexString.fromText(title),
      Parent: rootRef,
      Prev: last,
      Dest: [page.ref, 'Fit'],
    }),
  );
  context.lookup(last, PDFDict).set(PDFName.of('Next'), entry);
  root.set(PDFName.of('Last'), entry);
  root.set(PDFName.of('Count'), PDFNumber.of(root.lookup(PDFName.of('Count'), PDFNumber).asNumber() + 1));
}
