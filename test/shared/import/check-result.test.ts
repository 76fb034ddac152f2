// What the readers miss is found by its shape, whatever its phrasing. What they know is read without a question.

import { describe, expect, test } from 'vitest';
import type { TimeZone } from '../../../shared/domain/time.ts';
import type { Correction } from '../../../shared/import/corrections/corrections.ts';
import { isQuestion } from '../../../shared/import/report/fidelity-report.ts';
import { actionLines, allItems, importOptions, importText, namesOf } from './import-fixture.ts';

const TITLE = '# Allotment minutes\n\n';
const DATED = `${TITLE}Date: 3 March 2026\n\n`;
const HEAD = `${DATED}Present: Ida Voss, Per Dahl\n\n`;
const PLAN = '# Allotment agenda\n\nDate: 12 May 2026\n\n';
const TOPICS = '## Compost\n\nIt is ripe.\n\n## Fence\n\nIt leans.\n\n';
const NUMBERED = '## 1. Compost\n\nIt is ripe.\n\n## 2. Fence\n\nIt leans.\n\n';

const read = (text: string, corrections?: Correction[]) =>
  importText('plots.md', text, { ...importOptions('UTC' as TimeZone), corrections });
const questions = (text: string, corrections?: Correction[]): string[] =>
  read(text, corrections)
    .report.findings.filter(isQuestion)
    .map(({ reason, text }) => `${reason.key.split('.').at(-1)}: ${text}`);
const plan = (text: string, corrections?: Correction[]): string[] => {
  const { record } = read(text, corrections);
  return allItems(record).map(({ title, presenters }) => [title, ...namesOf(record, presenters)].join(' | '));
};

describe.each<[string, [text: string, finding: string][]]>([
  [
    'a start',
    [
      [`${HEAD}Kettle on from 18.30 h\n\n${TOPICS}`, 'otherStart: Kettle on from 18.30 h'],
      [`${HEAD}Shed, 1830 CET\n\n${TOPICS}`, 'otherStart: Shed, 1830 CET'],
      [`${HEAD + TOPICS}## Opening\n\nWe began at 7.15pm.`, 'otherStart: We began at 7.15pm.'],
    ],
  ],
  [
    'attendance',
    [
      [
        `${DATED + TOPICS}## Hose\n\nThose attending in the shed:\n\nIda Voss\n\nPer Dahl`,
        'unreadNames: Per Dahl',
      ],
      [`${HEAD + TOPICS}## Late regrets\n\nUna Berg`, 'unreadAbsent: Una Berg'],
      [`${DATED}- @ivoss\n- @pdahl\n- @uberg\n- @tlund\n\n${TOPICS}`, 'unreadNames: @tlund'],
      [
        `${HEAD + NUMBERED}## 3. Apologies\n\nUna Berg is at sea and wishes us well.`,
        'unreadAbsent: Una Berg is at sea and wishes us well.',
      ],
      [
        `${DATED + TOPICS}## Hose\n\nCommittee members\n\n- Ida Voss\n- Per Dahl\n\nGuests\n\n- Una Berg\n- Tor Lund`,
        'unreadNames: Per Dahl',
      ],
    ],
  ],
  [
    'a heading that is no topic',
    [
      [`${HEAD}## Scribes and roles\n\nWe take turns.\n\n${TOPICS}`, 'notATopic: Scribes and roles'],
      [`${HEAD + NUMBERED}## Our shop\n\nSeeds are sold.`, 'unnumberedTopic: Our shop'],
      [`${HEAD + TOPICS}## Ida Voss\n\nShe keeps the key.`, 'oddTopic: Ida Voss'],
      [`${HEAD}## Agenda\n\n- Compost\n- Fence\n\n${TOPICS}## Our shop\n\nSeeds.`, 'outsideAgenda: Our shop'],
    ],
  ],
  [
    'a topic that stayed text',
    [
      [
        `${HEAD + TOPICS}## Shed\n\n- Hose #4\n  - It drips.\n- Gate #5\n  - It sticks.`,
        'unreadTopic: Gate #5',
      ],
      [`${HEAD + TOPICS}## Further topics\n\n- Hose\n- Gate`, 'unreadTopic: Gate'],
      [`${PLAN}## Agenda\n\n1. Compost\n2. Small items\n   - Hose\n   - Gate`, 'unreadTopic: Hose'],
      [`## Hose\n\n${TOPICS}`, 'unreadTopic: Hose'],
    ],
  ],
  [
    'the end of a wrapped title',
    [
      [
        `${PLAN}## Compost\n\n## Whether the fence along the northern path needs new\nposts this year`,
        'cutShort: Whether the fence along the northern path needs new',
      ],
    ],
  ],
  [
    'a presenter',
    [
      [`${PLAN}## Agenda\n\n- Compost - Una\n- Fence - Tor`, 'nameInTitle: Fence - Tor'],
      [`${HEAD + TOPICS}## **Per Dahl** New hose`, 'nameInTitle: Per Dahl New hose'],
      [`${PLAN}## Agenda\n\n- Compost (una)\n- Fence (tor)`, 'nameInTitle: Fence (tor)'],
      [`${PLAN}## Agenda\n\n- Compost, Una Berg\n- Fence, Tor Lund`, 'nameInTitle: Compost, Una Berg'],
      [`${PLAN}## Agenda\n\n- Compost\n- Fence / @tlund`, 'nameInTitle: Fence / @tlund'],
      [`${HEAD + TOPICS}## Hose\n\nChampion: Per\n\n## Gate\n\nChampion: Ida`, 'nameInText: Champion: Per'],
      [`${HEAD}## Hose\n\n- (Per) It drips.\n\n## Gate\n\n- (Ida) It sticks.`, 'nameInText: (Per) It drips.'],
      [`${HEAD}## Hose\n\nIt drips.\n\nPD\n\n## Gate\n\nIt sticks.\n\nIV`, 'nameInText: PD'],
      [`${PLAN}## Agenda\n\n- Compost [UB]\n- Fence [TL]`, 'nameInTitle: Fence [TL]'],
      [`${HEAD + TOPICS}## Hose [PD]`, 'nameInTitle: Hose [PD]'],
      [
        `${DATED}## Compost (Vice-Chair Una)\n\nRipe.\n\n## Fence (Co-Chair Tor)\n\nIt leans.`,
        'nameInTitle: Fence (Co-Chair Tor)',
      ],
      [
        `${HEAD + TOPICS}## Hose - Una Berg\n\n## Gate - Tor Lund (away)`,
        'nameInTitle: Gate - Tor Lund (away)',
      ],
    ],
  ],
  [
    'an outcome',
    [
      [`${HEAD + TOPICS}Next step: buy six posts`, 'unreadActions: Next step: buy six posts'],
      [
        `${HEAD + TOPICS}Two posts rot, hence TODO buy more`,
        'unreadAction: Two posts rot, hence TODO buy more',
      ],
      [`${HEAD + TOPICS}Buy six posts -> Per`, 'unreadAction: Buy six posts -> Per'],
      [`${HEAD + TOPICS}Consensus -> oak posts`, 'unreadDecisions: Consensus -> oak posts'],
      [`${HEAD + TOPICS}\tMotion: buy oak posts`, 'unreadDecisions: Motion: buy oak posts'],
    ],
  ],
])('%s that the readers miss has a finding', (_, cases) => {
  test.each(cases)('%j has %j', (text, finding) => expect(questions(text)).toContain(finding));
});

