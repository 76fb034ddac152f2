// Two people on a sync server, beside the last release: while one page is slowed down, at full speed, and idle.

import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { type Bench, type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { type Call, startCall } from '../e2e/crowd/call.ts';
import { untilLinked } from '../e2e/support/team.ts';
import { quantile } from '../net/app/key-times.ts';
import {
  compare,
  type Delays,
  inTurns,
  p95,
  ROUNDS,
  SETTLE_MS,
  SLOWDOWN,
  SLOWED_ROWS,
  startServerCall,
  typeTogether,
} from './busy/measure.ts';
import { costOf, startLines } from './crowd/measure.ts';
import { releaseCheckout } from './release.ts';

const IDLE_MS = ROUNDS * 10_000;

const type = ({ pages }: Call, slowdown: number): Promise<Delays> =>
  typeTogether(pages[1] as Page, pages[0] as Page, slowdown);

async function throughServer(): Promise<BenchResult[]> {
  const calls: Call[] = [];
  try {
    for (const checkout of [releaseCheckout(), ROOT]) {
      const call = await startServerCall(checkout);
      calls.push(call);
      await call.join();
      await startLines(call.pages);
    }
    await delay(SETTLE_MS);
    const quick = await inTurns(calls, (call) => type(call, 1));
    const slowed = await inTurns(calls, (call) => type(call, SLOWDOWN));
    await delay(SETTLE_MS);
    const idle = await Promise.all(calls.map((call) => costOf(call, () => delay(IDLE_MS))));
    const of = (builds: Delays[][], ...kinds: (keyof Delays)[]) => builds.map((each) => p95(each, ...kinds));
    const [, today = []] = slowed;
    const againstOwn = p95(today, 'hersToHim') / p95(today, 'hersToHerself');
    const work = quick.map((rounds) =>
      quantile(
        rounds.flatMap((round) => round.work),
        0.5,
      ),
    );
    const idleCpu = idle.map(({ cpuMs, seconds }) => cpuMs / seconds / 10);
    return [
      ...SLOWED_ROWS.flatMap(([kind, name]) =>
        compare(`slowed: ${name}, p95`, of(slowed, kind), 'ms', kind === 'hersToHerself' ? 1.1 : undefined),
      ),
      ...SLOWED_ROWS.map(([kind, name]) =>
        figure(`full speed: ${name}, p95`, p95(quick[1] ?? [], kind), 'ms'),
      ),
      figure('slowed: her key until he sees it, against her own screen', againstOwn, 'x', 3),
      ...compare(
        'full speed: a key until the other sees it, p95',
        of(quick, 'hersToHim', 'hisToHer'),
        'ms',
        1.1,
      ),
      ...compare('full speed: the main thread for a pair of keys', work, 'ms', 1.1),
      ...compare('each page while nobody types', idleCpu, '% of a core', 1.1),
    ];
  } finally {
    for (const call of calls) await call.close();
  }
}

async function overDirectLink(): Promise<BenchResult[]> {
  const call = await startCall(ROOT);
  try {
    await call.join();
    await untilLinked(call.chair, 1);
    await startLines(call.pages);
    await delay(SETTLE_MS);
    const delays = await type(call, SLOWDOWN);
    return SLOWED_ROWS.map(([kind, name]) =>
      figure(`slowed, direct link: ${name}, p95`, p95([delays], kind), 'ms'),
    );
  } finally {
    await call.close();
  }
}

export const bench: Bench = async () => [...(await throughServer()), ...(await overDirectLink())];
