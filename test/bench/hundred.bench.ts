// The delay and processor time of three Chromium pages, two of which type, with 1, 15 and 97 more attendees in Node.

import { setTimeout as delay } from 'node:timers/promises';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { startCall } from '../e2e/crowd/call.ts';
import { quantile } from '../net/app/key-times.ts';
import { costOf, installProbe, startLines, typeKeys } from './crowd/measure.ts';

export const bench: Bench = async () => {
  const call = await startCall(ROOT, installProbe);
  const among = async (size: number, newcomers: number) => {
    await call.inNode('join', call.link, newcomers, call.item);
    while ((await call.inNode('status')).some(({ peers }) => peers < size - 1)) await delay(1_000);
    await delay(15_000);
    const idle = await costOf(call, () => delay(15_000));
    const { cpuMs, delays } = await typeKeys(call, call.pages.slice(0, 2), 60);
    return { key: cpuMs, p95: quantile(delays, 0.95), idle: idle.cpuMs / idle.seconds / 10 };
  };
  try {
    await call.join().then(call.join);
    await startLines(call.pages.slice(0, 2));
    await typeKeys(call, call.pages.slice(0, 2), 40);
    const [few, some, many] = [await among(4, 1), await among(18, 14), await among(100, 82)];
    return [
      figure('a key until a reader sees it among 4, p95', few.p95, 'ms'),
      figure('a key until a reader sees it among 18, p95', some.p95, 'ms'),
      figure('a key until a reader sees it among 100, p95', many.p95, 'ms'),
      figure('processor time for a key among 100', many.key, 'ms'),
      figure('processor time for a key among 100, against four', many.key / few.key, 'x', 1.3),
      figure('idle among 100', many.idle, '% of a core'),
      figure('idle among 100, against four', many.idle / few.idle, 'x', 1.3),
    ];
  } finally {
    await call.close();
  }
};