test.each([
  `${HEAD + TOPICS}## Next meeting\n\nTime: 19:00`,
  `${HEAD + TOPICS}The water is off at 18:00 on 9 March.`,
  `${HEAD + NUMBERED}## Any other business\n\nNothing came up.`,
  `${PLAN}## Agenda\n\n- Compost (draft)\n- Fence (slides)`,
  `${PLAN}## Agenda\n\n1. Attendance\n2. Minutes\n3. Fence`,
  `${HEAD + TOPICS}## Fair\n\nLocation: Oakby Green`,
  `${HEAD + TOPICS}The rent was first decided long ago.`,
  `${HEAD}Duration: 1h30\n\n${TOPICS}`,
  `${HEAD + NUMBERED}## 3. Apologies\n\nThere were none.`,
  `${HEAD + TOPICS}Roll call vote: see the clerk’s sheet`,
  `${HEAD + TOPICS}## Candidates so far (Ida, Per, Una, Tor) and others`,
  `${DATED}## Present\n\n- Ida Voss\n- Ana Sofia Reis Matos\n\n${TOPICS}`,
  `${DATED}Present: Ida Voss, Per Dahl, Una Berg, weeder, Tor\n\n${TOPICS}`,
  `${HEAD + TOPICS}## Whether the shed should be painted before the autumn rain sets in.\n\nNot yet.`,
])('%j has no question', (text) => {
  expect(questions(text)).toEqual([]);
});

test.each([
  [`${HEAD}Beginn der Versammlung: 18:10 Uhr\n\n${TOPICS}`, 18 * 60 + 10],
  [`${TITLE}Tuesday, March 3rd: 16:00 in the shed\n\nDate: 2026-03-03\n\n${TOPICS}`, 16 * 60],
  [`${TITLE}- Date: 2026-03-03T14:00:00Z\n\n${TOPICS}`, 14 * 60],
  [`${DATED}## Welcome\n\n- Time: 13:00-14:00\n\n${TOPICS}`, 13 * 60],
  [`${DATED}3 March, 17:00 in Oslo\n\n3 March, 16:00 in Leeds\n\n${TOPICS}`, null],
])('%j starts at minute %j', (text, start) => {
  expect(allItems(read(text).record)[0]?.start).toBe(start);
});

