// The 18th Chromium page joins a meeting on a sync server, and then three type, beside the last release. All share this
// computer's cores, so all are busy.

import { setTimeout as delay } from 'node:timers/promises';
import type { Bench } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { startCall } from '../e2e/crowd/call.ts';
import { quantile } from '../net/app/key-times.ts';
import { compare, inTurns } from './busy/measure.ts';
import { installProbe, PEOPLE, SETTLE_MS, startLines, timeNewcomer, typeKeys } from './crowd/measure.ts';
import { releaseCheckout } from './release.ts';

/** One burst of typing differs severalfold from the next on saturated cores. */
const BURSTS = 3;
/** Each leaves before the next one comes. */
const NEWCOMERS = 3;

type Burst = Awaited<ReturnType<typeof typeKeys>>;

async function measure(checkout: string): Promise<{ joins: number[]; bursts: Burst[] }> {
  const call = await startCall(checkout, installProbe);
  try {
    while (call.pages.length < PEOPLE - 1) await call.join();
    const typists = call.pages.slice(0, 3);
    await startLines(typists);
    const joins: number[] = [];
    while (joins.length < NEWCOMERS) {
      if (joins.length > 0) await call.pages.pop()?.context().close();
      await delay(joins.length === 0 ? SETTLE_MS : SETTLE_MS / 3);
      joins.push(await timeNewcomer(call));
    }
    const bursts: Burst[] = [];
    while (bursts.length < BURSTS) {
      await delay(bursts.length === 0 ? SETTLE_MS : SETTLE_MS / 3);
      bursts.push(await typeKeys(call, typists, 60));
    }
    return { joins, bursts };
  } finally {
    await call.close();
  }
}

export const bench: Bench = async () => {
  const measured = await inTurns([releaseCheckout(), ROOT], measure);
  const builds = measured.map((calls) => calls.flatMap(({ bursts }) => bursts));
  const joining = measured.map((calls) =>
    quantile(
      calls.flatMap(({ joins }) => joins),
      0.5,
    ),
  );
  const row = (label: string, read: (bursts: number[][]) => number, goal?: number) =>
    compare(
      `among ${PEOPLE} browsers, a key until a reader sees it, ${label}`,
      builds.map((bursts) => read(bursts.map(({ delays }) => delays))),
      'ms',
      goal,
    );
  const work = builds.map((bursts) =>
    quantile(
      bursts.map(({ cpuMs }) => cpuMs),
      0.5,
    ),
  );
  const p95 = (delays: number[]): number => quantile(delays, 0.95);
  return [
    ...compare(`among ${PEOPLE} browsers, each one's processor time for a key`, work, 'ms', 0.7),
    ...row('median', (bursts) => quantile(bursts.flat(), 0.5)),
    ...row('p95', (bursts) => p95(bursts.flat()), 0.7),
    ...row('p95 of the best burst', (bursts) => Math.min(...bursts.map(p95))),
    ...row('p95 of the worst burst', (bursts) => Math.max(...bursts.map(p95))),
    ...compare(`the ${PEOPLE}th person's time from link to text`, joining, 'ms', 0.5),
  ];
};
