import { expect, test } from 'vitest';
import { thaw } from '../../../shared/domain/versions/frozen.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { LATEST_REVISION, revisionOf } from '../../../shared/publish/revisions.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { ended } from './ended-meeting.ts';
import { exportedText } from './export-samples.ts';
import { emptyRecord, NOW } from './sample-record.ts';
import { ofRevision } from './whole-meeting.ts';

test.for([
  ['0.3.0', {}, 1],
  ['0.4.0', { format: 2 }, 2],
  ['0.5.0', { format: 3 }, 3],
  ['0.6.0', { format: 4 }, 4],
  ['0.7.0', { format: 4, hasDayEnds: true }, 5],
  ['0.8.0', { format: 4, hasDayEnds: true, hasTidyRecord: true }, 6],
  ['0.9.0', { format: 4, hasDayEnds: true, hasTidyRecord: true, revision: 7 }, 7],
  ['a release without markers', { format: 5, revision: 8 }, 8],
] as const)('what %s stored gives the revision of its versions', ([, markers, revision]) => {
  expect(revisionOf({ record: emptyRecord(), layout: {}, ...markers })).toBe(revision);
});

test('a new version stores format 6 and the latest revision, and no markers', () => {
  const version = freezeVersion(emptyRecord(), { by: '', options: defaultPublishOptions('minutes', NOW) });
  const { record: _, layout: __, ...rest } = thaw(version) ?? {};
  expect(rest).toEqual({ format: 6, revision: LATEST_REVISION });
});

test.for([
  [1, '4 March 2026'],
  [2, '11 March 2026'],
] as const)('without actual times, revision %i dates a postponed meeting %s', async ([revision, date]) => {
  const held = ended();
  const record = { ...held, days: held.days.map((day) => ({ ...day, date: '2026-03-04' as never })) };
  expect(await exportedText('readable', ofRevision(record, revision), { actualTimes: false })).toContain(
    `**Date:** ${date}`,
  );
});
