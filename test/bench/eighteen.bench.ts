// A key's delay among three Chromium pages, two of which type, with one more attendee and then with 15, all in Node.
// Eighteen pages would mostly measure their queue for the cores.

import { setTimeout as delay } from 'node:timers/promises';
import { type Bench, type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { startCall } from '../e2e/crowd/call.ts';
import { quantile } from '../net/app/key-times.ts';
import { installProbe, SETTLE_MS, startLines, typeKeys } from './crowd/measure.ts';

export const bench: Bench = async () => {
  const call = await startCall(ROOT, installProbe);
  const among = async (size: number, newcomers: number): Promise<BenchResult[]> => {
    await call.inNode('join', call.link, newcomers, call.item);
    while ((await call.inNode('status')).some(({ peers }) => peers < size - 1)) await delay(1_000);
    await delay(SETTLE_MS);
    const { delays } = await typeKeys(call, call.pages.slice(0, 2), 100);
    return [
      figure(`among ${size}, a key until a reader sees it, median`, quantile(delays, 0.5), 'ms'),
      figure(`among ${size}, a key until a reader sees it, p95`, quantile(delays, 0.95), 'ms'),
    ];
  };
  try {
    await call.join().then(call.join);
    await startLines(call.pages.slice(0, 2));
    return [...(await among(4, 1)), ...(await among(18, 14))];
  } finally {
    await call.close();
  }
};
