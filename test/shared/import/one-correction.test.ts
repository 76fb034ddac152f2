// What stands in several lines and is one thing takes one correction.

import { expect, test } from 'vitest';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import type { Role } from '../../../shared/import/tree/corrected.ts';
import { actionLines, allItems, importOptions, importText } from './import-fixture.ts';

/** The record after the line with these words has been marked. */
function marked(text: string, words: string, role: Role) {
  const { lines } = importText('a.md', text, { ...importOptions(), corrections: [] });
  const values = [lines?.find((line) => line.text === words)?.id ?? ''];
  return importText('a.md', text, { ...importOptions(), corrections: [{ role, by: 'id', values }] }).record;
}

const HEAD = '# Club minutes\n\nDate: 5 May 2025\n\n';
const NOTES = `${HEAD}Present: Ann Lee\n\n## Roof\n\nAction: Ann to buy tiles\n\n## Action items\n\n`;

test.each([
  ['- Ann to buy tiles', 'Action: Ann to buy tiles'],
  ['- Ann to buy tiles', 'Ann to buy tiles'],
  ['| Action | Owner |\n|-|-|\n| Buy tiles | Ann |', 'Action: Ann to buy tiles'],
  ['| Action | Owner |\n|-|-|\n| Buy tiles | Ann |', 'Buy tiles'],
])('a task that is listed twice is corrected once: %j, %s', (list, words) => {
  for (const role of ['text', 'decision', 'action'] as const) {
    const record = marked(NOTES + list, words, role);
    expect(allItems(record).map(({ title }) => title)).toEqual(['Roof']);
    expect(actionLines(record)).toHaveLength(role === 'action' ? 1 : 0);
    expect(collectRegisters(record).decisions).toHaveLength(role === 'decision' ? 1 : 0);
  }
});

const ROLL = `${HEAD}| First name | Last name | Office | Present |\n|-|-|-|-|
| Ann | Lee (interim) | Chair | Yes |\n| Bo | Ek | Clerk | No |\n\n## Roof\n\nIt leaks.`;

test.each([
  ['Ann', 'absent', 'absent'],
  ['Lee (interim)', 'absent', 'absent'],
  ['Bo', 'attendees', 'attendee'],
  ['Ek', 'attendees', 'attendee'],
] as const)('a person in a roll call stays whole when %s is marked', (words, role, kind) => {
  const { people, logistics } = marked(ROLL, words, role);
  expect(people).toMatchObject([
    { name: 'Ann Lee', role: 'Chair', remark: 'interim', kind },
    { name: 'Bo Ek', role: 'Clerk', kind },
  ]);
  expect(logistics).toEqual([]);
});

test('the same words for somebody else are another task', () => {
  expect(actionLines(importText('a.md', `${NOTES}- Bo Ek to buy tiles`).record)).toEqual([
    'open Ann Lee: buy tiles | null',
    'open Bo Ek: buy tiles | null',
  ]);
});

test.each(['text', 'title', 'topic'] as const)(
  'a surname keeps its row when the first name becomes %s',
  (role) => {
    expect(marked(ROLL, 'Ann', role).people).toMatchObject([
      { name: 'Lee', role: 'Chair', remark: 'interim', kind: 'attendee' },
      { name: 'Bo Ek', kind: 'absent' },
    ]);
  },
);
