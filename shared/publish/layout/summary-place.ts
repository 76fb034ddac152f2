// Where the summary's tables stand: before the minutes as long as they fit one page, so that the minutes begin early.

import { estimateLines, paragraph, textOf, textOfSpans } from './blocks.ts';
import type { Context } from './context.ts';
import { TABLE_POINTS } from './fit-table.ts';
import type { Block, TableBlock } from './model.ts';
import { MARGIN, PAPER_SIZES } from './pages.ts';

export interface SummaryPlace {
  readonly before: readonly Block[];
  readonly after: readonly Block[];
  /** A line for the first page about each table that follows the minutes. */
  readonly pointers: readonly Block[];
}

/** In em, as the PDF sets a table. */
const CHARACTER = 0.47;
const LINE = 1.44;
const ROW_PADDING = 0.66;
const HEADING = 4;
/** After each column, in characters. */
const GAP = 3;

/** Each section is a heading with its table. The longest ones move first. */
export function placeSummary(sections: readonly (readonly Block[])[], { options, t }: Context): SummaryPlace {
  const [width = 0, height = 0] = PAPER_SIZES[options.paper].map(
    (side) => (side - 2 * MARGIN) / TABLE_POINTS,
  );
  let free = height;
  const moved = new Set<readonly Block[]>();
  const measured = sections.map((section) => ({ section, needs: heightOf(section, width) }));
  for (const { section, needs } of measured.sort((a, b) => a.needs - b.needs)) {
    free -= needs;
    if (free < 0) moved.add(section);
  }
  const after = sections.filter((section) => moved.has(section));
  const pointers = after.flatMap(([heading, table]) => {
    if (heading?.type !== 'heading' || !heading.anchor || table?.type !== 'table') return [];
    const text = t('listedAfter', textOfSpans(heading.spans), table.rows.length - 1);
    return paragraph({ text, to: heading.anchor, withPage: true });
  });
  return { before: sections.filter((section) => !moved.has(section)).flat(), after: after.flat(), pointers };
}

/** An estimate, in em. Only the PDF knows its fonts, and all formats have the same order. */
function heightOf(section: readonly Block[], width: number): number {
  const heights = section.flatMap((block) => {
    if (block.type !== 'table') return HEADING;
    const characters = columnWidths(block, width / CHARACTER);
    return block.rows.map(
      ({ cells }) =>
        ROW_PADDING + LINE * Math.max(...cells.map((cell, at) => estimateLines(cell, characters[at] ?? 1))),
    );
  });
  return heights.reduce((sum, each) => sum + each, 0);
}

/** In characters. As in the PDF, the widest column also gets what the others do not need. */
function columnWidths({ widths, rows }: TableBlock, characters: number): readonly number[] {
  const main = widths.indexOf(Math.max(...widths));
  const needed = widths.map((percent, at) => {
    const longest = rows.reduce((most, { cells }) => Math.max(most, textOf(cells[at] ?? []).length), 0);
    return at === main ? 0 : Math.min(longest + GAP, (characters * percent) / 100);
  });
  return needed.with(
    main,
    needed.reduce((rest, each) => rest - each, characters - GAP),
  );
}
