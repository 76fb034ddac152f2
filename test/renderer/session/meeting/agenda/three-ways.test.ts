// A line gives the same item when it is typed, pasted or imported.

import { describe, expect, test } from 'vitest';
import { readPaste } from '../../../../../renderer/features/plan/paste/read-paste.ts';
import {
  newPresenters,
  parseQuickEntry,
} from '../../../../../renderer/session/meeting/agenda/quick-entry.ts';
import type { AgendaItem, Person } from '../../../../../shared/domain/meeting.ts';
import { parseEstimate } from '../../../../../shared/domain/plan/estimate.ts';
import { agendaItems } from '../../../../../shared/domain/plan/find-item.ts';
import type { CalendarDate, Instant } from '../../../../../shared/domain/time.ts';
import { importFile } from '../../../../../shared/import/import-file.ts';
import { picker } from '../../../editor/at-random/hands.ts';
import { person } from '../../../features/plan/builders.ts';

const PEOPLE = [person('Wanda Ferro'), person('Ben Osei')];

/** Such as "break|10:30|15|Coffee|Ben Osei", without the fields that are empty. */
function brief(
  item: Pick<AgendaItem, 'kind' | 'start' | 'duration' | 'title' | 'presenters'>,
  people: readonly Person[],
): string {
  const { kind, start, duration, title, presenters } = item;
  return [
    kind !== 'topic' && kind,
    start !== null && `${Math.floor(start / 60)}:${String(start % 60).padStart(2, '0')}`,
    Number(parseEstimate(duration)?.low) / 60_000,
    title,
    presenters.map((id) => people.find((one) => one.id === id)?.name).join('+'),
  ]
    .filter(Boolean)
    .join('|');
}

let count = 0;
const newId = () => `id${++count}`;
const typed = (line: string): string => brief(parseQuickEntry(line, PEOPLE), PEOPLE);

function pasted(text: string): string[] {
  const read = readPaste(text, {
    newId,
    people: PEOPLE,
    aliases: new Map(),
    date: '2026-05-06' as CalendarDate,
  });
  return read.ok ? agendaItems(read.value.days).map((item) => brief(item, PEOPLE)) : [];
}

const LAYOUTS = {
  headings: (lines: readonly string[]) => lines.map((line) => `### ${line}\n\nWe talked it over.\n`),
  table: (lines: readonly string[]) => [
    '| Topic | Notes |',
    '|---|---|',
    ...lines.map((line) => `| ${line} | |`),
  ],
  bullets: (lines: readonly string[]) => lines.map((line) => `- ${line.replace(/^(\d+)([.)] )/, '$1\\$2')}`),
};

async function imported(lines: readonly string[], layout: keyof typeof LAYOUTS): Promise<string[]> {
  const head = '# Club\n\nDate: 2026-05-06\n\nPresent: Wanda Ferro, Ben Osei\n\n## Agenda\n';
  const file = new TextEncoder().encode([head, ...LAYOUTS[layout](lines)].join('\n'));
  const read = await importFile('club.md', file, { newId, now: 0 as Instant, timeZone: null });
  if (!read.ok) throw new Error(read.error.message);
  const { days, people } = read.value.record;
  return agendaItems(days).map((item) => brief(item, people));
}

/** A title follows, since two times in a row would give the first item a duration. */
async function expectAlone(line: string, item: string): Promise<void> {
  const lines = ['Welcome back', line];
  const ways = {
    typed: typed(line),
    pasted: pasted(lines.map((each) => `- ${each}`).join('\n')).at(-1),
    headings: (await imported(lines, 'headings')).at(-1),
    bullets: (await imported(lines, 'bullets')).at(-1),
  };
  expect(ways, line).toEqual({ typed: item, pasted: item, headings: item, bullets: item });
}

