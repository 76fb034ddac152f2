import { expect, test } from 'vitest';
import { aheadWords, clockNotes } from '../../../../../renderer/features/plan/logic/clock-notes.ts';
import type { CalendarDate, TimeZone } from '../../../../../shared/domain/time.ts';
import { day, item } from '../builders.ts';

const PHOENIX = 'America/Phoenix' as TimeZone;
const BERLIN = 'Europe/Berlin' as TimeZone;

function on(date: string, at: string, duration = '60') {
  return { ...day(date, [item('a', { at, duration })]), date: date as CalendarDate };
}

const [saturday, sunday, monday] = [
  on('2026-03-28', '9:00'),
  on('2026-03-29', '9:00'),
  on('2026-03-30', '9:00'),
];

test('a difference that changes during the meeting is said with the day from which it holds', () => {
  expect(aheadWords([saturday], PHOENIX, BERLIN)).toBe('8 h later');
  expect(aheadWords([saturday, sunday, monday], PHOENIX, BERLIN)).toBe(
    '8 h later, 9 h later from Sun 29 Mar',
  );
});

test('the first day with another difference says so, the others say nothing', () => {
  expect(clockNotes(sunday, saturday, PHOENIX, BERLIN)).toEqual([
    'The time difference changes on this day: 9 h later for you (previously 8 h later).',
  ]);
  expect(clockNotes(saturday, undefined, PHOENIX, BERLIN)).toEqual([]);
  expect(clockNotes(monday, sunday, PHOENIX, BERLIN)).toEqual([]);
  expect(clockNotes(sunday, saturday, BERLIN, BERLIN)).toEqual([]);
});

test('clocks that change while people meet are said, theirs and mine', () => {
  const night = on('2026-03-29', '1:00', '3 h');
  expect(clockNotes(night, undefined, BERLIN, BERLIN)).toEqual(['The clocks go forward 1 h at 02:00.']);
  expect(clockNotes(on('2026-03-28', '16:00', '3 h'), undefined, PHOENIX, BERLIN)).toEqual([
    'Your clocks go forward 1 h at 02:00 your time.',
  ]);
});
