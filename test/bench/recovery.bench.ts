// How long after a cut two members hear each other again, for each way of sharing and each role. QUORUM_CUTS lists the
// cuts in seconds. Laboratories run side by side: for each way and role, one has the longest cut and one all the others.
// It runs without windows; the app takes up to 3 s more to restart a dead tunnel.

import { type Bench, type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { passTime } from '../net/app/until.ts';
import { LAB_PROBLEM } from '../net/lab/problem.ts';
import { MISHAPS, type Mishap } from '../net/peer/mishaps.ts';
import { openPair, type Pair, ROLES, type Role } from '../net/peer/pair.ts';
import { removeTemporaryDatabases } from '../relay/support/temporary.ts';

const CUTS = (process.env.QUORUM_CUTS ?? '5,10,20,60,130,300')
  .split(',')
  .map(Number)
  .sort((a, b) => a - b);
const TARGET_S = 10;
const SETTLE_MS = 5_000;

const cuts = CUTS.map((seconds): [string, Mishap] => [
  `a cut of ${seconds} s`,
  async ({ router }, { computer }) => {
    await router.set({ down: [computer.number] });
    await passTime(seconds * 1000);
    await router.set({ down: [] });
  },
]);

/** A recovery that never comes counts as the time after which it was given up. */
async function measure(pair: Pair, role: Role, happen: Mishap): Promise<number> {
  await passTime(SETTLE_MS);
  await happen(pair.lab, pair[role]);
  const start = performance.now();
  await pair.inStep().catch(console.error);
  return (performance.now() - start) / 1000;
}

export const bench: Bench = async () => {
  if (LAB_PROBLEM) throw new Error(LAB_PROBLEM);
  // Each laboratory cleans up on exit.
  process.setMaxListeners(20);
  const runs: { pair: Pair; way: string; role: Role; list: typeof cuts }[] = [];
  try {
    for (const way of ['internet', 'network', 'server'] as const) {
      const lists = [cuts.slice(0, -1), cuts.slice(-1), way === 'internet' ? Object.entries(MISHAPS) : []];
      // On a team's server both members have the same role.
      for (const role of way === 'server' ? (['guest'] as const) : ROLES)
        for (const list of lists)
          if (list.length > 0) runs.push({ pair: await openPair(way), way, role, list });
    }
    await Promise.all(runs.map(({ pair }) => pair.inStep()));
    const all = runs.map(async ({ pair, way, role, list }) => {
      const results: BenchResult[] = [];
      for (const [name, happen] of list)
        results.push(
          figure(`${way}, ${role}: in step after ${name}`, await measure(pair, role, happen), 's', TARGET_S),
        );
      return results;
    });
    return (await Promise.all(all)).flat();
  } finally {
    for (const { pair } of runs) await pair.lab.close();
    removeTemporaryDatabases();
  }
};
