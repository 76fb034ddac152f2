import { describe, expect, test } from 'vitest';
import type { EventId, ItemId } from '../../../../shared/domain/ids.ts';
import { nextItem } from '../../../../shared/domain/run/next-item.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { runOrder } from '../../../../shared/domain/run/run-order.ts';
import { deriveRun, type RunState } from '../../../../shared/domain/run/run-state.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';

const DAYS = [
  day('mon', [
    item('welcome'),
    item('news'),
    item('round', { kind: 'round', slots: [item('north'), item('south', { cancelled: 'ill' })] }),
    item('rehearsals'),
  ]),
  day('tue', [item('formats'), item('loans')]),
];

type Press =
  | { type: 'end' }
  | { type: 'start' | 'skip'; item: string }
  | { type: 'next' | 'back'; from: string; to: string };
const start = (id: string): Press => ({ type: 'start', item: id });
const skip = (id: string): Press => ({ type: 'skip', item: id });
const on = (from: string, to: string): Press => ({ type: 'next', from, to });
const back = (from: string, to: string): Press => ({ type: 'back', from, to });
const END: Press = { type: 'end' };

function next(...presses: readonly Press[]): ItemId | undefined {
  return nextWithout('nothing', ...presses);
}

/** What comes next in a meeting that has only the first day. */
function nextOfOneDay(...presses: readonly Press[]): ItemId | undefined {
  return nextItem(runOrder(DAYS.slice(0, 1)), runOf(presses))?.item.id;
}

/** What comes next when an item was removed after the presses. */
function nextWithout(gone: string, ...presses: readonly Press[]): ItemId | undefined {
  const order = runOrder(DAYS).filter(({ item: { id } }) => id !== gone);
  return nextItem(order, runOf(presses))?.item.id;
}

function runOf(presses: readonly Press[]): RunState {
  return deriveRun(
    presses.map(
      (press, i) => ({ ...press, id: `e${i}` as EventId, at: (i * 60_000) as Instant, by: '' }) as RunEvent,
    ),
  );
}

describe('what comes next', () => {
  test('is the first item before a meeting has begun, and then the one after', () => {
    expect(next()).toBe('welcome');
    expect(next(start('welcome'))).toBe('news');
  });

  test('is on the day whose date it is, whatever was left of the days before', () => {
    const [monday, tuesday] = DAYS.map((each, i) => ({ ...each, date: `2026-03-1${i}` as CalendarDate }));
    const order = runOrder([monday, tuesday] as never);
    const nextOn = (date: string, ...presses: readonly Press[]) =>
      nextItem(order, runOf(presses), date as CalendarDate)?.item.id;
    expect(nextOn('2026-03-11')).toBe('formats');
    expect(nextOn('2026-03-09')).toBe('welcome');
    expect(nextOn('2026-03-11', start('welcome'))).toBe('news');
  });

  test('is no break that was jumped over', () => {
    const [first, tea, last] = [item('keys'), item('tea', { kind: 'break' }), item('stacks')];
    const order = runOrder([day('wed', [first, tea, last])]);
    const presses = [start('keys'), on('keys', 'stacks')];
    expect(nextItem(order, runOf(presses.slice(0, 1)))?.item).toBe(tea);
    expect(nextItem(order, runOf(presses))).toBeNull();
  });

  test('is in a round its slots, without the cancelled ones', () => {
    expect(next(start('news'))).toBe('north');
    expect(next(start('north'))).toBe('rehearsals');
  });

  test('is after the last item of the live day what was jumped over, and then nothing', () => {
    const jumped = [start('welcome'), on('welcome', 'rehearsals')];
    expect(next(...jumped)).toBe('news');
    expect(next(...jumped, on('rehearsals', 'news'))).toBe('north');
    expect(next(...jumped, on('rehearsals', 'news'), on('news', 'north'))).toBeUndefined();
  });

  test('goes on after the item before the live one when that was cancelled or removed', () => {
    expect(nextWithout('news', start('welcome'), on('welcome', 'news'))).toBe('north');
    expect(nextWithout('welcome', start('welcome'))).toBe('news');
    const allOfMonday = [on('welcome', 'news'), on('news', 'north'), on('north', 'rehearsals')];
    expect(nextWithout('rehearsals', start('welcome'), ...allOfMonday)).toBeUndefined();
    expect(nextWithout('formats', start('welcome'), END, start('formats')), 'the first of a day').toBe(
      'loans',
    );
  });

  test('is the next day once a day was ended, though something was left of it', () => {
    expect(next(start('welcome'), END)).toBe('formats');
  });

  test('is what the last day left once it has ended, and nothing of the days held before it', () => {
    expect(nextOfOneDay(start('welcome'), END)).toBe('news');
    expect(next(start('welcome'), END, start('formats'), on('formats', 'loans'), END)).toBeUndefined();
  });

  test('is a day that was never held, though the last one has ended', () => {
    expect(next(start('formats'), on('formats', 'loans'), END)).toBe('welcome');
  });

  test('leaves out what had time, unless it was left by going back', () => {
    expect(next(start('news'), on('news', 'welcome'))).toBe('north');
    expect(next(start('welcome'), on('welcome', 'news'), back('news', 'welcome'))).toBe('news');
  });

  test('leaves out what was skipped, also when the day has nothing else', () => {
    expect(next(start('welcome'), skip('news'))).toBe('north');
    const others = [start('welcome'), on('welcome', 'news'), on('news', 'north')];
    expect(next(...others, skip('rehearsals'))).toBeUndefined();
  });

  test('is nothing that stands before what a day was begun with, unless somebody goes there', () => {
    const begun = [start('north'), on('north', 'rehearsals')];
    expect(next(...begun)).toBeUndefined();
    expect(next(...begun, on('rehearsals', 'welcome'))).toBe('news');
    expect(nextOfOneDay(...begun, END), 'nothing else is left').toBe('welcome');
  });

  test('is what was skipped when nothing else is left of the meeting', () => {
    const all = [on('welcome', 'north'), on('north', 'rehearsals'), END];
    expect(nextOfOneDay(start('welcome'), skip('news'), ...all)).toBe('news');
  });
});
