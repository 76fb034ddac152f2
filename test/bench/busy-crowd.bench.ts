// Three of 18 Chromium pages type on one sync server, beside 0.6.0. All share this computer's cores, so all are busy.

import { setTimeout as delay } from 'node:timers/promises';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { startCall } from '../e2e/crowd/call.ts';
import { quantile } from '../net/app/key-times.ts';
import { installProbe, PEOPLE, SETTLE_MS, startLines, typeKeys } from './crowd/measure.ts';
import { releaseCheckout } from './release.ts';

async function measure(checkout: string): Promise<number> {
  const call = await startCall(checkout, installProbe);
  try {
    while (call.pages.length < PEOPLE) await call.join();
    const typists = call.pages.slice(0, 3);
    await startLines(typists);
    await delay(SETTLE_MS);
    return quantile((await typeKeys(call, typists, 60)).delays, 0.95);
  } finally {
    await call.close();
  }
}

export const bench: Bench = async () => {
  const [before, now] = [await measure(releaseCheckout('2e3fbcd7')), await measure(ROOT)];
  const name = `among ${PEOPLE}, a key until a reader sees it, p95`;
  return [
    figure(`${name}, 0.6.0`, before, 'ms'),
    figure(name, now, 'ms'),
    figure(`${name}, ratio`, now / before, 'x', 0.4),
  ];
};
