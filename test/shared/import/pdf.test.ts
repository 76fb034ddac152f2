import { deflateSync } from 'node:zlib';
import { PDFDict, PDFDocument, PDFName, PDFString } from '@cantoo/pdf-lib';
import { expect, test } from 'vitest';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { keptSource } from '../../../shared/import/kept-source.ts';
import { isUnseen } from '../../../shared/import/report/fidelity-report.ts';
import { importDocument, summaryOf } from './documents.ts';
import { allItems } from './import-fixture.ts';
import { pdfLine as line, pdfFile } from './office-files.ts';

const HEAD =
  line('Library friends', 80, 20) + line('Date: 2025-03-25', 110) + line('Present: Mira Oltman', 124);
const FULL =
  'The friends were given forty crates of books, which now fill the whole of the cellar and part of the';

const told = async (file: Uint8Array): Promise<string[]> =>
  (await importDocument('a.pdf', file)).report.findings.flatMap(({ kind, reason }) =>
    kind === 'pdf' ? reason.key : [],
  );

test.each([
  ['large', 14, 'Plain'],
  ['bold', 11, 'Bold'],
] as const)('%s lines are headings, and the user is told to check', async (_, size, font) => {
  const file = pdfFile([
    HEAD +
      line('Book sale', 160, size, font) +
      line(FULL, 180) +
      line('Story hour', 220, size, font) +
      line('Decision: move it.', 240),
  ]);
  expect(summaryOf(await importDocument('a.pdf', file))).toMatchObject({
    title: 'Library friends',
    date: '2025-03-25',
    people: ['Mira Oltman'],
    items: ['Book sale', 'Story hour'],
    decisions: ['move it.'],
  });
  expect(await told(file)).toEqual(['import.finding.pdf']);
});

test('wrapped lines are joined, also across a footer, and bullets make a list', async () => {
  const footer = (page: number): string => line(`Friends of the library, page ${page}`, 760, 9);
  const { record, report } = await importDocument(
    'a.pdf',
    pdfFile([
      HEAD +
        line('Book sale', 160, 14) +
        line(FULL, 180) +
        line('Town Hall.', 194) +
        line('Short.', 208) +
        line(FULL, 222) +
        footer(1),
      line('attic.', 80) + line('\x95 Novels', 94) + line('\x95 Maps', 108) + footer(2),
    ]),
  );
  const blocks = allItems(record)[0]?.minutes.content ?? [];
  expect(blocks.slice(0, 3).map((block) => plainText([block]))).toEqual([
    `${FULL} Town Hall.`,
    'Short.',
    `${FULL} attic.`,
  ]);
  expect(blocks.slice(3)).toMatchObject([{ type: 'bulletList', content: [{}, {}] }]);
  expect(report.findings.filter(({ text }) => text.startsWith('Friends of'))).toHaveLength(1);
});

test('a scan is a meeting named after its file, and says why it is empty', async () => {
  const scan = '0 0 612 792 re f';
  expect(summaryOf(await importDocument('Board 2025-03-25.pdf', pdfFile([scan])))).toMatchObject({
    title: 'Board 2025-03-25',
    date: '2025-03-25',
    items: [],
  });
  expect(await told(pdfFile([scan]))).toEqual(['import.finding.scan']);
  expect(await told(pdfFile([HEAD, scan]))).toEqual(['import.finding.pdf', 'import.finding.scannedPages']);
});

test('a short text is read however it is packed', async () => {
  const file = pdfFile([[deflateSync(HEAD).toString('hex'), '/Filter[/ASCIIHexDecode/FlateDecode]']]);
  expect(summaryOf(await importDocument('a.pdf', file)).title).toBe('Library friends');
});

test.each([
  ['/Filter/LZWDecode', 25_000],
  ['/Filter [/ASCII85Decode /FlateDecode]', 17_000],
  ['/Filter/BrotliDecode', 1],
  ['/Filter 9 0 R', 1],
  [`/Filter/LZWDecode/Maker(Bitstream ${'and more '.repeat(200)})`, 25_000],
])('a stream that could unpack beyond the limit is refused: %#', async (entries, length) => {
  const file = pdfFile([HEAD, ['a'.repeat(length), entries]]);
  await expect(importDocument('a.pdf', file)).rejects.toThrow('Print it to a new PDF');
});

