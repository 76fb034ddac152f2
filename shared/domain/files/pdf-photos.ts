// A photo that was put into a PDF still has its EXIF and XMP. Viewers ignore the orientation there.

import { decodePDFRawStream, PDFArray, type PDFDocument, PDFName, PDFRawStream } from '@cantoo/pdf-lib';
import { stripMetadata } from './strip-metadata.ts';

const [FILTER, PARAMETERS, JPEG] = [PDFName.of('Filter'), PDFName.of('DecodeParms'), PDFName.of('DCTDecode')];

export function stripPhotos({ context }: PDFDocument): void {
  for (const [ref, object] of context.enumerateIndirectObjects()) {
    if (!(object instanceof PDFRawStream)) continue;
    const { dict } = object;
    dict.delete(PDFName.of('Metadata'));
    const jpeg = jpegOf(object);
    const photo = jpeg && stripMetadata(jpeg);
    if (!photo) continue;
    const parameters = dict.lookup(PARAMETERS);
    if (parameters instanceof PDFArray) dict.set(PARAMETERS, parameters.asArray().at(-1) ?? context.obj({}));
    dict.set(FILTER, JPEG);
    context.assign(ref, PDFRawStream.of(dict, photo.bytes));
  }
}

/** Some programs wrap a JPEG in further filters, such as ASCII85. */
function jpegOf({ dict, contents }: PDFRawStream): Uint8Array | null {
  const filter = dict.lookup(FILTER);
  if (!(filter instanceof PDFArray)) return filter === JPEG ? contents : null;
  if (filter.lookup(filter.size() - 1) !== JPEG) return null;
  if (filter.size() === 1) return contents;
  const wrapper = dict.clone();
  wrapper.set(FILTER, dict.context.obj(filter.asArray().slice(0, -1)));
  if (!(dict.lookup(PARAMETERS) instanceof PDFArray)) wrapper.delete(PARAMETERS);
  return decodePDFRawStream(PDFRawStream.of(wrapper, contents)).decode();
}
