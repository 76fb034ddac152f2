// Splits a document into the PDF's runs of pages. Unlike in Word, a day starts no page: it runs on under its heading.

import { textOfSpans } from '../layout/blocks.ts';
import type { Block, HeadingBlock, Printable } from '../layout/model.ts';
import { type PageRun, paginate } from '../layout/pages.ts';
import { fitColumns } from './fit-columns.ts';
import type { Measure } from './line-breaks.ts';

export interface PartHeading extends HeadingBlock {
  /** The name of the day that begins here, for the running head. It is empty where the days end. */
  readonly day?: string;
}

export function pageRuns(doc: Printable, measure: Measure): readonly PageRun[] {
  let isInDay = false;
  const blocks = doc.blocks.map((block): Block | PartHeading => {
    if (block.type !== 'heading' || block.level !== 2) return block;
    const { runningHead, ...heading } = block;
    // An agenda has no running heads of its own. Its days' headings read "Day 2, Friday 6 March: Budget".
    const [name = ''] = block.anchor?.startsWith('day-') ? textOfSpans(block.spans).split(': ', 1) : [];
    const day = runningHead || name;
    const isBoundary = isInDay || day !== '';
    isInDay = day !== '';
    return isBoundary ? { ...heading, day } : heading;
  });
  return withFormAbove(paginate({ ...doc, blocks })).map((run) => ({
    ...run,
    blocks: fitColumns(run.blocks, run.width, measure),
  }));
}

/** Signatures that follow a turned page stay on it, because they would stand alone on an upright one. */
function withFormAbove(runs: readonly PageRun[]): readonly PageRun[] {
  const at = runs.findIndex(({ blocks: [, second] }) => second?.type === 'table' && second.style === 'form');
  const [above, own] = [runs[at - 1], runs[at]];
  if (!above || !own) return runs;
  const rest = own.blocks.length > 2 ? [{ ...own, blocks: own.blocks.slice(2) }] : [];
  return runs.toSpliced(
    at - 1,
    2,
    { ...above, blocks: [...above.blocks, ...own.blocks.slice(0, 2)] },
    ...rest,
  );
}
