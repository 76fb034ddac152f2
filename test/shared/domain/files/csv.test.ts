import { expect, test } from 'vitest';
import { writeCells, writeCsv } from '../../../../shared/domain/files/csv.ts';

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
