// Today's app types and erases on bad lines with an app and a relay of release 0.6.0, in Node.
import { describe, test } from 'vitest';
import { releaseCheckout } from '../bench/release.ts';
import { playOnBadLines, SEEDS } from '../renderer/sync/relay/bad-lines.ts';
import { buildOf, TODAY } from '../renderer/sync/relay/builds.ts';

const RELEASED = buildOf(releaseCheckout('2e3fbcd7'));

describe.each([
  ['a relay', [TODAY, TODAY, TODAY], RELEASED],
  ['an app', [TODAY, TODAY, RELEASED], TODAY],
  ['a relay and two apps', [TODAY, RELEASED, RELEASED], RELEASED],
])('with %s of 0.6.0', (_, apps, server) => {
  test.each(SEEDS)('all converge, and no remaining record has an erased word (seed %i)', (seed) =>
    playOnBadLines(seed, apps, server),
  );
});