test.each([
  ['Top 10 Risks', 'Top 10 Risks'],
  ['Point 3 of the contract', 'Point 3 of the contract'],
  ['Roadmap (1/2)', 'Roadmap (1/2)'],
  ['Protocol (2.0)', 'Protocol (2.0)'],
  ['A. Smith report', 'A. Smith report'],
  ['Approval of the Dec 12 minutes', 'Approval of the Dec 12 minutes'],
  ['2 minutes of silence', '2 minutes of silence'],
  ['TOP 1 Haushalt', 'Haushalt'],
  ['Item 4: Roof', 'Roof'],
  ['9.30 Roof', '9:30|Roof'],
  ['9.00-9.30 Roof', '9:00|30|Roof'],
  ['7.30pm Roof', '19:30|Roof'],
  ['9.30am Roof', '9:30|Roof'],
  ['10:00 - 15 min - Roof', '10:00|15|Roof'],
  ['Roof 10m', '10|Roof'],
  ['Roof (Ben Osei, 30 min)', '30|Roof|Ben Osei'],
  ['Roof (north side, 30 min)', '30|Roof (north side)'],
  ['Roof (10m Ben Osei)', '10|Roof|Ben Osei'],
  ['3.21 went out', '3.21 went out'],
  ['::Output types', '::Output types'],
  ['Roof (30+ min)', '30|Roof'],
  ['(408) 555 lines', '(408) 555 lines'],
  ['3. März Abgabe', '3. März Abgabe'],
  ['TOP 8: 15.03. Sommerfest', '15.03. Sommerfest'],
  ['TOP 9: 12.50 Euro Beitrag', '12.50 Euro Beitrag'],
  ['3M contract renewal', '3M contract renewal'],
  ['24 hour relay', '24 hour relay'],
  ['100m sprint results', '100m sprint results'],
  ['400m relay 10m', '10|400m relay'],
  ['120m workshop', '120|workshop'],
  ['Comments (3 minutes per speaker)', 'Comments (3 minutes per speaker)'],
  ['18:30 Uhr Begrüßung', '18:30|Begrüßung'],
  ['20 Uhr Ende', 'close|20:00|Ende'],
  ['9h Accueil', '9:00|Accueil'],
  ['2h Atelier', '120|Atelier'],
  ['1º Saludo', 'Saludo'],
  ['24h support rota 10m', '10|24h support rota'],
  ['30 minute parking rule 5m', '5|30 minute parking rule'],
  ['2 Hour Parking 10 min', '10|2 Hour Parking'],
  ['10 minute update', '10|update'],
  ['Bio break', 'break|Bio break'],
  ['Mittagessen', 'break|Mittagessen'],
  ['Break 15', 'break|15|Break'],
  ['☕ Coffee', 'break|☕ Coffee'],
  ['Clôture', 'close|Clôture'],
  ['Meeting adjourned', 'close|Meeting adjourned'],
])('“%s” is the same item at every entrance', expectAlone);

describe.each([
  ['9.30 Welcome; 10.00 Budget', '9:30|30|Welcome; Budget'],
  ['2.9 Staff; 2.10 Budget; 2.11 Audit', 'Staff; Budget; Audit'],
  ['8.14 Staff; 8.15 Budget', 'Staff; Budget'],
  ['10.09 Staff; 10.10 Budget', 'Staff; Budget'],
  ['Top 1 Roof; Top 2 Budget; Top 3 Audit', 'Roof; Budget; Audit'],
  ['Top 10 Risks; Top 5 Wins', 'Top 10 Risks; Top 5 Wins'],
  ['A. Roof; B. Budget', 'Roof; Budget'],
  ['I. Roof; II. Budget', 'Roof; Budget'],
  ['Roof; A. Smith report; Budget', 'Roof; A. Smith report; Budget'],
  ['J. Smith report; K. Lee report', 'J. Smith report; K. Lee report'],
])('the list “%s”', (list, items) => {
  const lines = list.split('; ');
  test('is pasted by what its lines have in common', () => {
    expect(pasted(lines.join('\n')).join('; ')).toBe(items);
  });
  test.each(['headings', 'table', 'bullets'] as const)('is imported alike from %s', async (layout) => {
    expect((await imported(lines, layout)).join('; ')).toBe(items);
  });
});

