// Wednesday's item is resumed on Thursday, and Wednesday's Close has notes although it was never timed.

import { expect, test } from 'vitest';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { timedId } from '../../../shared/domain/run/line-time.ts';
import { minutesOf, reportRun } from '../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { freeze, thaw } from '../../../shared/domain/versions/frozen.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderWebPage } from '../../../shared/publish/render-web-page.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { openVersion, standingVersion } from '../../../shared/publish/versions/open-version.ts';
import { present } from '../doc/peers.ts';
import { A, C, next, plain, start } from '../domain/presses.ts';
import { day, decision, doc, emptyRecord, instant, item, NOW, para } from './sample-record.ts';

const RESUMED = instant('2026-03-12T09:30Z');
const draft = emptyRecord({
  meta: { ...emptyRecord().meta, timeZone: 'UTC' as TimeZone },
  days: [
    day('wed', '2026-03-11', [
      item('a', { minutes: doc(decision(timedId('yes', RESUMED), 'Buy the van')) }),
      item('b'),
      item('close', { kind: 'close', title: '', duration: '', minutes: doc(para('Thanks')) }),
    ]),
    day('thu', '2026-03-12', [item('c')]),
  ],
  run: [
    start('1', instant('2026-03-11T09:00Z'), A),
    plain('2', instant('2026-03-11T10:00Z'), 'end'),
    start('3', instant('2026-03-12T09:00Z'), C),
    next('4', RESUMED, C, 'a' as ItemId),
    plain('5', instant('2026-03-12T10:00Z'), 'end'),
  ],
});
const published = {
  id: 'v' as never,
  ...freezeVersion(draft, { by: '', options: defaultPublishOptions('minutes', NOW) }),
};

/** The copy of the version, which must still stand for the minutes. */
function copyOf(today: MeetingRecord): string {
  const opened = openVersion(today, present(standingVersion(today)));
  if (!opened.ok) throw new Error('The version does not open.');
  return renderWebPage(opened.value.record, { ...opened.value.options, embed: false });
}

const ON_THURSDAY = /Buy the van(?:<[^>]*>|\s)*12 March 2026/;

test('a version dates the decision Thursday, and says which item Wednesday did not reach', () => {
  const copy = copyOf({ ...draft, publications: [published] });
  expect(copy).toMatch(ON_THURSDAY);
  expect(copy.match(/Not reached/g)).toHaveLength(1);
});

test('a version that 0.6.0 published reads as it did, and does not count as changed', () => {
  const { hasDayEnds: _, ...old } = present(thaw(published));
  const copy = copyOf({ ...draft, publications: [{ ...published, frozen: freeze(old) }] });
  expect(copy).toContain('Buy the van');
  expect(copy).not.toMatch(ON_THURSDAY);
  expect(copy).not.toContain('Not reached');
});

test('planned against actual counts the resumed item on each day that it took time from', () => {
  const spent = (ownDayOnly: boolean) =>
    reportRun(draft.days, deriveRun(draft.run), 'UTC' as TimeZone, undefined, ownDayOnly).map(({ sums }) =>
      sums.flatMap((sum) => (sum.spent > 0 ? `${sum.kind} ${minutesOf(sum.spent)}` : [])),
    );
  expect(spent(false)).toEqual([['total 60'], ['otherDays 30', 'total 60']]);
  expect(spent(true)).toEqual([['total 90'], ['total 30']]);
});
