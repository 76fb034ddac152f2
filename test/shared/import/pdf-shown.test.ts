// A PDF is imported as its reader sees it: without covered text, with its form's values, and with what it strikes out.

import { PDFDocument, PDFString } from '@cantoo/pdf-lib';
import { createCanvas } from '@napi-rs/canvas';
import fc from 'fast-check';
import { OPS as LIBRARY_OPS } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { expect, test } from 'vitest';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { OPS } from '../../../shared/import/formats/pdf-drawing.ts';
import { keptSource } from '../../../shared/import/kept-source.ts';
import { isUnseen } from '../../../shared/import/report/fidelity-report.ts';
import { importDocument, summaryOf } from './documents.ts';
import { allItems } from './import-fixture.ts';
import { pdfFile, pdfLine } from './office-files.ts';

const HEAD =
  pdfLine('Harbour sync', 72, 20) + pdfLine('Roof', 110, 14) + pdfLine('Tiles are loose on the roof.', 130);
/** Its baseline is at 600. At this size a digit is 5.56 points wide and a space 2.78, so 222 is from 91.5 to 108. */
const LINE = pdfLine('111 222 333', 192, 10);
const OVER_222 = '90 597 19.5 12 re';
const BANNER = '60 590 300 30 re';
const QUAD = { Rect: [90, 597, 109.5, 609], QuadPoints: [90, 609, 109.5, 609, 90, 597, 109.5, 597] };
const PICTURE = 'q 300 0 0 30 60 590 cm /Photo Do Q';

async function read(content: string, edit: (pdf: PDFDocument) => object | undefined = () => undefined) {
  const pdf = await PDFDocument.load(pdfFile([HEAD + content]));
  const { node } = pdf.getPage(0);
  const name = (key: string) => pdf.context.obj(key);
  if (content.includes('/Photo'))
    node.setXObject(
      name('Photo'),
      (await pdf.embedPng(new Uint8Array(await createCanvas(2, 2).encode('png')))).ref,
    );
  node.setExtGState(name('Faint'), pdf.context.obj({ ca: 0.3 }));
  const annotation = edit(pdf);
  if (annotation) node.addAnnot(pdf.context.register(pdf.context.obj({ ...annotation })));
  const bytes = await pdf.save();
  const opened = await importDocument('a.pdf', bytes);
  const blocks = allItems(opened.record)[0]?.minutes.content.slice(1) ?? [];
  const struck = JSON.stringify(blocks).matchAll(/"text":"([^"]*)","marks":\[\{"type":"strike"/g);
  return {
    opened,
    text: blocks.map((block) => plainText([block])).join('\n'),
    struck: Array.from(struck, ([, words]) => words),
    hidden: opened.report.findings.filter(isUnseen).map(({ text }) => text.trim()),
    canAttach: keptSource(opened, bytes) !== null,
  };
}

test('the numbers of the drawing operators are those of pdf.js', () => {
  expect(LIBRARY_OPS).toMatchObject(OPS);
});

test.each([
  ['under a black box', `${LINE} ${OVER_222} f`, undefined],
  ['under a white box', `${LINE} 1 g ${OVER_222} f`, undefined],
  ['under a scaled box', `${LINE} q 19.5 0 0 12 90 597 cm 0 0 1 1 re f Q`, undefined],
  ['under a broad black line', `${LINE} 12 w 90 603 m 109.5 603 l S`, undefined],
  ['in black on a black box', `${OVER_222} f ${LINE}`, undefined],
  ['in white on the page', 'BT /Plain 10 Tf 72 600 Td (111 ) Tj 1 g (222) Tj 0 g ( 333) Tj ET', undefined],
  ['of a scan under a black box', `${PICTURE} 3 Tr ${LINE} ${OVER_222} f`, undefined],
  ['under a black rectangle annotation', LINE, { Subtype: 'Square', ...QUAD, IC: [0, 0, 0], C: [0, 0, 0] }],
  ['under a black highlight', LINE, { Subtype: 'Highlight', ...QUAD, C: [0, 0, 0] }],
  ['marked for redaction', LINE, { Subtype: 'Redact', ...QUAD }],
])('text %s is listed as hidden, and the PDF cannot be attached', async (_, content, annotation) => {
  expect(await read(content, () => annotation)).toMatchObject({
    text: '111 333',
    hidden: ['222'],
    canAttach: false,
  });
});

