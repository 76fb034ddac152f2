// The processor time of three Chromium pages, two of which type, with one more attendee and then with 97, all in Node.

import { setTimeout as delay } from 'node:timers/promises';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { startCall } from '../e2e/crowd/call.ts';
import { costOf, installProbe, startLines, typeKeys } from './crowd/measure.ts';

export const bench: Bench = async () => {
  const call = await startCall(ROOT, installProbe);
  const among = async (size: number, newcomers: number) => {
    await call.inNode('join', call.link, newcomers, call.item);
    while ((await call.inNode('status')).some(({ peers }) => peers < size - 1)) await delay(1_000);
    await delay(15_000);
    const idle = await costOf(call, () => delay(15_000));
    const { cpuMs } = await typeKeys(call, call.pages.slice(0, 2), 60);
    return { key: cpuMs, idle: idle.cpuMs / idle.seconds / 10 };
  };
  try {
    await call.join().then(call.join);
    await startLines(call.pages.slice(0, 2));
    await typeKeys(call, call.pages.slice(0, 2), 40);
    const [few, many] = [await among(4, 1), await among(100, 96)];
    return [
      figure('processor time for a key among 100', many.key, 'ms'),
      figure('processor time for a key among 100, against four', many.key / few.key, 'x', 1.3),
      figure('idle among 100', many.idle, '% of a core'),
      figure('idle among 100, against four', many.idle / few.idle, 'x', 1.3),
    ];
  } finally {
    await call.close();
  }
};
