// A cell means little alone. Whoever keeps one that was edited while its row, column or table was deleted gets those back too.

import { type Cell, containersOf } from '../../flatten.ts';
import type { CharId } from '../char-ids.ts';
import { charsOf, isDeleted, type Segment } from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';
import { restoreChars } from './deletions.ts';
import { setFields } from './fields.ts';

/** Deleting a line takes no more clocks than this. Nothing else says which deletions were one act. */
const CLOCKS_PER_LINE = 4;

const cellOf = ({ fields }: Segment): Cell | undefined =>
  containersOf(fields).find((one): one is Cell => Array.isArray(one));

/** `kept` is the cell's line while its deletion is still disputed. */
export function keepCells(index: TextIndex, kept: Segment): void {
  const [own, deletion] = [cellOf(kept), kept.writers.state];
  if (!own || !deletion || !isDeleted(kept)) return;
  const table = index
    .strands()
    .flatMap(({ segments }) => segments)
    .filter((one) => cellOf(one)?.[0] === own[0]);
  const [row = [], column = []] = [1, 2].map((part) =>
    table.filter((one) => cellOf(one)?.[part] === own[part]),
  );
  const isGone = (one: Segment): boolean => isDeleted(one) || !index.layout().lineOf.has(one.id);
  const lines = [table, row, column].find((part) => part.every(isGone)) ?? [];
  const isSameAct = (write?: CharId): boolean =>
    write?.client === deletion.client &&
    Math.abs(write.clock - deletion.clock) <= CLOCKS_PER_LINE * lines.length;
  // A line that is disputed itself has its own choice.
  for (const line of lines.filter((one) => one.isEmpty && isDeleted(one) && isSameAct(one.writers.state))) {
    const chars = charsOf(line.spans).filter(({ hiddenBy }) => hiddenBy.every(isSameAct));
    restoreChars(index, chars, isSameAct);
    setFields(index, line, { state: 'line' });
  }
}
