// The result of an import or a paste is compared with its source, and what differs is a finding.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeImport } from '../../../electron/cli/describe-import.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import type { CalendarDate, TimeZone } from '../../../shared/domain/time.ts';
import { allConfidential } from '../../../shared/import/confidential-copy.ts';
import { importPages } from '../../../shared/import/import-page.ts';
import { readPastedAgenda } from '../../../shared/import/paste-agenda.ts';
import { type Finding, isQuestion } from '../../../shared/import/report/fidelity-report.ts';
import { findLostWords } from '../../../shared/import/report/lost-words.ts';
import { linesOfText } from '../../../shared/import/report/written-lines.ts';
import { textPart } from '../../../shared/import/tree/sections.ts';
import { actionLines, allItems, countingIds, importOptions, importText, namesOf } from './import-fixture.ts';

const HEAD = '# Choir agenda\n\nDate: 12 May 2026\n\n';
const MINUTES = '# Choir minutes\n\nDate: 3 March 2026\n\nPresent: Ida Voss, Per Dahl\n\n';
const TOPICS = '## Robes\n\nThey are worn.\n\n## Tour\n\nIt is booked.\n\n';
const options = () => importOptions('UTC' as TimeZone);
const read = (text: string, name = 'choir.md') => importText(name, text, options());
const asked = (findings: readonly Finding[]): string[] =>
  findings.filter(isQuestion).map(({ reason, text }) => `${reason.key.split('.').at(-1)}: ${text}`);
const questions = (text: string): string[] => asked(read(text).report.findings);
const plan = (text: string, name?: string): string[] => {
  const { record } = read(text, name);
  return allItems(record).map(({ title, duration, presenters }) =>
    [title, duration, ...namesOf(record, presenters)].filter(Boolean).join(' | '),
  );
};

test.each([
  ['## Agenda\n\n- Robes\n- Tour {max 20min} and bus', 'lengthInTitle: Tour {max 20min} and bus'],
  ['## Agenda\n\n- Robes\n- Tour, starting 19:30 sharp', 'timeInTitle: Tour, starting 19:30 sharp'],
  ['## Agenda\n\n- Robes (5m, Ida)\n- Tour (5m)', 'nameInTitle: Robes (Ida)'],
  ['## Robes\n\n*10 minutes*\n\n## Tour', 'lengthInText: 10 minutes'],
  ['## Robes\n\nLead: Ida Voss\n\n## Tour', 'nameInText: Lead: Ida Voss'],
  ['## Parking\n\nUse the yard.\n\n## Agenda\n\n- Robes\n- Tour', 'outsideAgenda: Parking'],
  ['## Agenda\n\n- Robes\n- Tour\n\n## Parking\n\nUse the yard.', 'outsideAgenda: Parking'],
  ['We meet at 7pm sharp.\n\n## Robes\n\n## Tour', 'otherStart: We meet at 7pm sharp.'],
  ['Monday, 12 May 2026\n\n## Robes\n\n## Tour', 'otherWeekday: Monday, 12 May 2026'],
  [
    'Attendees (3): Ida Voss, Per Dahl\n\n## Robes\n\n## Tour',
    'otherCount: Attendees (3): Ida Voss, Per Dahl',
  ],
])('the agenda %j has the finding %j', (body, finding) => {
  expect(questions(HEAD + body)).toEqual([finding]);
});

test.each([
  'Sight-reading in 5 minutes',
  'Approve the 14 April minutes',
  'A grant of £2m',
  'The 24 hour singalong',
  'Robes (Spring Fair)',
])('the title %j has no finding', (title) => {
  expect(questions(`${HEAD}## Agenda\n\n- Tour\n- ${title}`)).toEqual([]);
});

test.each(['Remember to lock up.', 'Continue to rehearse.', 'Ida spoke. Directly to me.'])(
  'the sentence %j is not suspected to be an action item',
  (text) => expect(questions(MINUTES + TOPICS + text)).toEqual([]),
);

test('a value that a reader drops is found, and the command line prints it', () => {
  const written = ['Choir agenda', 'Bring: two stands'].map((text, i) => ({ line: i + 1, text }));
  const page = { title: '', parts: [textPart('Choir agenda', 1), textPart('Bring:', 2)], written };
  const result = importPages([page], 'choir.pdf', options());
  expect(result.ok && describeImport(result.value.record, result.value.report)).toContain(
    'line 2: "Bring: two stands": Some words of this line are missing from the result.',
  );
});

test('a list entry that is kept without its number is found', () => {
  const entry = [{ line: 1, text: 'Hire a bus', label: '2.' }];
  const lost = (details: string) => asked(findLostWords(entry, entry, { details }, []));
  expect([lost('Hire a bus'), lost('2. Hire a bus')]).toEqual([['lostNumber: Hire a bus'], []]);
});

