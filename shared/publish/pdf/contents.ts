// Arranges the entries of the PDF's contents in two columns.

import { TABLE_POINTS } from '../layout/fit-table.ts';
import type { ContentsBlock, Span } from '../layout/model.ts';
import { type Measure, spanWidth } from './line-breaks.ts';

export interface ContentsEntry {
  readonly level: number;
  readonly anchor: string;
  readonly spans: readonly Span[];
  /** The indent of wrapped lines in em: they start below the title, not below its number. */
  readonly hang: number;
  /** A day stays with its first item. */
  readonly sticky: boolean;
}

/** In em. */
export const CONTENTS = { gutter: 2.4, pageNumber: 2.2 } as const;
/** Two balanced columns never break, so they may take about half a page. */
const MOST_BALANCED_LINES = 28;
/** The space above a day, in lines. */
const DAY_SPACE = 0.4;

/**
 * `half` is the number of entries in the first of two balanced columns. It is `null` for long contents, which fill column
 * after column. `cancelled` has the anchors of the items to strike out, and `width` is in points.
 */
export function arrangeContents(
  block: ContentsBlock,
  cancelled: ReadonlySet<string>,
  width: number,
  measure: Measure,
): { readonly entries: readonly ContentsEntry[]; readonly half: number | null } {
  const entries = block.entries.map(({ level, anchor, text }, at): ContentsEntry => {
    const number = level > 1 ? text.slice(0, text.indexOf(' ') + 1) : '';
    return {
      level,
      anchor,
      spans: cancelled.has(anchor)
        ? [{ text: number }, { text: text.slice(number.length), strike: true }]
        : [{ text }],
      hang: number ? measure(number) : 1,
      sticky: (block.entries[at + 1]?.level ?? 0) > level,
    };
  });
  const column = (width / TABLE_POINTS - CONTENTS.gutter) / 2 - CONTENTS.pageNumber;
  let total = 0;
  const ends = entries.map(({ level, spans, hang }) => {
    const length = spans.reduce((sum, span) => sum + spanWidth({ ...span, bold: level === 1 }, measure), 0);
    const room = column - (level === 1 ? 0 : 1);
    // A line that wraps is not filled to its end.
    total += (length <= room ? 1 : Math.ceil(length / (room * 0.95 - hang))) + (level === 1 ? DAY_SPACE : 0);
    return total;
  });
  let [half, height] = [entries.length, total];
  for (const [at, end] of ends.entries()) {
    const taller = Math.max(end, total - end);
    if (!entries[at]?.sticky && taller <= height) [half, height] = [at + 1, taller];
  }
  return { entries, half: height > MOST_BALANCED_LINES ? null : half };
}
