import { describe, expect, test } from 'vitest';
import {
  clockTone,
  countingWord,
  numerals,
  phaseWord,
  spokenPhase,
  timerName,
} from '../../../../../renderer/session/meeting/run/clock-words.ts';
import { endWord } from '../../../../../renderer/session/meeting/run/pace-words.ts';
import type { Clock } from '../../../../../shared/domain/run/run-clock.ts';
import { deltaWord } from '../../../../../shared/domain/run/run-report.ts';
import { type Duration, minutes } from '../../../../../shared/domain/time.ts';

const s = (seconds: number) => (seconds * 1000) as Duration;
const NONE = s(0);
function clock(phase: Clock['phase'], elapsed: number, length: number | null = 1800): Clock {
  return {
    phase,
    elapsed: s(elapsed),
    length: length === null ? null : s(length),
    remaining: length === null ? null : s(length - elapsed),
  };
}

describe('the clock in words', () => {
  test('counts what is left, or on request what has passed', () => {
    const running = clock('wrap-up', 25 * 60 + 24);
    expect([numerals(running, 'remaining'), countingWord(running, 'remaining')]).toEqual([
      '4:36',
      'Remaining',
    ]);
    expect([numerals(running, 'elapsed'), countingWord(running, 'elapsed')]).toEqual(['25:24', 'Elapsed']);
  });

  test('over counts up with a plus, whatever was asked for', () => {
    const over = clock('over', 32 * 60 + 10);
    expect([numerals(over, 'elapsed'), countingWord(over, 'elapsed')]).toEqual(['+2:10', '']);
  });

  test('each phase has its word', () => {
    expect(phaseWord(clock('on-time', 60), NONE, null)).toBeNull();
    expect(phaseWord(clock('wrap-up', 1500), NONE, null)).toBe('Wrap up');
    expect(phaseWord(clock('last-minute', 1750), NONE, null)).toBe('Last minute');
    expect(phaseWord(clock('over', 1800), NONE, null)).toBe('Over time');
    expect(phaseWord(clock('paused', 60), s(200), null)).toBe('Paused 3:20');
    expect(phaseWord(clock('break', 60), NONE, '11:00 MST (19:00 here)')).toBe(
      'Break until 11:00 MST (19:00 here)',
    );
    expect(phaseWord(clock('untimed', 60, null), NONE, null)).toBeNull();
  });

  test('its name changes by the minute, not by the second', () => {
    const names = new Set(
      Array.from({ length: 60 }, (_, second) => timerName(clock('on-time', 600 + second))),
    );
    expect([...names]).toEqual(['20 minutes left of 30']);
    expect(timerName(clock('over', 1930))).toBe('Over by 2 minutes');
    expect(timerName(clock('over', 1870))).toBe('Over by 1 minute');
    expect(timerName(clock('over', 1810))).toBe('Over by less than a minute');
    expect(timerName(clock('last-minute', 1750))).toBe('1 minute left of 30');
    expect(timerName(clock('untimed', 70, null))).toBe('1 minute elapsed');
    expect(timerName(clock('paused', 600))).toBe('20 minutes left of 30, paused');
    expect(timerName(clock('untimed', 130, null))).toBe('2 minutes elapsed');
  });

  test('says what begins, and nothing while all is well', () => {
    expect(spokenPhase(clock('wrap-up', 1500))).toBe('5 minutes left.');
    expect(spokenPhase(clock('last-minute', 1740))).toBe('1 minute left.');
    expect(spokenPhase(clock('over', 1800))).toBe('Over time.');
    expect(spokenPhase(clock('on-time', 10))).toBe('');
  });

  test('the colour goes with the word', () => {
    expect(clockTone(clock('wrap-up', 1500))).toBe('warn');
    expect(clockTone(clock('over', 1900))).toBe('over');
    expect(clockTone(clock('break', 1))).toBe('ok');
  });
});

describe('the pace in words', () => {
  test('within a minute is on time', () => {
    expect(endWord(s(59)).text).toBe('On time');
    expect(endWord(s(-60)).text).toBe('On time');
    expect(endWord(minutes(8)).text).toBe('8 min late');
    expect(endWord(minutes(75)).text).toBe('1 h 15 late');
    expect(endWord(minutes(-3)).text).toBe('3 min early');
  });

  test('over and under have a sign', () => {
    expect([deltaWord(minutes(12)), deltaWord(minutes(-4)), deltaWord(minutes(0))]).toEqual([
      '+12',
      '−4',
      '0',
    ]);
  });
});