test('a typed line has no siblings, and yet a Roman number is one and a date is none', () => {
  expect(['I. 7:00 p.m. Call to order', 'V. Other business', '15.03. Sommerfest'].map(typed)).toEqual([
    '19:00|Call to order',
    'Other business',
    '15.03. Sommerfest',
  ]);
});

test('a new presenter is read alike typed and pasted, until the meeting lists somebody who presents nothing', () => {
  const context = { newId, people: [], aliases: new Map(), date: '2026-05-06' as CalendarDate };
  const first = readPaste('Welcome (Sam Roth) 5 min', context);
  if (!first.ok) throw new Error(first.error);
  const { days, people: presenters } = first.value;
  const line = 'Budget (Dana Lee) 20 min';
  const newIn = (people: readonly Person[]) => {
    const pasted = readPaste(line, { ...context, people, days });
    return [
      parseQuickEntry(line, people, newPresenters({ people, days })).newPeople,
      pasted.ok && pasted.value.people.map(({ name }) => name),
    ];
  };
  expect(newIn([])).toEqual([['Dana Lee'], ['Dana Lee']]);
  expect(newIn(presenters)).toEqual([['Dana Lee'], ['Dana Lee']]);
  expect(newIn([...presenters, ...PEOPLE])).toEqual([[], []]);
});

test('a title loses one number, not two', () => {
  const lines = ['1. Begrüßung', '2. 1. Lesung'];
  expect([pasted(lines.join('\n')), lines.map(typed)]).toEqual([
    ['Begrüßung', '1. Lesung'],
    ['Begrüßung', '1. Lesung'],
  ]);
});

test('each numbered or timed line below “Agenda” in a text is an item', async () => {
  const lines = ['I. Call to order', 'II. Budget (20 min)', 'III. Roof (10 min)', 'Wrap-up 5m', 'End'];
  const file = new TextEncoder().encode(['Club', 'Date: 2026-05-06', '', 'Agenda', ...lines].join('\n'));
  const read = await importFile('club.txt', file, { newId, now: 0 as Instant, timeZone: null });
  const items = read.ok ? agendaItems(read.value.record.days).map((item) => brief(item, [])) : [];
  expect(items).toEqual(['Call to order', '20|Budget', '10|Roof', '5|Wrap-up', 'close|End']);
});

test('a line that is put together at random gives the fields that went into it', async () => {
  const pick = picker(Number(process.env.QUORUM_SEED ?? 1));
  const oneOf = <T>(...choices: T[]): T => choices[pick(choices.length)] as T;
  for (let round = 0; round < 80; round += 1) {
    const title = oneOf(
      'Roof',
      'Top 10 Risks',
      'Roadmap (1/2)',
      'Plan for 2027',
      'Rust in 5 minutes',
      'Q&A: fees',
    );
    const [time, start] = oneOf(['', ''], ['9:30 ', '9:30'], ['09.30 – ', '9:30'], ['2pm: ', '14:00']);
    const [length, minutes] = oneOf(
      ['', ''],
      [' (20 min)', '20'],
      [', 1h', '60'],
      [' [5m]', '5'],
      [' – 15 mins', '15'],
    );
    const [names, presenters] = oneOf(
      ['', ''],
      [' (Ben Osei)', 'Ben Osei'],
      [' – Wanda Ferro and Ben Osei', 'Wanda Ferro+Ben Osei'],
      [', presented by Wanda Ferro', 'Wanda Ferro'],
    );
    const line = oneOf('', '', 'TOP 2: ', 'b) ') + time + title + oneOf(length + names, names + length);
    await expectAlone(line, [start, minutes, title, presenters].filter(Boolean).join('|'));
  }
});
