// A slowed desktop app on a sync server, with and without Chromium's DeferRendererTasksAfterInput.

import { join } from 'node:path';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import { type Delays, p95, SLOWED_ROWS } from './busy/measure.ts';
import { runOnElectron } from './on-electron.ts';

export const bench: Bench = async () => {
  const runs = runOnElectron<Record<string, Delays[]>>(join(import.meta.dirname, 'busy', 'desktop.ts'));
  return SLOWED_ROWS.flatMap(([kind, name]) =>
    Object.entries(runs ?? {}).map(([state, rounds]) =>
      figure(`slowed desktop app, deferring ${state}: ${name}, p95`, p95(rounds, kind), 'ms'),
    ),
  );
};
