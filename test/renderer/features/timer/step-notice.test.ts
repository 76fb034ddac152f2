import { expect, test } from 'vitest';
import { stepNotice } from '../../../../renderer/features/timer/step-notice.ts';
import type { TimerEntry } from '../../../../renderer/session/meeting/run/timer-history.ts';
import { MINUTE } from '../../../../shared/domain/time.ts';

const ME = { user: 'me', name: 'Mara' };
const step = (user: string, type: string, hours = 0) =>
  ({ user, by: user, at: hours * 60 * MINUTE, presses: [{ type }] }) as unknown as TimerEntry;
const takeOver = (user: string) => ({ user, name: user, at: 0 }) as TimerEntry;

test.each([
  ['the chair who started the meeting', [step('me', 'start')], true, true],
  ['somebody who took over', [takeOver('me')], true, true],
  ['a note taker who has pressed nothing', [step('ben', 'start')], true, false],
  ['a note taker who has only picked their role', [step('me', 'hand-over')], true, false],
  ['yesterday’s chair', [step('me', 'end', -16)], true, false],
  ['somebody who no longer has the controls', [step('me', 'next')], false, false],
  ['a reader', [], false, false],
])('whether %s gets a toast for a colleague’s Next or take-over', (_, log, runs, isShown) => {
  for (const entry of [step('ben', 'next'), takeOver('ben')])
    expect(stepNotice(entry, [...log, entry], ME, runs).isShown).toBe(isShown);
});

test('neither one’s own press nor a colleague’s choice of note taker brings a toast', () => {
  const log = [step('me', 'start')];
  expect(stepNotice(step('me', 'next'), log, ME, true)).toEqual({ isShown: false, isSpoken: false });
  expect(stepNotice(step('ben', 'hand-over'), log, ME, true).isShown).toBe(false);
});

test('without a toast, screen readers still hear what the timer’s own announcements leave out', () => {
  expect(stepNotice(takeOver('ben'), [], ME, false)).toEqual({ isShown: false, isSpoken: true });
  expect(stepNotice(step('ben', 'replan'), [], ME, true)).toEqual({ isShown: false, isSpoken: true });
  expect(stepNotice(step('ben', 'next'), [], ME, true).isSpoken).toBe(false);
});
