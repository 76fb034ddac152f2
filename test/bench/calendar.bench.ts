// Home and a keystroke in the desktop app, with a calendar of 15,000 events and without one. QUORUM_ROUNDS sets the launches of each.
import { join } from 'node:path';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import type { Medians } from './calendar/measure.ts';
import { runOnElectron } from './on-electron.ts';

export const bench: Bench = async () => {
  const runs = runOnElectron<Record<'none' | 'feed', Medians>>(
    join(import.meta.dirname, 'calendar', 'measure.ts'),
  );
  if (!runs) return [];
  const { none, feed } = runs;
  return [
    figure('calendar: loading Home, without a calendar', none.home, 'ms'),
    figure('calendar: loading Home with 15,000 events, against none', feed.home / none.home, 'x', 1.1),
    figure('calendar: a keystroke, without a calendar', none.key, 'ms'),
    figure('calendar: a keystroke with 15,000 events, against none', feed.key / none.key, 'x', 1.1),
    figure('calendar: a keystroke during a refresh, against none', feed.busyKey / none.busyKey, 'x', 1.1),
    figure('calendar: a refresh of 15,000 events', feed.refresh, 'ms'),
    figure('calendar: longest pause of the main process in a refresh', feed.pause, 'ms'),
  ];
};
