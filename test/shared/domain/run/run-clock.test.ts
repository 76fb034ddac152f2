import { describe, expect, test } from 'vitest';
import { clockAt, formatTimer } from '../../../../shared/domain/run/run-clock.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { type Duration, type Instant, minutes } from '../../../../shared/domain/time.ts';
import { A, at, extend, plain, start } from '../presses.ts';

describe('the clock', () => {
  const running = deriveRun([start('1', at(0), A)]);
  const clock = (now: Instant, planned: Duration | null = minutes(30)) =>
    clockAt(running, planned, 'topic', now);

  test('warns in the last sixth, at most the last 5 min', () => {
    expect(clock(at(24, 59)).phase).toBe('on-time');
    expect(clock(at(25)).phase).toBe('wrap-up');
    expect(clock(at(9, 59), minutes(12)).phase).toBe('on-time');
    expect(clock(at(10), minutes(12)).phase).toBe('wrap-up');
  });

  test('has a last minute, and is over at zero', () => {
    expect(clock(at(28, 59)).phase).toBe('wrap-up');
    expect(clock(at(29)).phase).toBe('last-minute');
    expect(clock(at(30))).toMatchObject({ phase: 'over', remaining: 0 });
    expect(clock(at(32, 10))).toMatchObject({ phase: 'over', remaining: -130_000 });
  });

  test('shows elapsed and remaining that add up to the length', () => {
    const shown = clock((at(25, 24) + 700) as Instant);
    expect([formatTimer(shown.elapsed), formatTimer(shown.remaining ?? (0 as Duration))]).toEqual([
      '25:24',
      '4:36',
    ]);
  });

  test('counts added minutes', () => {
    const state = deriveRun([start('1', at(0), A), extend('2', at(29), A, 5)]);
    expect(clockAt(state, minutes(30), 'topic', at(30))).toMatchObject({
      phase: 'wrap-up',
      length: minutes(35),
    });
  });

  test('has no end without a planned length', () => {
    expect(clock(at(7), null)).toEqual({
      phase: 'untimed',
      elapsed: minutes(7),
      remaining: null,
      length: null,
    });
  });

  test('a break is a break until it is over', () => {
    expect(clockAt(running, minutes(15), 'break', at(14, 30)).phase).toBe('break');
    expect(clockAt(running, minutes(15), 'break', at(15)).phase).toBe('over');
  });

  test('stands before the start and while paused', () => {
    expect(clockAt(deriveRun([]), minutes(30), 'topic', at(3)).phase).toBe('before');
    const paused = deriveRun([start('1', at(0), A), plain('2', at(31), 'pause')]);
    expect(clockAt(paused, minutes(30), 'topic', at(40))).toMatchObject({
      phase: 'paused',
      elapsed: minutes(31),
    });
  });

  test('writes m:ss, and h:mm:ss above an hour', () => {
    expect([0, 4, 276, 3599, 3600, 3730].map((s) => formatTimer((s * 1000) as Duration))).toEqual([
      '0:00',
      '0:04',
      '4:36',
      '59:59',
      '1:00:00',
      '1:02:10',
    ]);
    expect(formatTimer(-130_900 as Duration)).toBe('2:10');
  });
});