test('a stream that is not counted is not unpacked', async () => {
  const picture = [deflateSync(HEAD).toString('latin1'), '/Subtype/Image/Filter/FlateDecode'] as const;
  expect(await told(pdfFile([picture]))).toEqual(['import.finding.scan']);
});

test('a password and damage are told apart', async () => {
  const key = `<${'ab'.repeat(32)}>`;
  const locked = pdfFile([HEAD], `/ID[<00><00>]/Encrypt<</Filter/Standard/V 1/R 2/P -4/O${key}/U${key}>>`);
  await expect(importDocument('a.pdf', locked)).rejects.toThrow(/^encrypted/);
  await expect(importDocument('a.pdf', pdfFile([HEAD]).slice(0, 200))).rejects.toThrow('This PDF is damaged');
});

test.each([
  ['a scan', [''], 'import.finding.scan'],
  ['a PDF with a scanned page', [HEAD, ''], 'import.finding.scannedPages'],
])(
  '%s that has comments is attached without them, and keeps what its pages show',
  async (_, pages, finding) => {
    const pdf = await PDFDocument.load(pdfFile(pages.map((page) => `${page} 7 7 77 77 re f`)));
    const { node, ref } = pdf.getPage(0);
    const annotate = (Subtype: string, text: string, more = {}) => {
      const fields = { Subtype, Rect: [0, 0, 9, 9], P: ref, Contents: PDFString.of(text), ...more };
      const added = pdf.context.register(pdf.context.obj(fields));
      node.addAnnot(added);
      return added;
    };
    const note = annotate('Text', 'ZZ note');
    annotate('Popup', 'ZZ note', { Parent: note });
    annotate('Ink', 'ZZ reply', { IRT: note, T: PDFString.of('ZZ author'), RC: PDFString.of('ZZ rich') });
    annotate('FreeText', 'Approved');
    pdf.context.register(pdf.context.obj({ Contents: PDFString.of('ZZ deleted earlier') }));
    const file = await pdf.save();

    const opened = await importDocument('a.pdf', file);
    expect(await told(file)).toContain(finding);
    expect(opened.report.findings.filter(isUnseen).map(({ text }) => text)).toEqual(['ZZ note', 'ZZ reply']);
    expect(JSON.stringify(opened.record)).not.toContain('ZZ');

    const kept = await PDFDocument.load(keptSource(opened, file) ?? file);
    const plain = Buffer.from(await kept.save({ useObjectStreams: false })).toString('latin1');
    expect(plain).not.toContain('ZZ');
    expect(plain).toContain('(Approved)');
    expect(plain.split('7 7 77 77 re f')).toHaveLength(pages.length + 1);
    const shown = kept.getPage(0).node.Annots()?.asArray() ?? [];
    expect(
      shown.map((each) => String(kept.context.lookup(each, PDFDict).get(PDFName.of('Subtype')))),
    ).toEqual(['/Ink', '/FreeText']);
  },
);

test.each([
  ['a callout', true],
  ['a comment that was deleted from its page', false],
])('%s is not in the attached PDF', async (_, isOnPage) => {
  const pdf = await PDFDocument.load(pdfFile([HEAD]));
  const callout = {
    Subtype: 'FreeText',
    IT: 'FreeTextCallout',
    Rect: [0, 0, 9, 9],
    Contents: PDFString.of('ZZ'),
  };
  const ref = pdf.context.register(pdf.context.obj(callout));
  if (isOnPage) pdf.getPage(0).node.addAnnot(ref);
  const file = await pdf.save();
  const kept = await PDFDocument.load(keptSource(await importDocument('a.pdf', file), file) ?? file);
  const plain = Buffer.from(await kept.save({ useObjectStreams: false })).toString('latin1');
  expect(plain).toContain('Library friends');
  expect(plain).not.toContain('(ZZ)');
});
