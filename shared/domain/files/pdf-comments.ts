// Takes the comments out of somebody else's PDF before it is passed on, as an imported original or as a paper in a pack.

import {
  PDFArray,
  PDFDict,
  PDFDocument,
  PDFName,
  PDFNumber,
  type PDFObject,
  PDFRef,
  PDFStream,
} from '@cantoo/pdf-lib';
import { stripPhotos } from './pdf-photos.ts';

/** Annotations that are nothing but a comment. Others stay without their text: they may be a signature, or cover words. */
const COMMENT = /^\/(?:Text|Popup|FileAttachment|Sound|Caret)$/;
const CONTROL = /^\/(?:Link|Widget)$/;
/** The flags Hidden and NoView. */
const NOT_SHOWN = 0b100010;
const key = PDFName.of;
const subtypeOf = (annotation: PDFDict): string => String(annotation.lookup(key('Subtype')));

/** A copy without comments and camera data. Rejects if the file cannot be read. */
export async function cleanPdf(bytes: Uint8Array): Promise<Uint8Array> {
  // The empty password opens files that anybody may read but that are encrypted all the same.
  const pdf = await PDFDocument.load(bytes, { updateMetadata: false, password: '' });
  // The tags may repeat a comment as its description, or still refer to one that was deleted from its page.
  if (pdf.context.enumerateIndirectObjects().some(([, object]) => isMarkup(object)))
    for (const name of ['StructTreeRoot', 'MarkInfo']) pdf.catalog.delete(key(name));
  removeComments(pdf);
  deleteUnreachable(pdf);
  stripPhotos(pdf);
  return pdf.save({ updateFieldAppearances: false });
}

export function removeComments(pdf: PDFDocument): void {
  for (const { node } of pdf.getPages()) {
    const entries = node.lookup(key('Annots'));
    if (!(entries instanceof PDFArray)) {
      node.delete(key('Annots'));
      continue;
    }
    const kept = entries.asArray().filter((entry) => {
      const annotation = pdf.context.lookup(entry);
      if (!(annotation instanceof PDFDict)) return false;
      if (CONTROL.test(subtypeOf(annotation))) return true;
      const stays = !isComment(annotation);
      // A text box is part of its page: forms are filled in with it.
      const words = stays && subtypeOf(annotation) === '/FreeText' ? [] : ['Contents', 'RC'];
      for (const name of [...words, 'Subj', 'T', 'Popup', 'IRT']) annotation.delete(key(name));
      return stays;
    });
    node.set(key('Annots'), pdf.context.obj(kept));
  }
}

function isMarkup(object: PDFObject): boolean {
  if (!(object instanceof PDFDict) || !object.has(key('Rect'))) return false;
  return object.has(key('Subtype')) && !CONTROL.test(subtypeOf(object));
}

function isComment(annotation: PDFDict): boolean {
  const flags = annotation.lookup(key('F'));
  if (flags instanceof PDFNumber && flags.asNumber() & NOT_SHOWN) return true;
  if (subtypeOf(annotation) !== '/FreeText') return COMMENT.test(subtypeOf(annotation));
  // A callout has a line to the passage that it is about, and a reply names another comment.
  const isCallout = annotation.lookup(key('IT')) === key('FreeTextCallout') || annotation.has(key('CL'));
  return isCallout || annotation.has(key('IRT'));
}

/** pdf-lib saves every object that it has read, including comments that were deleted earlier. */
function deleteUnreachable({ context }: PDFDocument): void {
  // A set is visited to its end while it grows.
  const reached = new Set<PDFObject | undefined>([context.trailerInfo.Root, context.trailerInfo.Info]);
  for (const object of reached) {
    if (object instanceof PDFRef) reached.add(context.lookup(object));
    else if (object instanceof PDFStream) reached.add(object.dict);
    else if (object instanceof PDFDict) for (const value of object.values()) reached.add(value);
    else if (object instanceof PDFArray) for (const value of object.asArray()) reached.add(value);
  }
  for (const [ref] of context.enumerateIndirectObjects()) if (!reached.has(ref)) context.delete(ref);
}
