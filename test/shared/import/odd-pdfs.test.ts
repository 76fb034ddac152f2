// No odd annotation or drawing makes a readable PDF fail: on import, as an attached original or in a meeting pack.

import { PDFDocument } from '@cantoo/pdf-lib';
import { expect, test } from 'vitest';
import { keptSource } from '../../../shared/import/kept-source.ts';
import { writePack } from '../../../shared/publish/pdf/append-papers.ts';
import { importDocument } from './documents.ts';
import { pdfFile, pdfLine } from './office-files.ts';

const HEAD =
  pdfLine('Harbour sync', 72, 20) + pdfLine('Roof', 110, 14) + pdfLine('Tiles are loose on the roof.', 130);
const RECT = '/Rect[0 0 9 9]';
const SUBTYPES =
  'Text Popup Link Widget FreeText Line Square Circle Polygon PolyLine Highlight Underline Squiggly StrikeOut Stamp Caret Ink FileAttachment Redact Unknown';

/** Object 8 is a form with these entries, which the page names X. */
function file(annotations: string, drawing = '', form = ''): Uint8Array {
  const resources =
    '/Resources<</XObject<</X 8 0 R>>/ExtGState<</G<</Font 7/SMask<</G 8 0 R>>/BM[]>>>>/Font<</Plain 3 0 R>>>>';
  const text = Buffer.from(pdfFile([HEAD + drawing, ['0 0 9 9 re f', `/Subtype/Form${form}`]]))
    .toString('latin1')
    .replace('/Contents 6', `/Annots ${annotations}${resources}$&`);
  return Buffer.from(text, 'latin1');
}

const ofEachKind = (entries: string): string => `[${SUBTYPES.replace(/\w+/g, `<</Subtype/$&${entries}>>`)}]`;

async function agenda() {
  const pdf = await PDFDocument.create();
  pdf.addPage();
  pdf.catalog.set(pdf.context.obj('Outlines'), pdf.context.register(pdf.context.obj({ Count: 0 })));
  return { bytes: await pdf.save(), warnings: [] };
}

/** pdf.js cannot list the annotations of its page. */
const UNLISTED = file(`[<</Subtype/Ink${RECT}/CA 8 0 R>>]`, `1 g ${pdfLine('YY', 200)}`);

test('a page whose annotations cannot be read has a warning, and still no white text', async () => {
  const { record, report } = await importDocument('a.pdf', UNLISTED);
  expect(JSON.stringify(record)).not.toContain('YY');
  expect(report.findings.map(({ reason }) => reason.key)).toContain('import.finding.unreadMarks');
});

test.each([
  ['an annotation that cannot be read', file(`[<</Subtype/Ink${RECT}/CA 8 0 R>>]`)],
  ['a popup without a place', file(`[<</Subtype/Popup/Parent<</Subtype/Text${RECT}/Contents(ZZ)>>>>]`)],
  ['annotations without a place', file(ofEachKind(''))],
  ['annotations in odd places', file(ofEachKind('/Rect[1/a]/QuadPoints[1 2]/InkList[3]/L 4/Vertices()'))],
  ['annotations with odd texts', file(ofEachKind(`${RECT}/Contents 3/T[]/RC/a/IT 5/F()/IRT 9/Popup 1`))],
  [
    'annotations with odd looks',
    file(ofEachKind(`${RECT}/AP<</N 8 0 R>>/C 3/CA/a`), '', '/BBox 1/Matrix[1]'),
  ],
  ['annotations without a kind', file(`[null 3 99 0 R<<>><</Subtype 3${RECT}>>]`)],
  ['annotations that are no list', file('<</Subtype/Text>>')],
  ['annotations that are missing', file('99 0 R')],
  ['odd links', file(`[<</Subtype/Link${RECT}/Dest[]>><</Subtype/Link/A<</S/GoTo/D[null 99 0 R]>>>>]`)],
  ...[
    '/FT/Tx/V[1(a)]',
    '/FT/Tx/V<<>>',
    '/FT/Ch/V[3 null]/Opt[1[]null]',
    '/FT/Btn/V 3/AP 1',
    '/FT/Sig/V 1',
  ].map((field): [string, Uint8Array] => [
    `the field ${field}`,
    file(`[<</Subtype/Widget/T(a)${RECT}${field}>>]`),
  ]),
  ['empty paths', file('[]', 'f S W n h B 1 1 l f 0 0 0 0 re W* n Q Q EMC')],
  [
    'operators with odd operands',
    file('[]', '/a cm (a) w 1 2 re f BT /No 9 Tf 3 Tj 4 TJ [[1]/a null] TJ (a) Tm ET'),
  ],
  ['odd states', file('[]', '/G gs /No gs /No sh /Pattern cs /No scn 0 0 9 9 re f /OC /No BDC EMC /No Do')],
  ['a form without a size', file('[]', '/X Do', '/Group<</S/Transparency>>/Matrix 3')],
  ['a form in an odd layer', file('[]', '/X Do', '/BBox[0 0 9 9]/OC<</Type/OCMD/OCGs 3/VE[/Not]>>')],
  ['a broken inline picture', file('[]', 'BI /W /a /H 0 /F /No ID x EI')],
])('a PDF with %s is read, attached and packed', async (_, bytes) => {
  const opened = await importDocument('a.pdf', bytes);
  expect(JSON.stringify(opened.record)).toContain('Tiles are loose');
  const kept = keptSource(opened, bytes);
  expect(kept).not.toBeNull();
  const pack = await writePack([{ name: 'a.pdf', title: 'A', bytes }], agenda, () => 'Page', false);
  expect(pack.warnings).toEqual([]);
  for (const passedOn of [kept ?? bytes, pack.bytes]) {
    const plain = await (await PDFDocument.load(passedOn)).save({ useObjectStreams: false });
    expect(Buffer.from(plain).includes('(ZZ)')).toBe(false);
  }
});
