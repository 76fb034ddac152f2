// Validates every sample with veraPDF, and opens the Word files in LibreOffice. QUORUM_PDF_TEXTS=200 adds more random texts.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { readEmbeddedMeeting } from '../../shared/domain/files/embedded-meeting.ts';
import { stripMetadata } from '../../shared/domain/files/strip-metadata.ts';
import type { Attachment } from '../../shared/domain/meeting.ts';
import { dataAddress } from '../../shared/publish/images.ts';
import type { RichBlock, StyleMark } from '../../shared/text/rich-text.ts';
import { richDoc } from '../shared/doc/rich-docs.ts';
import { exported, minuted, reopen, SAMPLES, sample, withMeta } from '../shared/publish/export-samples.ts';
import { attendedRecord, bullets, emptyRecord, para, point, table } from '../shared/publish/sample-record.ts';
import { linesOf, pagesOf, poppler } from './pdf-reading.ts';
import { accessibilityFailures, printWithLibreOffice } from './recipient.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-pdf-'));
afterAll(() => rmSync(folder, { recursive: true }));

let count = 0;
async function print(meeting: Parameters<typeof exported>[1], options: Parameters<typeof exported>[2] = {}) {
  const result = await exported('pdf', meeting, options);
  const path = join(folder, `${++count}.pdf`);
  writeFileSync(path, result.bytes);
  return { ...result, path, text: poppler('pdftotext', '-raw', path, '-') };
}

const awkward = sample('awkward.quorum');
const [picture = new Uint8Array()] = awkward.attachments.values();
const letterhead = {
  logo: dataAddress('image/png', picture),
  footer: 'Registered charity 123',
  approval: true,
};

test.each(['A4', 'Letter'] as const)('weekly minutes take one %s page', async (paper) => {
  expect(pagesOf((await print(sample('weekly.json'), { paper })).path)).toHaveLength(1);
});

test('superscript is raised, subscript is lowered, and lists keep their numbers', async () => {
  const line = (base: string, text: string, type: StyleMark): RichBlock => ({
    type: 'paragraph',
    content: [
      { type: 'text', text: `${base} ` },
      { type: 'text', text, marks: [{ type }] },
    ],
  });
  const list = (start: number, text: string): RichBlock => ({
    type: 'orderedList',
    attrs: { start },
    content: [point(text)],
  });
  const { path, text } = await print(
    minuted(
      line('ten', 'up', 'superscript'),
      line('water', 'down', 'subscript'),
      line('a', 'lined', 'underline'),
      line('b', 'yellow', 'highlight'),
      list(3, 'Abgabe'),
      list(17, 'Prüfung'),
    ),
  );
  const boxes = poppler('pdftotext', '-bbox', path, '-');
  const top = (word: string) => Number(new RegExp(`yMin="([^"]*)"[^>]*>${word}<`).exec(boxes)?.[1]);
  const bottom = (word: string) => Number(new RegExp(`yMax="([^"]*)">${word}<`).exec(boxes)?.[1]);
  expect(bottom('ten') - bottom('up')).toBeGreaterThan(2);
  expect(top('down') - top('water')).toBeGreaterThan(3);
  expect(text).toMatch(/3\.\s*Abgabe\s+17\.\s*Prüfung/);
});

test('German minutes are labelled and tagged in German, with logo, footer and signatures', async () => {
  const { text, path } = await print(sample('german.json'), letterhead);
  for (const words of ['21. Dezember 2026', 'Beschlüsse', 'Seite 1 von', 'Unterschrift', letterhead.footer])
    expect(text.replace(/\s/g, ' ')).toContain(words);
  for (const entry of ['/Lang (de)', '/Alt (Logo)', '<pdfuaid:part>1<'])
    expect(readFileSync(path).includes(entry), entry).toBe(true);
});

test('awkward content: a wide table is turned and keeps its numbers, all scripts have glyphs', async () => {
  const { text, path, warnings } = await print(awkward);
  expect(warnings).toEqual([]);
  expect(poppler('pdfinfo', '-f', '1', '-l', '9', path).match(/841\.89 x 595/g)).toHaveLength(1);
  expect(text.match(/1,234,567\.89/g)).toHaveLength(24);
  for (const words of ['予算を承認する', '预算已经批准', '승인했습니다', '🚀']) expect(text).toContain(words);
});

test('signatures after a wide table share its turned page', async () => {
  const months = Array.from({ length: 14 }, () => '1,234,567.89');
  const { text } = await print(minuted(table(months, months)), { approval: true });
  expect(text.split('\f').find((page) => page.includes('Signature'))).toContain('1,234,567.89');
});

test('a right-to-left table has its first column on the right', async () => {
  const lines = linesOf((await print(minuted(table(['الاسم', 'المبلغ'], ['111', '222'])))).path);
  const left = (text: string) => lines.find((line) => line.text === text)?.left ?? Number.NaN;
  expect(left('111')).toBeGreaterThan(left('222'));
});

test('a missing glyph and a damaged picture give a warning, not a failure', async () => {
  const { text, warnings } = await print(minuted(para('before ᚠ after')), {
    logo: dataAddress('image/png', picture.subarray(0, 60)),
  });
  expect(text).toContain('before □ after');
  expect(warnings).toEqual([
    { code: 'picture-left-out', subject: 'Logo' },
    { code: 'missing-glyph', subject: 'ᚠ' },
  ]);
});

