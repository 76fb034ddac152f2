// A heading is no agenda item where its words, its place and its content agree on that. A finding says something true.

import { expect, test } from 'vitest';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { isQuestion } from '../../../shared/import/report/fidelity-report.ts';
import { actionLines, allItems, importOptions, importText } from './import-fixture.ts';

const DATED = '# Rowing club minutes\n\nDate: 3 March 2026\n\n';
const PRESENT = 'Present: Ida Voss, Per Dahl\n\n';
const PLAN = '# Rowing club agenda\n\nDate: 12 May 2026\n\n';
const AGENDA = '## Agenda\n\n- Oars\n- Jetty\n\n';
const TOPICS = '## Oars\n\nTwo are split.\n\n## Jetty\n\nIt is slippery.\n\n';
const NAMES = '- Ida Voss\n- Per Dahl\n\n';

const read = (text: string, name = 'rowing.md') => importText(name, text, importOptions('UTC' as TimeZone));
const titles = (text: string): string[] => allItems(read(text).record).map(({ title }) => title);
const questions = (text: string, name?: string): string[] =>
  read(text, name)
    .report.findings.filter(isQuestion)
    .map(({ reason }) => reason.key.replace('import.finding.', ''));

test.each([
  ['attendance', `${DATED}## Crew attendance\n\n${NAMES + TOPICS}`],
  ['a roster', `${DATED}## Committee members\n\n${NAMES + TOPICS}`],
  ['a headcount', `${DATED + PRESENT}## Juniors present\n\nAbout 12 came along.\n\n${TOPICS}`],
  ['a form', `${DATED + PRESENT}## Roles\n\n- Chair: Ida\n- Timer: Per\n\n${TOPICS}`],
  ['a detail above the agenda', `${PLAN}## Registration\n\nTell the cox that you come.\n\n${AGENDA}`],
  ['links above the agenda', `${PLAN}## Tides\n\n[This week](https://example.org/tides)\n\n${AGENDA}`],
  [
    'the title again',
    `---\ntitle: Club meeting 2026\n---\n\n## Club meeting 2026 minutes\n\n### Present\n\n${NAMES + TOPICS}`,
  ],
  [
    'a wrapper',
    `${DATED + PRESENT}## Notes\n\n- Oars\n  - Two are split, and one of the spare ones is warped.\n- Jetty\n  - It is slippery after rain, and needs a mat.`,
  ],
  [
    'a list of the numbered headings',
    `${DATED}## TOPs\n\n1. Oars\n2. Jetty\n\n## 1 Oars\n\nSplit.\n\n## 2 Jetty\n\nWet.`,
  ],
])('%s is no item', (_, text) => {
  expect(titles(text)).toEqual(['Oars', 'Jetty']);
});

test.each([
  ['Registration', `${DATED + PRESENT}## Registration\n\nThe fee goes up.\n\n${TOPICS}`],
  ['Guest speakers', `${DATED + PRESENT}## Guest speakers\n\n- Una Berg\n- Tor Lund\n\n${TOPICS}`],
  ['Committee members', `${DATED + PRESENT + TOPICS}## Committee members\n\n- Una Berg\n- Tor Lund`],
  [
    'Minutes of 3 February 2026',
    `${DATED + PRESENT}## Minutes of 3 February 2026\n\nThey were read.\n\n${TOPICS}`,
  ],
  [
    'Notes',
    `${DATED + PRESENT}## Notes\n\n- We rowed first.\n  - It rained.\n- Then we had tea.\n  - It was hot.`,
  ],
])('%j stays an item', (title, text) => {
  expect(titles(text)).toContain(title);
});

test('the boxes of a roll call say who came, one person each', () => {
  const roll = '## Crew attendance\n\n- [x] Ida Voss, Oakby Boats, Inc.\n- [ ] Per Dahl\n- [x] Una Berg\n\n';
  const { record } = read(DATED + roll + TOPICS);
  expect(record.people.map(({ name, kind }) => `${name} ${kind}`).sort()).toEqual([
    'Ida Voss attendee',
    'Per Dahl absent',
    'Una Berg attendee',
  ]);
  expect(actionLines(record)).toEqual([]);
});

test('a roster does not say who came', () => {
  const { record } = read(`${DATED}## Committee members\n\n${NAMES + TOPICS}`);
  expect(record.people.map(({ invited }) => invited)).toEqual([true, true]);
});

test.each([
  [`${PLAN}The meeting will take place at 18:30 in the boathouse.\n\n${AGENDA}`, 18 * 60 + 30],
  [
    `# Rowing club agenda\n\n## 12 May 2026\n\n18:30 - 20:00 in the boathouse\n\n### Oars\n\n### Jetty`,
    18 * 60 + 30,
  ],
  [
    `# Convocation\n\nVenez le 12 mai 2026 à 19h au hangar, avec vos rames et un bon gilet.\n\n${AGENDA}`,
    19 * 60,
  ],
  [`${PLAN}The next meeting will be held at 18:30.\n\n${AGENDA}`, null],
])('%j starts at minute %j', (text, start) => {
  expect(allItems(read(text).record)[0]?.start).toBe(start);
});

test.each([
  ['lengthInTitle', `${PLAN}## Oars (10)\n\n## Jetty (5)`],
  ['nameInTitle', `${DATED + PRESENT + TOPICS}## @uberg on the regatta\n\nIt is in June.`],
  ['unreadTopic', `${PLAN}## Oars\n\nTwo are split.\n\n>= 20 min: Regatta\n\n## Jetty`],
])('%s is asked for %j', (key, text) => {
  expect(questions(text)).toContain(key);
});

test.each([
  ['a trail of pages', `${DATED + PRESENT + TOPICS}Club home -> Boats -> Meetings`],
  ['the day of an edit', `${DATED}Updated: 9 March 2026\n\n${PRESENT + TOPICS}`],
  [
    'first names on their own lines',
    `${DATED}## Present\n\n${NAMES.trim()}\n- Tor Lund\n- Una\n- Kai\n\n${TOPICS}`,
  ],
])('%s is no problem', (_, text) => {
  expect(questions(text)).toEqual([]);
});

test.each([
  ['Rowing club.md', []],
  ['Document1.md', ['noTitle']],
])('without a title, the file %j has the questions %j', (name, keys) => {
  expect(questions(`Date: 3 March 2026\n\n${PRESENT + TOPICS}`, name)).toEqual(keys);
});
