import { describe, expect, test } from 'vitest';
import type { PersonId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord, Person } from '../../../shared/domain/meeting.ts';
import { BLANK_PERSON } from '../../../shared/domain/people/blank-person.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { readActionText } from '../../../shared/grammar/action-text.ts';
import { readLine } from '../../../shared/grammar/read-line.ts';
import { writingOn } from '../../../shared/grammar/writing.ts';
import { importFixture } from '../import/import-fixture.ts';

const PEOPLE = ['Jonas Lindqvist', 'Mara Okafor', 'Mara Silva'].map(
  (name): Person => ({ id: name as PersonId, kind: 'attendee', name, ...BLANK_PERSON }),
);
const today = '2026-12-17' as CalendarDate;

/** "action Jonas Lindqvist | book the test | 2026-12-18", "decision | ...", or '' for no suggestion. */
function said(line: string): string {
  const writing = writingOn(today, PEOPLE);
  const found = readLine(line, writing);
  if (!found) return '';
  const words = line.slice(found.from);
  if (found.kind !== 'actionItem') return `${found.kind} | ${words}`;
  const { assignees, from, to, due } = found.action;
  return `action ${assignees.map(writing.idOf).join(', ')} | ${words.slice(from, to).trim()} | ${due ?? ''}`;
}

describe('what a line says', () => {
  test.each([
    ['Agreed that we keep the engine', 'decision | Agreed that we keep the engine'],
    ['We decided to wait', 'decision | We decided to wait'],
    ['Consensus is in favour', 'decision | Consensus is in favour'],
    ['Consensus this is the way', 'decision | Consensus this is the way'],
    ['Consensus of those present: monthly', 'decision | Consensus of those present: monthly'],
    ['Decision was made to wait', 'decision | Decision was made to wait'],
    ['Decision: keep it', 'decision | keep it'],
    ['Jonas to book the test by Friday', 'action Jonas Lindqvist | book the test | 2026-12-18'],
    ['Mara Okafor will write it up until 16 March.', 'action Mara Okafor | write it up | 2027-03-16'],
    ['Jonas and Mara Silva to meet', 'action Jonas Lindqvist, Mara Silva | meet | '],
    ['Action: call them', 'action  | call them | '],
    ['Action: Jonas to call them by next week', 'action Jonas Lindqvist | call them | 2026-12-24'],
  ])('%s', (line, expected) => {
    expect(said(line)).toBe(expected);
  });

  test.each([
    'Have we agreed that this is done?',
    'Agreed that two copies would be a pity',
    'Jonas will be late',
    'Jonas will join at ten',
    'Jonas: to me that is wrong',
    'Mara to check', // Which one?
    'Somebody to check',
    'We will see',
    'Decisions: none yet',
    'Agreed',
  ])('nothing in: %s', (line) => {
    expect(said(line)).toBe('');
  });
});

describe('an action item without a due date', () => {
  test.each([
    ['send the link by next Friday', 'send the link', '2026-12-25'],
    ['send the link, no later than 16 March.', 'send the link', '2027-03-16'],
    ['stand by Jonas', 'stand by Jonas', undefined],
    ['send the link', 'send the link', undefined],
  ])('%s', (line, words, due) => {
    const found = readActionText(line, writingOn(today, PEOPLE));
    expect([line.slice(0, found.to).replace(/[ ,]+$/, ''), found.due ?? undefined]).toEqual([words, due]);
  });
});

/** Lines of minutes and notes that are no decision or action item, and what is suggested for them. */
function suggestedIn(record: MeetingRecord): readonly string[] {
  const texts = [
    ...agendaItems(record.days).flatMap(({ prep, minutes }) => [prep, minutes]),
    ...record.proposals.map(({ notes }) => notes),
  ];
  const lines = texts.flatMap((text) => plainText(text).split('\n'));
  return lines.filter((line) => readLine(line, writingOn(today, record.people)) !== null);
}

describe('real minutes', () => {
  test('all that is suggested is one', () => {
    expect(suggestedIn(importFixture('spring-review.md').record)).toEqual([
      'Agreed that nobody is moved to the early shift against their will.',
      'Catarina will bring numbers from the help desk.',
    ]);
  });

  test('and so it is in the export of a wiki', () => {
    expect(suggestedIn(importFixture('fleet-council.md').record)).toEqual([
      'Agreed to print the timetable in larger type.',
      'We will order a second charger for the island side.',
    ]);
  });
});