test('whichever word a result lacks, exactly its line is found', () => {
  const words = fc.uniqueArray(fc.stringMatching(/^[b-d]{5}$/), { minLength: 6, maxLength: 20 });
  fc.assert(
    fc.property(words, fc.nat(), (all, pick) => {
      const at = pick % all.length;
      const source = linesOfText(all.map((word, i) => (i % 3 ? ` ${word}` : `\n- **${word}**`)).join(''));
      expect(findLostWords(source, [], all.join(' '), [])).toEqual([]);
      expect(findLostWords(source, [], all.toSpliced(at, 1).join(' '), [])).toMatchObject([
        { line: 2 + Math.floor(at / 3) },
      ]);
    }),
    { seed: 1, numRuns: 50 },
  );
});

test('a paste reads timeboxes, and has a finding for a duration that stays in a title', () => {
  const paste = (text: string) => {
    const date = '2026-05-12' as CalendarDate;
    const given = { newId: countingIds(), people: [], meant: String, date, readLine: () => null };
    const result = readPastedAgenda(text, given);
    if (!result.ok) throw new Error(result.error);
    const items = result.value.days.flatMap(({ blocks }) => blocks.flatMap((block) => block.items));
    return [...items.map(({ duration }) => duration), ...asked(result.value.findings)];
  };
  expect(paste('Agenda\n- <= 5m: Robes\n- ≤ 20m: Tour')).toEqual(['5m', '20m']);
  expect(paste('- Robes 5m\n- Tour {20m} by bus')).toEqual(['5m', '', 'lengthInTitle: Tour {20m} by bus']);
});

test('a numbered list above the items keeps its numbers in the overview, unless the copy is confidential', () => {
  const { record } = read(`${MINUTES}Ways to travel:\n\n1. Train\n2. Bus\n\n${TOPICS}`);
  expect(record.overview?.content.map(({ type }) => type)).toEqual(['paragraph', 'orderedList']);
  const secret = allConfidential(record, countingIds('secret'));
  expect(secret.overview).toBeUndefined();
  expect(
    allItems(secret)
      .map(({ minutes }) => plainText(minutes))
      .join(),
  ).toContain('Train');
});

test('a table of local times above the agenda gives no items', () => {
  const times = '## Schedule\n\n| Time | Location |\n|-|-|\n| 09:00 | Oslo |\n| 16:00 | Perth |\n\n';
  const text = `${HEAD + times}## Agenda\n\n- <= 5m: Robes led by Ida\n- <= 20m: Tour`;
  expect([plan(text), questions(text)]).toEqual([['Robes | 5m | Ida', 'Tour | 20m'], []]);
});

test('a name at the end of a task is no assignee where the owner’s cell is empty', () => {
  const table =
    '| Item | Action by | Due |\n|-|-|-|\n| Solo - Per | | |\n| Ida to book | | |\n| Pay | Per | |';
  expect(actionLines(read(MINUTES + table).record)).toEqual([
    'open : Solo - Per | null',
    'open Ida Voss: book | null',
    'open Per Dahl: Pay | null',
  ]);
});

test('a paragraph that names an item by its number goes under that item', () => {
  const text = `${MINUTES}## Agenda\n\n1. Robes\n2. Tour\n\nItem 1: They are worn.\n\nSome are torn.\n\nItem 2: It is booked.`;
  expect(allItems(read(text).record).map(({ minutes }) => plainText(minutes))).toEqual([
    'Item 1: They are worn.\nSome are torn.',
    'Item 2: It is booked.',
  ]);
});

test('a form and its agenda in one table are read', () => {
  const html = [
    ['Meeting Name', 'Choir board'],
    ['Meeting Details', '<p>12 May 2026</p><p>Start time: 6pm</p>'],
    ['Meeting Invitees', '<p>Ida Voss</p><p>Per Dahl</p>'],
    ['Topic', 'Presented by', 'Time Allotted'],
    ['Robes', 'Ida Voss', '5m'],
  ].map((cells) => `<tr><td>${cells.join('<td>')}`);
  const text = `<table>${html.join('\n')}</table>`;
  const { meta, people, days } = read(text, 'a.html').record;
  expect([meta.title, people.length, days[0]?.date]).toEqual(['Choir board', 2, '2026-05-12']);
  expect(plan(text, 'a.html')).toEqual(['Robes | 5m | Ida Voss']);
});

test.each(['Tasks for next week', 'Aufgaben bis zur nächsten Sitzung', 'Tareas para la próxima semana'])(
  'the list under %j is one of action items',
  (heading) => {
    const { record } = read(`${MINUTES + TOPICS}## ${heading}\n\n- Book the bus (Per)`);
    expect(actionLines(record)).toEqual(['open Per Dahl: Book the bus (Per) | null']);
  },
);

test('minutes start when they say that the meeting was called to order', () => {
  const { record, report } = read(
    `${MINUTES}## Opening\n\nIda called the meeting to order at 7:05 pm.\n\n${TOPICS}`,
  );
  expect([allItems(record)[0]?.start, asked(report.findings)]).toEqual([19 * 60 + 5, []]);
});
