// Typst tags its PDFs, but its WebAssembly build has no switch for PDF/UA. This adds what is missing, for both builds alike.

import { isRightToLeft } from '../labels/script-language.ts';
import { COMPOSITE_FONT, inflated, type PdfObject, type PdfObjects } from './pdf-objects.ts';

const UA_PART =
  '<rdf:Description rdf:about="" xmlns:pdfuaid="http://www.aiim.org/pdfua/ns/id/"><pdfuaid:part>1</pdfuaid:part></rdf:Description>';

export function declareAccessible(pdf: PdfObjects, language: string): void {
  const { catalog } = pdf;
  const metadata = pdf.follow(catalog.entries, 'Metadata');
  // Chrome orders the words of copied text by it.
  const direction = isRightToLeft(language) ? 'R2L' : 'L2R';
  const preferences = `/ViewerPreferences << /DisplayDocTitle true /Direction /${direction} >>`;
  pdf.write({
    ...catalog,
    entries: `${catalog.entries.replace(/\/ViewerPreferences\s*<<[^>]*>>/, '')} ${preferences}`,
  });
  pdf.write({ ...metadata, stream: metadata.stream.replace('</rdf:RDF>', `${UA_PART}</rdf:RDF>`) });
  for (const font of pdf.all(COMPOSITE_FONT)) completeUnicodeMap(pdf, font);
}

/**
 * Where several glyphs draw one character, Typst gives the text to one of them. PDF/UA wants every glyph mapped, so the others
 * become a zero-width space.
 */
function completeUnicodeMap(pdf: PdfObjects, font: PdfObject): void {
  const map = pdf.follow(font.entries, 'ToUnicode');
  const descriptor = pdf.follow(pdf.follow(font.entries, 'DescendantFonts').entries, 'FontDescriptor');
  if (!descriptor.entries.includes('/CIDSet')) return;
  const glyphs = inflated(pdf.follow(descriptor.entries, 'CIDSet'));
  let added = '';
  for (let glyph = 1; glyph < glyphs.length * 8; glyph += 1) {
    const code = `\n<${glyph.toString(16).toUpperCase().padStart(4, '0')}> `;
    const isEmbedded = ((glyphs[glyph >> 3] ?? 0) & (0x80 >> (glyph & 7))) !== 0;
    if (isEmbedded && !map.stream.includes(code)) added += `1 beginbfchar${code}<200B>\nendbfchar\n`;
  }
  pdf.write({ ...map, stream: map.stream.replace('endcmap', `${added}endcmap`) });
}
