// What a source labels as its agenda, people or outcomes is read as that, or has a finding. A right result has none.

import { expect, test } from 'vitest';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { isQuestion } from '../../../shared/import/report/fidelity-report.ts';
import { actionLines, allItems, importOptions, importText } from './import-fixture.ts';

const TITLE = '# Choir minutes\n\n';
const DATE = 'Date: 3 March 2026\n\n';
const HEAD = `${TITLE + DATE}Present: Ida Voss, Per Dahl\n\n`;
const PLAN = '# Choir agenda\n\nDate: 12 May 2026\n\n';
const TOPICS = '## Robes\n\nThey are worn.\n\n## Tour\n\nIt is booked.\n\n';
const FOUR = `${TOPICS}## Piano\n\nIt is tuned.\n\n## Hall\n\nIt is cold.\n\n`;
const LINKS = ['Chat', 'Shop', 'Blog'].map((name) => `- [${name}](https://example.org/${name})\n`).join('');

const read = (text: string) => importText('choir.md', text, importOptions('UTC' as TimeZone));
const titles = (text: string): string[] => allItems(read(text).record).map(({ title }) => title);
const names = (text: string): string[] => read(text).record.people.map(({ name }) => name);
const questions = (text: string): string[] =>
  read(text)
    .report.findings.filter(isQuestion)
    .map(({ reason, text }) => `${reason.key.split('.').at(-1)}: ${text}`);

test.each([
  [`${PLAN}1. Songs\n2. Tour\n3. Songs`, ['Songs', 'Tour', 'Songs']],
  [`${HEAD}## Recording\n\n[Listen](https://example.org/a)\n\n${TOPICS}`, ['Robes', 'Tour']],
  [`${TITLE}## Time and place\n\n3 March 2026, 19:00\n\n${TOPICS}`, ['Robes', 'Tour']],
  [`${PLAN}## Call instructions\n\nMute yourself.\n\n${TOPICS}`, ['Robes', 'Tour']],
  ['## Tentative agenda\n\n- Robes\n- Tour', ['Robes', 'Tour']],
  [
    '# Choir\n\nDo come on\n\n**12 May 2026, 19:00**\n\n**https://example.org/a**\n\nThe agenda is as follows:\n\n1. Robes\n2. Tour',
    ['Robes', 'Tour'],
  ],
])('%j has the items %j', (text, items) => {
  expect(titles(text)).toEqual(items);
});

test('“Discussions” beside other topics is kept as a section', () => {
  const { record } = read(`${HEAD}## Hall\n\nCold.\n\n## Discussions\n\n${TOPICS.replaceAll('## ', '### ')}`);
  expect(record.days[0]?.blocks.map(({ title }) => title)).toEqual(['', 'Discussions']);
});

test('the date is taken from a later heading that names the meeting', () => {
  const { record } = read('## Agenda\n\n- Robes\n- Tour\n\n## Choir call, 2026-05-12\n\nUse the usual link.');
  expect(record.days[0]).toMatchObject({ date: '2026-05-12' });
});

test.each([
  '## Next actions\n\n- Per: book the bus',
  '## Job list\n\n| Person | Item |\n|-|-|\n| Per | book the bus |',
])('%j gives an action item', (text) => {
  expect(actionLines(read(HEAD + TOPICS + text).record)).toEqual(['open Per Dahl: book the bus | null']);
});

test.each([
  ['Action item for Una: book the bus', 'open : Una: book the bus | null'],
  ['**Action items:** @Una will book the bus', 'open Una: book the bus | null'],
])('%j is an action item, though it names nobody who is listed', (text, action) => {
  expect(actionLines(read(HEAD + TOPICS + text).record)).toEqual([action]);
});

test.each([
  '## Present\n\n- Ida Voss\n- Per Dahl\n\n@ivoss chaired, and @pdahl wrote.',
  'Present (write your name and your voice here, if you do not mind that): Ida Voss, Per Dahl',
  'Present: Ida Voss, Per Dahl\n\nScribe:\n\nWiki: [ours](https://example.org)',
])('%j gives two people', (text) => {
  expect(names(`${TITLE + DATE + text}\n\n${TOPICS}`)).toEqual(['Ida Voss', 'Per Dahl']);
});

