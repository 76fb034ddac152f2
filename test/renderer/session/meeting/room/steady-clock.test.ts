import { describe, expect, test } from 'vitest';
import {
  type ClockMemory,
  createSteadyClock,
} from '../../../../../renderer/session/meeting/room/steady-clock.ts';
import { withEdit } from '../../../../../renderer/session/meeting/run/timer-memory.ts';
import { slot } from '../../../../convergence/real-days/computers.ts';

const MINUTE = 60_000;

/** A timer that was started at minute 0 and has run for five. */
function computer() {
  const system = { wall: 0, mono: 0 };
  const memory = slot<ClockMemory>();
  const open = () => {
    const clock = createSteadyClock({ wall: () => system.wall, mono: () => system.mono, memory });
    clock.setTimer(0, true);
    return clock;
  };
  const clock = open();
  const move = (wall: number, mono = 0) => {
    system.wall += wall * MINUTE;
    system.mono += mono * MINUTE;
    return clock.now() / MINUTE;
  };
  move(5, 5);
  return { system, clock, open, move, memory };
}

describe('while the timer runs', () => {
  test('a clock that is set back, and right again after a sleep, changes nothing', () => {
    const { move } = computer();
    expect([move(-60), move(1, 1), move(10), move(60)]).toEqual([5, 6, 16, 16]);
  });

  test('a clock that is set forward and back again was no sleep', () => {
    const { move } = computer();
    expect([move(60), move(1, 1), move(-60)]).toEqual([65, 66, 6]);
  });

  test('a clock that was set back while the app was closed goes on from where it was', () => {
    const { system, open } = computer();
    system.wall -= 60 * MINUTE;
    expect(open().now()).toBe(5 * MINUTE);
  });

  test('a press from a clock that is ahead does not freeze it', () => {
    const { clock, move } = computer();
    clock.setTimer(30 * MINUTE, false);
    expect([move(0), move(1, 1)]).toEqual([30, 31]);
  });
});

test('once the timer stops, the time is the system clock again and nothing is kept', () => {
  const { clock, move, memory } = computer();
  move(-60);
  clock.setTimer(null, true);
  expect([move(0), memory.read()]).toEqual([-55, null]);
});

test('of the times of edits, the last before every silence is kept', () => {
  const minutes = [1, 2, 3, 4, 300, 301, 302];
  const kept = minutes.reduce<number[]>((edits, minute) => withEdit(edits, minute * MINUTE), []);
  expect(kept.map((at) => at / MINUTE)).toEqual([1, 4, 300, 302]);
});
