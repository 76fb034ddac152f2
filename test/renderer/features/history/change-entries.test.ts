import { expect, test } from 'vitest';
import { changeGroups, type Entry } from '../../../../renderer/features/history/change-entries.ts';
import type { AuthoredChanges, AuthoredLine } from '../../../../shared/doc/changes-between.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';

const line = (before: string | null, after: string | null): AuthoredLine => {
  const of = (words: string | null) => (words === null ? null : { words, id: null });
  return { before: of(before), after: of(after), by: [] } as AuthoredLine;
};
const same = (count: number, name: string) =>
  Array.from({ length: count }, (_, i) => line(`${name}${i}`, `${name}${i}`));
const words = (entry: Entry): string => {
  if ('step' in entry) return `${entry.step} ${entry.kind}: ${entry.before} > ${entry.after}`;
  return entry.kind === 'folded' ? `(${entry.lines.length})` : entry.text;
};

test('changes are counted through the page, each with a line around it, and long stretches between are folded', () => {
  const item: AuthoredChanges = {
    ...{ part: 'items', id: 'a', item: 'a' as ItemId, place: 'Budget', isIn: 'both', by: [] },
    changes: [{ kind: 'changed', before: 'Place: first', after: 'Place: after Roof', moved: true }],
    texts: [
      {
        field: 'prep',
        place: 'Budget, preparation',
        heading: 'Preparation',
        lines: [line(null, 'Bring numbers')],
      },
      {
        field: 'minutes',
        heading: '',
        place: 'Budget',
        lines: [...same(5, 'a'), line('old', 'new'), ...same(3, 'b'), line('gone', null), ...same(9, 'c')],
      },
    ],
  };
  const { groups, count } = changeGroups([item]);
  expect(count).toBe(4);
  expect(groups.map(({ place, entries }) => [place, ...entries.map(words)])).toEqual([
    [
      'Budget',
      '0 moved: Place: first > Place: after Roof',
      'Preparation',
      '1 added:  > Bring numbers',
      ...['(4)', 'a4', '2 changed: old > new', 'b0', 'b1', 'b2', '3 removed: gone > ', 'c0', '(8)'],
    ],
  ]);
});
