// What ordinary files state in front matter, opening lines, old encodings and workbooks comes through as written.

import fc from 'fast-check';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { ENCODINGS } from '../../../shared/import/formats/encodings.ts';
import { importDocument, summaryOf } from './documents.ts';
import { allItems, importText } from './import-fixture.ts';
import { excelFile } from './office-files.ts';

const BODY = '\n\nPresent: Ann Lee, Bo Ek\n\n## Roof\n\nIt leaks.\n\n## Fees\n\nThey stay.';
const withFields = (fields: string) => importText('a.md', `---\ntitle: Board\n${fields}\n---${BODY}`);

test('front matter keeps each word of an entry, and lists its comment as left out', () => {
  const word = fc.constantFrom('#2,', '# 12', '#general', 'C#', 'option', '"gate" #4', 'null');
  const first = fc.constantFrom('We take', '#7 wins', '!important');
  const check = fc.property(first, fc.array(word, { maxLength: 4 }), fc.boolean(), (head, words, has) => {
    const text = [head, ...words, 'now'].join(' ');
    const imported = withFields(`decisions:\n  - ${text}${has ? ' # ask Cy' : ''}`);
    expect(summaryOf(imported).decisions).toEqual([text]);
    const unseen = imported.report.findings.filter(({ kind }) => kind === 'unseen');
    expect(unseen.map((one) => one.text)).toEqual(has ? ['# ask Cy'] : []);
  });
  fc.assert(check, { seed: 1, numRuns: 40 });
});

test.each([
  'location: null',
  'location: ~ # unknown',
  'chair: ~',
  'meeting:\n  location: NULL',
  'guests: [null]',
])('the field %j gives no detail and no person', (field) => {
  const { logistics, people } = withFields(field).record;
  expect([logistics, people.length]).toEqual([[], 2]);
});

test.each([
  '2026-01-05 # moved from 2026-01-04',
  '2026-01-05 #was 2026-01-04',
  '"2026-01-05" # 2026-01-04 was full',
  '5 January 2026 (not 4 January)',
  '5 January 2026, postponed from 2 January 2026',
])('in the date %j, the remark is not the date', (date) => {
  const imported = withFields(`date: ${date}`);
  expect(summaryOf(imported).date).toBe('2026-01-05');
  expect(imported.report.findings.filter(({ kind }) => kind === 'date')).toEqual([]);
});

test.each([
  ['# Board\n\nMinutes of the meeting held on 16 December 2025 at 7.30pm', 19.5],
  ['# Minutes of the meeting held on 16 December 2025 in the Hall at 7 p.m.', 19],
  ['# Board\n\nA meeting was held at 19.30 on 16 December 2025.', 19.5],
  ['# Board\n\nDate: 16 December 2025\n\nTime: 7.30 - 9.00pm', 19.5],
  ['# Vorstand\n\nProtokoll der Sitzung vom 16. Dezember 2025 um 18 Uhr', 18],
  ['# Board\n\nThe board met on 16 December 2025 and closed at 9pm.', null],
  ['# Board\n\nThe board met on 16 December 2025. The hall opens at 9am.', null],
  ['# Board\n\nDate: 2025-12-16T18:44:28-05:00', null],
  ['# Release 10.15, 16 December 2025', null],
  ['# Workshop, 16 December 2025 (2h)', null],
])('%j starts at hour %s', (head, hour) => {
  expect(allItems(importText('a.md', head + BODY).record)[0]?.start).toBe(hour && hour * 60);
});

const TABLE = 'Topic;Presenter;Minutes\nBudget;\xa3ukasz Nowak;10\nRoof;Ann Lee;5';
const EVENT =
  'BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20260105T100000Z\nSUMMARY:\xa3ukasz\nEND:VEVENT\nEND:VCALENDAR';

test.each([
  ['a.csv', TABLE],
  ['a.ics', EVENT],
])('%s is read in the encoding that the user chose, unless it is valid Unicode', async (name, text) => {
  const read = async (bytes: Buffer, encoding?: string) => {
    const opened = await importDocument(name, bytes, { encoding });
    return [/.ukasz/.exec(JSON.stringify(opened.record))?.[0], opened.encoding];
  };
  expect(await read(Buffer.from(text, 'latin1'))).toEqual(['£ukasz', 'windows-1252']);
  expect(await read(Buffer.from(text, 'latin1'), 'windows-1250')).toEqual(['Łukasz', 'windows-1250']);
  expect(await read(Buffer.from(text), 'windows-1250')).toEqual(['£ukasz', undefined]);
});

test('UTF-16 has no choice of encodings', async () => {
  const opened = await importDocument(
    'a.txt',
    Buffer.from('\ufeff理事会の議題\n屋根の修理を来週行う', 'utf16le'),
  );
  expect(opened.encoding).toBeUndefined();
});

test('each encoding that the review offers can be read, and is then no guess', async () => {
  for (const encoding of Object.values(ENCODINGS).flat()) {
    const opened = await importDocument('a.csv', Buffer.from(TABLE, 'latin1'), { encoding });
    expect([opened.encoding, opened.report.findings.some(({ kind }) => kind === 'encoding')]).toEqual([
      encoding,
      false,
    ]);
  }
});

test('a workbook with a chart sheet is read, and its hidden column stays out', async () => {
  const parts = unzipSync(
    excelFile([
      [
        ['Action', 'Owner', 'Notes'],
        ['Book the room', 'Ann Lee', 'SECRET'],
      ],
    ]),
  );
  const insert = (path: string, before: string, xml: string): void => {
    parts[path] = strToU8(strFromU8(parts[path] ?? new Uint8Array()).replace(before, xml + before));
  };
  const type = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships/chartsheet';
  insert('xl/workbook.xml', '<sheet ', '<sheet name="Chart" sheetId="9" r:id="c"/>');
  insert(
    'xl/_rels/workbook.xml.rels',
    '<Relationship ',
    `<Relationship Id="c" Type="${type}" Target="/xl/chartsheets/sheet1.xml"/>`,
  );
  insert('xl/worksheets/sheet1.xml', '<sheetData>', '<cols><col min="3" max="3" hidden="1"/></cols>');
  parts['xl/chartsheets/sheet1.xml'] = strToU8('<chartsheet/>');
  const opened = await importDocument('a.xlsx', zipSync(parts));
  expect(summaryOf(opened).actions).toEqual(['open Ann Lee: Book the room | null']);
  expect(JSON.stringify(opened.record)).not.toContain('SECRET');
});