test('Typst and PDF syntax stays text', async () => {
  const words = '#panic("x") $a$ *b* @c <d> // ) >> endobj';
  const { text } = await print(
    withMeta(minuted(para(words)), { title: `${words}\n>>\nendstream </rdf:RDF>` }),
    { footer: words, embed: true },
  );
  expect(text.split(words).length).toBeGreaterThan(3);
});

test('nothing is lost from a cell taller than a page or from a very deep list', async () => {
  const deep = Array.from({ length: 20 }).reduce<ReturnType<typeof para>>(
    (inner) => bullets(point('level', inner)),
    para('bottom'),
  );
  const { text } = await print(minuted(table(['Head'], ['word '.repeat(2000)]), deep));
  expect([/word/g, /level/g, /bottom/g].map((word) => text.match(word)?.length)).toEqual([2000, 20, 1]);
});

const randomTexts = fc.sample(richDoc, { seed: 1, numRuns: Number(process.env.QUORUM_PDF_TEXTS ?? 5) });

test('any text, and an empty meeting, can be written as PDF and Word', async () => {
  for (const record of [emptyRecord(), ...randomTexts.map(({ content }) => minuted(...content))]) {
    expect((await print(record)).text).toContain('Draft minutes');
    expect((await exported('docx', record)).warnings).toEqual([]);
  }
});

test('a pack appends the attached PDFs in agenda order with bookmarks, and names those it cannot', async () => {
  const { record } = sample('secret.quorum');
  const file = (name: string, item: string) =>
    ({ ...record.attachments[0], id: name, name: `${name}.pdf`, sha256: name, item }) as Attachment;
  const attachments = new Map<string, Uint8Array>([['Broken', picture]]);
  for (const name of ['First', 'Second', 'Hidden'])
    attachments.set(name, (await print(minuted(para(`${name} paper`)))).bytes);
  const files = [
    file('Second', 'o2'),
    file('Hidden', 'sec'),
    file('First', 'o1'),
    file('Broken', 'o1'),
    file('Away', 'o1'),
  ];
  const { text, path, warnings } = await print(
    { record: { ...record, attachments: files }, attachments },
    { what: 'pack' },
  );
  expect(text.match(/\w+ paper/g)).toEqual(['First paper', 'Second paper']);
  expect(poppler('pdftohtml', '-xml', '-stdout', '-i', path)).toMatch(
    /<item page="2">1 First\.pdf<\/item>\s*<outline>[\s\S]*?<\/outline>\s*<item page="3">3 Second\.pdf/,
  );
  expect(warnings).toEqual([
    { code: 'file-missing', subject: 'Away.pdf' },
    { code: 'paper-unreadable', subject: 'Broken.pdf' },
  ]);
});

test('a PDF carries the meeting and its pictures only when asked to', async () => {
  expect(readEmbeddedMeeting((await print(sample('weekly.json'))).bytes)).toBeNull();
  const back = reopen(
    'm.quorum',
    readEmbeddedMeeting((await print(awkward, { embed: true })).bytes) ?? new Uint8Array(),
  );
  expect(back.record.days).toEqual(awkward.record.days);
  const printed = [...awkward.attachments.values()].map((bytes) => stripMetadata(bytes)?.bytes);
  expect(new Set(back.attachments.values())).toEqual(new Set(printed));
});

test('veraPDF passes PDF/UA-1 on every sample', { timeout: 180_000 }, async () => {
  const paths: string[] = [];
  for (const meeting of [
    ...SAMPLES.map(sample),
    attendedRecord(),
    ...randomTexts.map(({ content }) => minuted(...content)),
  ])
    paths.push((await print(meeting)).path);
  for (const what of ['minutes', 'agenda', 'actions', 'decisions'] as const) {
    paths.push(
      (await print(attendedRecord(), { ...letterhead, what, embed: true, timesTable: true, comments: true }))
        .path,
    );
  }
  // Shows that the check can fail.
  const unlabelled = join(folder, 'unlabelled.pdf');
  const good = readFileSync((await print(sample('weekly.json'))).path, 'latin1');
  writeFileSync(unlabelled, good.replaceAll('/DisplayDocTitle', '/DisplayDocTitlx'), 'latin1');
  expect(accessibilityFailures([...paths, unlabelled])).toEqual([expect.stringContaining(unlabelled)]);
});

test('LibreOffice prints the words of the PDF from the Word file', { timeout: 180_000 }, async () => {
  const meetings = [sample('german.json'), sample('weekly.json'), sample('escape.json'), attendedRecord()];
  const documents: string[] = [];
  for (const meeting of [...meetings, awkward]) {
    const path = join(folder, `${++count}.docx`);
    writeFileSync(path, (await exported('docx', meeting, letterhead)).bytes);
    documents.push(path);
  }
  const printed = printWithLibreOffice(documents).map((path) =>
    poppler('pdftotext', '-raw', path, '-').replace(/\s/g, ''),
  );
  for (const [index, meeting] of meetings.entries()) {
    const words = (await print(meeting, letterhead)).text.match(/\p{Script=Latin}{3,}/gu) ?? [];
    expect(words.length).toBeGreaterThan(40);
    expect(words.filter((word) => !printed[index]?.includes(word))).toEqual([]);
  }
  expect(printed.at(-1)?.match(/1,234,567\.89/g)).toHaveLength(24);
});