test.each([
  [`${HEAD + TOPICS}## Stay in touch\n\n${LINKS}`, 'notATopic: Stay in touch'],
  [`${PLAN}## Call etiquette\n\nMute yourself.\n\n${TOPICS}`, 'notATopic: Call etiquette'],
  [`${HEAD}## April 2026\n\nA post.\n\n${TOPICS}`, 'notATopic: April 2026'],
  [`${HEAD}## Agenda and talk\n\n- Songs\n- Bus\n\n${TOPICS}`, 'unreadAgenda: Agenda and talk'],
  [`${HEAD}## Agenda\n\n- Robes\n- Tour\n\n## Our sponsors\n\nA bakery.`, 'outsideAgenda: Our sponsors'],
  [
    `${HEAD}## Agenda\n\n- Robes\n- Tour\n  - by bus\n\n## Robes\n\nWorn.\n\n## Tour notes\n\nBooked.`,
    'outsideAgenda: Tour notes',
  ],
  [
    `${HEAD + TOPICS}Action: Per to pay\n\n- Action items\n- Somebody books the bus`,
    'unreadActions: Action items',
  ],
  [`${HEAD + TOPICS}## Homework\n\nLearn the second verse`, 'unreadActions: Homework'],
  [`${HEAD + TOPICS}Vote: on the blue robes`, 'unreadDecisions: Vote: on the blue robes'],
  [`${HEAD + TOPICS}- For: 7\n- Against: 1`, 'unreadDecision: For: 7'],
  [`${HEAD + TOPICS}It is far.\n\nIt is dear.\n\nPresented by: Ida`, 'nameInText: Presented by: Ida'],
  [`${PLAN}1900-2030 Main hall\n\n${TOPICS}`, 'otherStart: 1900-2030 Main hall'],
  [
    `${HEAD}## Hall\n\nAction: Per to fix the back door\n\n## Keys\n\nAction: Per to fix the back doors`,
    'repeatedAction: fix the back doors',
  ],
  [`${PLAN}We meet at noon.\n\n${TOPICS}`, 'otherStart: We meet at noon.'],
  [
    `${PLAN}## Agenda\n\n- Robes (Ida Voss, Musical Director) 5 min\n- Tour 5 min`,
    'oddName: Musical Director',
  ],
])('%j has the finding %j', (text, finding) => {
  expect(questions(text)).toEqual([finding]);
});

test('two titles that end in a name are asked about', () => {
  expect(questions(`${HEAD}## Robes (Una Berg)\n\nWorn.\n\n## Tour (@tlund)\n\nBooked.`)).toEqual([
    'nameInTitle: Robes (Una Berg)',
    'nameInTitle: Tour (@tlund)',
  ]);
});

test('a numbered minute after a motion is not taken for its vote', () => {
  const text = 'Ida moved to buy robes. Carried.\n\n4.2 Spring budget; approved, all members agreed.';
  const { findings } = read(HEAD + TOPICS + text).report;
  expect(findings.filter(({ reason }) => /Decision$|motion/.test(reason.key))).toMatchObject([
    { text: expect.stringContaining('approved'), reason: { key: 'import.finding.unreadDecision' } },
  ]);
  expect(questions(HEAD + TOPICS + text)).toEqual([]);
});

test.each([
  `${HEAD + FOUR}Choices:\n\n1. Heat it\n2. Leave it`,
  `${HEAD + TOPICS}Better to wait for spring.\n\nThe boiler will need a part.`,
  `${HEAD + TOPICS.replace(/## /g, () => '## 1. ').replace('1. Tour', '2. Tour')}## 3. Piano`,
  `${HEAD + FOUR}## Music stands`,
  `---\ntitle: Choir minutes, 3 March 2026\ndate: 2026-03-08\n---\n\nPresent: Ida Voss, Per Dahl\n\n${TOPICS}`,
  `${TITLE + DATE}The agenda is:\n\n1. Robes and hats\n2. Oslo\n3. Bergen\n4. Perth`,
  `${HEAD}Tellers: Ida, Per\n\n${TOPICS}`,
  `# Minutes\n\n${DATE}Present: Ida Voss, Per Dahl\n\n${TOPICS}`,
])('%j has no question', (text) => {
  expect(questions(text)).toEqual([]);
});

test.each([
  ['Ida will ask the school.', false],
  ['Ida will ask the school.\n\nAction: Per to book the bus', false],
  ['We agreed that the hall is too small.', false],
  ['The old name resolved to another page.', false],
  ['Ida will ask the school -> Ida', true],
  ['We voted for the blue robes.', true],
])('prose in %j is told, and whether it is asked is %j', (text, isAsked) => {
  const { findings } = read(HEAD + TOPICS + text).report;
  expect(
    findings.filter(({ reason }) => /unread(?:Action|Decision)$/.test(reason.key)).map(isQuestion),
  ).toEqual([isAsked]);
});

test('marking one line as an action item leaves the remark about another', () => {
  const corrections = [{ role: 'action', by: 'text', values: ['Ida will'] }] as const;
  const text = `${HEAD + TOPICS}Ida will ask the school.\n\nPer will book the bus.`;
  const { report } = importText('choir.md', text, { ...importOptions('UTC' as TimeZone), corrections });
  const told = report.findings.filter(({ reason }) => reason.key.endsWith('unreadAction'));
  expect(told.map(({ text }) => text)).toEqual(['Per will book the bus.']);
});