test.each([
  ['in white on a dark cell', `0 0 0.4 rg ${BANNER} f 1 g ${LINE}`, undefined],
  ['in white on a picture', `${PICTURE} 1 g ${LINE}`, undefined],
  ['in white on a triangle', `0 500 m 600 500 l 100 640 l f 1 g ${LINE}`, undefined],
  ['in white on stripes', `60 590 300 13 re f 60 603 300 1 re f 60 604 300 13 re f 1 g ${LINE}`, undefined],
  ['of a scan, drawn invisibly', `${PICTURE} 3 Tr ${LINE}`, undefined],
  ['of a scan, under its picture', `1 g ${LINE} ${BANNER} f ${PICTURE}`, undefined],
  ['inside a border that is a box with a hole', `${LINE} ${BANNER} 61 591 298 28 re f*`, undefined],
  ['under a translucent box', `${LINE} /Faint gs ${BANNER} f`, undefined],
  ['beside a clipped box', `${LINE} 0 0 9 9 re W n ${BANNER} f`, undefined],
  ['that is underlined', `${LINE} 72 598.5 56 0.5 re f`, undefined],
  ['that the rules of a table cross', `${LINE} 60 603 m 500 603 l S 93.5 500 1.5 200 re f`, undefined],
  ['under a yellow highlight', LINE, { Subtype: 'Highlight', ...QUAD, C: [1, 1, 0] }],
  ['with an underline annotation', LINE, { Subtype: 'Underline', ...QUAD, C: [0, 0, 0] }],
])('text %s stays as it is', async (_, content, annotation) => {
  expect(await read(content, () => annotation)).toMatchObject({
    text: '111 222 333',
    hidden: [],
    struck: [],
    canAttach: true,
  });
});

test.each([
  ['a line', `${LINE} 0.5 w 91.5 603 m 108 603 l S`, undefined],
  ['a thin box', `${LINE} 91.5 602.5 16.5 0.6 re f`, undefined],
  ['an annotation', LINE, { Subtype: 'StrikeOut', ...QUAD }],
])('the words that %s runs through are struck', async (_, content, annotation) => {
  expect(await read(content, () => annotation)).toMatchObject({ struck: ['222'], hidden: [] });
});

test('a decision that is struck out is no decision', async () => {
  const { opened, struck } = await read(`${pdfLine('Decision: We pay.', 192, 10)} 72 603 m 152 603 l S`);
  expect([summaryOf(opened).decisions, struck]).toEqual([[], ['Decision: We pay.']]);
});

test('a box hides exactly the words under it', async () => {
  const words = ['1001', '2002', '3003', '4004', '5005', '6006'];
  const check = fc.asyncProperty(fc.subarray(words, { maxLength: 5 }), async (covered) => {
    const boxes = covered.map((word) => `${71 + words.indexOf(word) * 25.02} 597 24.2 12 re f`);
    const { text, hidden } = await read(`${pdfLine(words.join(' '), 192, 10)} ${boxes.join(' ')}`);
    expect([text, hidden.join(' ')]).toEqual([
      words.filter((word) => !covered.includes(word)).join(' '),
      covered.join(' '),
    ]);
  });
  await fc.assert(check, { seed: 1, numRuns: 10 });
});

const field = (Rect: number[], more = {}) => ({
  ...{ Subtype: 'Widget', FT: 'Tx', T: PDFString.of('name'), V: PDFString.of('Ann'), Rect, ...more },
});
const FORM = `${pdfLine('Seen by', 192, 10)} BT /Plain 10 Tf 220 600 Td (today.) Tj ET ${pdfLine('The end.', 260, 10)}`;
const IN_LINE = [112, 596, 210, 612];

test.each([
  ['a field in a line', field(IN_LINE), 'Seen by Ann today.\nThe end.'],
  ['a field below a line', field([72, 560, 300, 590]), 'Seen by today.\nAnn\nThe end.'],
  [
    'a choice',
    field(IN_LINE, { FT: 'Ch', Opt: [[PDFString.of('Ann'), PDFString.of('the chair')]] }),
    'Seen by the chair today.\nThe end.',
  ],
  [
    'typed text',
    { Subtype: 'FreeText', IT: 'FreeTextTypeWriter', Rect: IN_LINE, Contents: PDFString.of('Ann') },
    'Seen by Ann today.\nThe end.',
  ],
])('the value of %s is read in its place', async (_, annotation, text) => {
  expect(await read(FORM, () => annotation)).toMatchObject({ text, hidden: [] });
});

test('the value of a hidden field is listed and not imported', async () => {
  expect(await read(FORM, () => field(IN_LINE, { F: 2 }))).toMatchObject({
    text: 'Seen by today.\nThe end.',
    hidden: ['Ann'],
  });
});
