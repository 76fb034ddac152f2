// What a meeting left open, as the next one is asked to take it.

import type { RegisteredRemark } from '../../../../shared/domain/registers/registers.ts';
import { LINE_KINDS, REMARK_KINDS } from '../../../../shared/text/line-kinds.ts';

export function actionsWords(count: number): string {
  return count === 1 ? 'The open action item, for review' : `The ${count} open action items, for review`;
}

/** '' for nothing. */
export function topicsWords(unreached: number, remarks: readonly RegisteredRemark[]): string {
  const count = (kind: string) => remarks.filter(({ remark }) => remark.attrs.kind === kind).length;
  const parts = [
    countWords(unreached, 'topic not reached', 'topics not reached'),
    // Reversed, so that parked topics follow the topics not reached.
    ...REMARK_KINDS.toReversed().map((kind) => {
      const open = LINE_KINDS[kind].followUp?.open;
      return open ? countWords(count(kind), open[0], open[1]) : '';
    }),
  ].filter((part) => part !== '');
  return parts.length === 0 ? '' : `${parts.join(', ')}, as proposals`;
}

function countWords(count: number, one: string, many: string): string {
  return count === 0 ? '' : `${count} ${count === 1 ? one : many}`;
}
