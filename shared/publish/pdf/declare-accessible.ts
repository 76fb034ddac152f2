// Typst tags its PDFs, but its WebAssembly build has no switch for PDF/UA. This adds what is missing as an incremental update,
// for both builds alike. It reads Typst's output only: plain objects and a classic cross-reference table.

import { strFromU8, strToU8, unzlibSync } from 'fflate';

const UA_PART =
  '<rdf:Description rdf:about="" xmlns:pdfuaid="http://www.aiim.org/pdfua/ns/id/"><pdfuaid:part>1</pdfuaid:part></rdf:Description>';

interface PdfObject {
  readonly id: number;
  /** The entries of its dictionary. */
  readonly entries: string;
  readonly stream: string;
}

/** The object that `entries` refer to under `key`. */
type Follow = (entries: string, key: string) => PdfObject;

export function declareAccessible(pdf: Uint8Array): Uint8Array {
  const slice = (from: number, to?: number): string => strFromU8(pdf.subarray(from, to), true);
  const xref = Number(capture(slice(-64), /startxref\s+(\d+)/));
  const end = slice(xref);
  const trailer = capture(end, /trailer\s*<<([\s\S]*)>>\s*startxref/);
  const offsets = Array.from(end.matchAll(/^(\d{10}) \d{5} [nf]/gm), ([, offset]) => Number(offset));
  const read = (id: number): PdfObject => {
    const start = offsets[id] ?? 0;
    const text = slice(
      start,
      offsets.reduce((next, each) => (each > start && each < next ? each : next), xref),
    );
    const stream = /\nstream\n([\s\S]*)\nendstream/.exec(text)?.[1] ?? '';
    return { id, entries: capture(text, /<<([\s\S]*?)\n>>/), stream };
  };
  const follow: Follow = (entries, key) => read(Number(capture(entries, new RegExp(`/${key} \\[?(\\d+)`))));

  const catalog = follow(trailer, 'Root');
  const metadata = follow(catalog.entries, 'Metadata');
  const preferences = '/ViewerPreferences << /DisplayDocTitle true >>';
  const isFont = (offset: number): boolean =>
    /^\d+ 0 obj\s*<<\s*\/Type \/Font\s*\/Subtype \/Type0/.test(slice(offset, offset + 56));
  const changed: readonly PdfObject[] = [
    {
      ...catalog,
      entries: `${catalog.entries.replace(/\/ViewerPreferences\s*<<[^>]*>>/, '')} ${preferences}`,
    },
    { ...metadata, stream: metadata.stream.replace('</rdf:RDF>', `${UA_PART}</rdf:RDF>`) },
    ...offsets.flatMap((offset, id) => (isFont(offset) ? completeUnicodeMap(read(id), follow) : [])),
  ];

  let update = '\n';
  let table = 'xref\n0 1\n0000000000 65535 f \n';
  for (const { id, entries, stream } of changed.toSorted((a, b) => a.id - b.id)) {
    table += `${id} 1\n${String(pdf.length + update.length).padStart(10, '0')} 00000 n \n`;
    const dictionary = entries.replace(/\/Length \d+/, `/Length ${stream.length}`);
    update += `${id} 0 obj\n<<${dictionary}\n>>${stream && `\nstream\n${stream}\nendstream`}\nendobj\n`;
  }
  update += `${table}trailer\n<<${trailer} /Prev ${xref} >>\nstartxref\n${pdf.length + update.length}\n%%EOF\n`;
  const result = new Uint8Array(pdf.length + update.length);
  result.set(pdf);
  result.set(strToU8(update, true), pdf.length);
  return result;
}

/**
 * Where several glyphs draw one piece of text (Arabic dots, Devanagari and Thai vowels), Typst gives all of the text to one of
 * them. PDF/UA wants every glyph mapped, so the others become a zero-width space.
 */
function completeUnicodeMap(font: PdfObject, follow: Follow): readonly PdfObject[] {
  const map = follow(font.entries, 'ToUnicode');
  const descriptor = follow(follow(font.entries, 'DescendantFonts').entries, 'FontDescriptor');
  const glyphs = unzlibSync(strToU8(follow(descriptor.entries, 'CIDSet').stream, true));
  let added = '';
  for (let glyph = 1; glyph < glyphs.length * 8; glyph += 1) {
    const code = `\n<${glyph.toString(16).toUpperCase().padStart(4, '0')}> `;
    const isEmbedded = ((glyphs[glyph >> 3] ?? 0) & (0x80 >> (glyph & 7))) !== 0;
    if (isEmbedded && !map.stream.includes(code)) added += `1 beginbfchar${code}<200B>\nendbfchar\n`;
  }
  return added === '' ? [] : [{ ...map, stream: map.stream.replace('endcmap', `${added}endcmap`) }];
}

function capture(text: string, pattern: RegExp): string {
  const found = pattern.exec(text)?.[1];
  if (found === undefined)
    throw new Error(`The typesetter's PDF has an unexpected structure (${pattern.source}).`);
  return found;
}