test('a name below only one title is told, unless its label says that it leads the item', () => {
  const { findings } = read(`${HEAD + TOPICS}## Hose\n\nChampion: Per\n\nIt drips.`).report;
  expect(findings.filter(({ kind }) => kind === 'presenter').map(isQuestion)).toEqual([false]);
});

test('a date from the file’s name is told, and not asked about', () => {
  const { findings } = importText('2026-03-03.md', TITLE + TOPICS).report;
  expect(findings.filter(({ kind }) => kind === 'date').map(isQuestion)).toEqual([false]);
});

test('a date is taken from its label under a later heading, but not under “Next meeting”', () => {
  const text = (heading: string): string =>
    `${TITLE + TOPICS.repeat(4)}## ${heading}\n\nSee the board.\n\n- Date: 3 March 2026`;
  expect(read(text('For the record')).record.days[0]?.date).toBe('2026-03-03');
  expect(read(text('Our next date')).record.days[0]?.undated).toBe(true);
});

test('ticked names under “Attended by” are the attendees, and no action items', () => {
  const { record } = read(`${DATED}## Attended by\n\n- [x] Ida Voss\n- [ ] Per Dahl\n\n${TOPICS}`);
  expect(record.people.map(({ kind }) => kind)).toEqual(['attendee', 'absent']);
  expect(actionLines(record)).toEqual([]);
});

test.each([
  [`${HEAD}## Compost (ida)\n\nRipe.\n\n## Fence`, ['Compost | Ida Voss', 'Fence']],
  [`${PLAN}## Agenda\n\n- Compost [Una]\n- Fence [Tor]`, ['Compost | Una', 'Fence | Tor']],
  [`${PLAN}## Agenda\n\n- Compost [Draft]\n- Fence [Tor]`, ['Compost [Draft]', 'Fence [Tor]']],
  [`${PLAN}## Compost\n\nPresenter: Ida Voss\n\n## Fence`, ['Compost | Ida Voss', 'Fence']],
  ['# 1. Compost\n\nRipe.\n\n# 2. Fence\n\nIt leans.', ['Compost', 'Fence']],
  [`${HEAD + TOPICS}## Dial-in details\n\nUse the usual number.`, ['Compost', 'Fence']],
  [`${HEAD + TOPICS}## Minutes\n\n[Read them](https://example.org/a)`, ['Compost', 'Fence']],
  [`${HEAD}## Agenda\n\n- Plot rents\n- Fence\n\n## Plot rent\n\nIt stays.`, ['Plot rents', 'Fence']],
  [
    '# 12 May 2026\n\n## Logistics\n\n- Bring a chair\n\n## Agenda\n\n- Compost\n- Fence',
    ['Compost', 'Fence'],
  ],
])('%j has the items %j', (text, items) => {
  expect(plan(text)).toEqual(items);
});

test('a chair’s address and the address of a chat are kept', () => {
  const chairs = 'Chairs: Ida Voss <ida@example.org>, [Per Dahl](mailto:per@example.org)';
  const { record } = read(`${DATED + chairs}\n\nUse [our chat](xmpp:plots@example.org).\n\n${TOPICS}`);
  expect(record.people.map(({ email }) => email)).toEqual(['ida@example.org', 'per@example.org']);
  expect(JSON.stringify(record.logistics)).toContain('xmpp:plots@example.org');
});

test('accepting the suggested start and presenter sets them, and answers their findings', () => {
  const text = `${PLAN}Doors open, 18:30\n\n## Agenda\n\n- Compost\n- Fence / @tlund`;
  const corrections = read(text)
    .report.findings.filter(isQuestion)
    .map((accepted): Correction => ({ role: 'text', by: 'typed', values: [], accepted }));
  expect(allItems(read(text, corrections).record)[0]?.start).toBe(18 * 60 + 30);
  expect(plan(text, corrections)).toEqual(['Compost', 'Fence / @tlund | tlund']);
  expect(questions(text, corrections)).toEqual([]);
});

test('marking a doubted heading as text answers its finding', () => {
  const text = `${HEAD + NUMBERED}## Our shop\n\nSeeds are sold.`;
  const corrections: Correction[] = [{ role: 'text', by: 'text', values: ['Our shop'] }];
  expect([plan(text, corrections), questions(text, corrections)]).toEqual([['Compost', 'Fence'], []]);
});
