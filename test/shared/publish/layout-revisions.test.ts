import { expect, test } from 'vitest';
import { FROZEN_FORMAT, thaw } from '../../../shared/domain/versions/frozen.ts';
import { predates, revisionOf } from '../../../shared/publish/layout-revisions.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { emptyRecord, NOW } from './sample-record.ts';

const MINUTES = defaultPublishOptions('minutes', NOW);
const FLAGS = [
  ['detailsAsWays', 'detailsApart', 1],
  ['legacyDates', 'heldDates', 2],
  ['quorumByTicks', 'countedQuorum', 2],
  ['legacyWords', 'plainWords', 2],
  ['legacyDays', 'dayEnds', 5],
  ['legacyRecord', 'tidyRecord', 6],
] as const;

test.for([
  ['a build before 0.3.0', {}, 0],
  ['0.3.0', { hasDetailsApart: true }, 1],
  ['0.4.0', { hasDetailsApart: true, format: 2 }, 2],
  ['0.5.0', { hasDetailsApart: true, format: 3 }, 3],
  ['0.6.0', { hasDetailsApart: true, format: 4 }, 4],
  ['0.7.0', { hasDetailsApart: true, format: 4, hasDayEnds: true }, 5],
  ['0.8.0', { hasDetailsApart: true, format: 4, hasDayEnds: true, hasTidyRecord: true }, 6],
  ['0.9.0', { hasDetailsApart: true, format: 4, hasDayEnds: true, hasTidyRecord: true, revision: 7 }, 7],
  [
    'a later release',
    { hasDetailsApart: true, format: 4, hasDayEnds: true, hasTidyRecord: true, revision: 99 },
    7,
  ],
] as const)('the markers that %s stored give its revision', ([, markers, revision]) => {
  expect(revisionOf({ record: emptyRecord(), layout: {}, ...markers })).toBe(revision);
});

test('a new version stores the format and the markers that 0.8.0 reads', () => {
  expect(FROZEN_FORMAT).toBe(4);
  expect(thaw(freezeVersion(emptyRecord(), { by: '', options: MINUTES }))).toMatchObject({
    format: 4,
    hasDetailsApart: true,
    hasDayEnds: true,
    hasTidyRecord: true,
  });
});

test.for(FLAGS)(
  'the revision gives the default of %s, and the flag overrides it',
  ([flag, change, since]) => {
    const before = { ...MINUTES, layoutRevision: since - 1 };
    const after = { ...MINUTES, layoutRevision: since };
    expect([before, after, MINUTES].map((options) => predates(change, options))).toEqual([
      true,
      false,
      false,
    ]);
    expect(predates(change, { ...before, [flag]: false })).toBe(false);
    const asked = FLAGS.filter(([, each]) => predates(each, { ...MINUTES, [flag]: true }));
    expect(asked).toEqual([[flag, change, since]]);
  },
);

test('a caller’s version format overrides the revision, and sets none of the other flags', () => {
  expect(predates('statedFacts', { ...MINUTES, versionFormat: 2 })).toBe(true);
  expect(predates('statedFacts', { ...MINUTES, versionFormat: 3, layoutRevision: 1 })).toBe(false);
  expect(predates('resumedSpans', { ...MINUTES, versionFormat: 3 })).toBe(true);
  expect(FLAGS.filter(([, change]) => predates(change, { ...MINUTES, versionFormat: 1 }))).toEqual([]);
});
