// Today's app types and erases on bad lines with an app and a relay of an earlier release, in Node.
import { describe, test } from 'vitest';
import { releaseCheckout } from '../bench/release.ts';
import { playOnBadLines, SEEDS } from '../renderer/sync/relay/bad-lines.ts';
import { buildOf, TODAY } from '../renderer/sync/relay/builds.ts';

describe.each([
  ['0.6.0', buildOf(releaseCheckout('2e3fbcd7'))],
  ['0.8.0', buildOf(releaseCheckout('e2220fb7'))],
])('beside %s', (_, released) => {
  describe.each([
    ['a relay', [TODAY, TODAY, TODAY], released],
    ['an app', [TODAY, TODAY, released], TODAY],
    ['a relay and two apps', [TODAY, released, released], released],
  ])('as %s', (_, apps, server) => {
    test.each(SEEDS)('all converge, and no remaining record has an erased word (seed %i)', (seed) =>
      playOnBadLines(seed, apps, server),
    );
  });
});
