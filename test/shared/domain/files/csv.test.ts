import { expect, test } from 'vitest';
import { COMMAS, csvDialectOf, writeCells, writeCsv } from '../../../../shared/domain/files/csv.ts';

test('quotes what would break a table, and leaves numbers as they are', () => {
  expect(
    writeCsv([
      ['Loans, early', 'the "new" one', 'two\nlines'],
      [12, -4, null],
    ]),
  ).toBe('"Loans, early","the ""new"" one","two\nlines"\r\n12,-4,\r\n');
});

test.each(['=1+1', '+1', '-1', '@SUM(A1)', '\t=1', '  =1', '＝1', '\r=1'])(
  '"%s" does not become a formula',
  (typed) => {
    expect(writeCsv([[typed]]).replace(/^"/, '')).toMatch(/^'/);
    expect(writeCells([[typed]])).toMatch(/^'/);
  },
);

test('cells for the clipboard stand between tabs', () => {
  expect(
    writeCells([
      ['a\tb', 1],
      ['c', null],
    ]),
  ).toBe('a b\t1\nc\t');
});

test.each([
  ['de-DE', 'a, b;"c; d";1,5'],
  ['fr-FR', 'a, b;"c; d";1,5'],
  ['de-CH', 'a, b;"c; d";1.5'],
  ['es-MX', '"a, b",c; d,1.5'],
  ['en-GB', '"a, b",c; d,1.5'],
  ['C', '"a, b",c; d,1.5'],
])('a table for %s has the separator that its spreadsheets expect', (locale, row) => {
  expect(writeCsv([['a, b', 'c; d', 1.5]], csvDialectOf(locale))).toBe(`${row}\r\n`);
});

test.each([
  [COMMAS, /[;\t\n]/, ';'],
  [csvDialectOf('de'), /[,\t\n]/, ','],
])('a spreadsheet that expects the other separator finds no formula: %j', (dialect, other, sign) => {
  const typed = ['=1+1', ' =1', '"=1"', '+1', '-1', '@SUM(A1)'].flatMap((formula) =>
    [sign, '\t', '\n'].map((before) => ['x', `prüfen${before}${formula}`]),
  );
  const cells = writeCsv(typed, dialect).split(other);
  expect(cells.length).toBeGreaterThan(typed.length * 2);
  expect(cells.filter((cell) => /^["\s]*[=+@-]/.test(cell))).toEqual([]);
  expect(writeCsv([['Ann; @Ben, -5 %']], dialect)).not.toContain("'");
});
