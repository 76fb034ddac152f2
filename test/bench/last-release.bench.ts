// Opening a large meeting, and a guest's first download, beside the last release. Both builds take turns.

import { GUEST_STEPS } from '../../build/chunk-groups.ts';
import type { BenchResult } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { compare } from './busy/measure.ts';
import { compareVisits, FAST, measureVisits, SLOW, withMeetings } from './guest.bench.ts';
import { initialScriptBytes, measureOpen } from './open.bench.ts';
import { releaseCheckout } from './release.ts';
import { timeBoth } from './start.bench.ts';

/** A round is one guest and three openings for each build. */
const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 3);
const GOAL = 1.05;

export async function bench(): Promise<readonly BenchResult[]> {
  const { medians } = await timeBoth(3 * ROUNDS, measureOpen);
  const results = compare('opening a meeting from Home', medians, 'ms', GOAL);
  const checkouts = [releaseCheckout(), ROOT];
  // This size does not depend on timing. The bytes received do, because precaching begins once the meeting is shown.
  const sizes = checkouts.map((each) => initialScriptBytes(each, Object.values(GUEST_STEPS)) / 1_000);
  results.push(...compare('the scripts that a guest needs, gzipped', sizes, 'kB', GOAL));
  await withMeetings(checkouts, '127.0.0.1', async (subjects) => {
    // The first guest makes the relay read its files.
    await measureVisits(subjects, FAST, 1);
    results.push(...(await compareVisits(SLOW.name, subjects, SLOW, ROUNDS)));
  });
  return results;
}
