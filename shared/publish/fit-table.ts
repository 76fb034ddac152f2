// How the table of a text gets onto a page: with whole words wherever there is room for them, else in smaller type. CSS alone
// cannot say that, so the room is estimated from the longest words; where that errs, browsers print the whole page smaller.

import { plainText } from '../domain/registers/registers.ts';
import type { TableCell } from '../text/rich-text.ts';
import type { PrintCell } from './printable-text.ts';

/** A longer word, an address mostly, may break anywhere: no column is to be as wide as it. */
const LONGEST_WHOLE = 24;

/** Widths in em of the type it is set in. */
const SIZES = [
  { name: 'grid', room: 50, padding: 1.2 },
  { name: 'grid small', room: 62, padding: 0.8 },
  { name: 'grid tiny', room: 82, padding: 0.5 },
] as const;
const CHARACTER = 0.6;

/** Scripts without spaces break between any two characters. */
const BETWEEN_WORDS = /[\s\p{Ideographic}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]+/u;

export function longestWord({ content }: TableCell): number {
  return Math.max(
    ...plainText(content)
      .split(BETWEEN_WORDS)
      .map((word) => word.length),
  );
}

export function mayBreak({ longestWord }: PrintCell): boolean {
  return longestWord > LONGEST_WHOLE;
}

/** The classes of the table: its size, and `broken` where not even the smallest has room for whole words. */
export function fitTable(rows: readonly (readonly PrintCell[])[]): string {
  const columns: number[] = [];
  for (const row of rows) {
    for (const [index, { longestWord }] of row.entries())
      columns[index] = Math.max(columns[index] ?? 0, Math.min(longestWord, LONGEST_WHOLE));
  }
  const width = (padding: number): number =>
    columns.reduce((sum, characters) => sum + characters * CHARACTER + padding, 0);
  return SIZES.find(({ room, padding }) => width(padding) <= room)?.name ?? 'grid tiny broken';
}
