import { expect, test } from 'vitest';
import { callWords } from '../../../../renderer/features/timer/notice-words.ts';
import { timeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';

const BERLIN = 'Europe/Berlin' as TimeZone;
const NOW = Date.parse('2026-03-10T18:33:00Z') as Instant;
const inMinutes = (minutes: number) => (NOW + minutes * 60_000) as Instant;

test('a speaker is called in words, by their own clocks', () => {
  const words = (minutes: number, isPutOff = false) =>
    callWords(
      'Budget',
      { start: inMinutes(minutes), isPutOff },
      NOW,
      timeFormat({ ownZone: BERLIN, zoneChoice: 'own' }),
    );
  expect(words(5)).toBe('Your item “Budget” starts in about 5 min, at 19:38');
  expect(words(0)).toBe('Your item “Budget” is about to start');
  expect(words(12, true)).toBe('Your item “Budget” starts later, at about 19:45');
});
