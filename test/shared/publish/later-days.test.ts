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
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { openVersion, standingVersion } from '../../../shared/publish/versions/open-version.ts';
import { present } from '../doc/peers.ts';
import { A, C, next, plain, start } from '../domain/presses.ts';
import { importDocument } from '../import/documents.ts';
import { exported, exportedText } from './export-samples.ts';
import { day, decision, doc, emptyRecord, instant, item, NOW, para, person } from './sample-record.ts';
import { ofRevision, renderWebPage } from './whole-meeting.ts';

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

const CLOSE_ABOVE_NOTES = />Close(?:<[^>]*>|\s)*Thanks/;
const ON_THURSDAY = /Buy the van(?:<[^>]*>|\s)*12 March 2026/;

test('a version dates the decision Thursday, and says which item Wednesday did not reach', () => {
  const copy = copyOf({ ...draft, publications: [published] });
  expect(copy).toMatch(ON_THURSDAY);
  expect(copy.match(/Not reached/g)).toHaveLength(1);
  expect(copy).toMatch(CLOSE_ABOVE_NOTES);
});

test('a version that 0.6.0 published reads as it did, and does not count as changed', () => {
  const { revision: _, ...old } = present(thaw(published));
  const copy = copyOf({ ...draft, publications: [{ ...published, frozen: freeze({ ...old, format: 4 }) }] });
  expect(copy).toContain('Buy the van');
  expect(copy).not.toMatch(ON_THURSDAY);
  expect(copy).not.toContain('Not reached');
  expect(copy).not.toMatch(CLOSE_ABOVE_NOTES);
});

test('planned against actual counts the resumed item on each day that it took time from', () => {
  const spent = (ownDayOnly: boolean) =>
    reportRun(draft.days, deriveRun(draft.run), 'UTC' as TimeZone, undefined, ownDayOnly).map(({ sums }) =>
      sums.flatMap((sum) => (sum.spent > 0 ? `${sum.kind} ${minutesOf(sum.spent)}` : [])),
    );
  expect(spent(false)).toEqual([['total 60'], ['otherDays 30', 'total 60']]);
  expect(spent(true)).toEqual([['total 90'], ['total 30']]);
});

test('a day without a roll call is named as that, and not as the only day of those who missed the others', async () => {
  const dates = ['2026-03-10', '2026-03-11', '2026-03-12'];
  const tick = (who: string, date?: string) => ({
    ...{ id: `${who} ${date}` as never, person: who as never },
    ...{ from: instant(`${date}T09:00Z`), to: null, note: '' },
  });
  const record = emptyRecord({
    meta: draft.meta,
    people: [person('ann', 'Ann Lee'), person('bo', 'Bo Ek'), person('cy', 'Cy Holt')],
    days: dates.map((date, i) => day(date, date, [item(`Talk ${i}`, { minutes: doc(para('Fine.')) })])),
    run: dates.flatMap((date, i) => [
      start(`s${i}`, instant(`${date}T09:00Z`), `Talk ${i}` as ItemId),
      plain(`e${i}`, instant(`${date}T10:00Z`), 'end'),
    ]),
    attendance: ['ann', 'bo'].flatMap((who) => [tick(who, dates[0]), tick(who, dates[2])]),
  });
  const text = await exportedText('readable', record);
  expect(text).toContain('**Absent:** Cy Holt (Tue, Thu)');
  expect(text).toContain('**No roll call:** Wed');
  expect(await exportedText('readable', ofRevision(record, 4))).toContain('Cy Holt (only Wed)');
  for (const [format, name] of [
    ['readable', 'a.md'],
    ['docx', 'a.docx'],
  ] as const) {
    const { record: read } = await importDocument(name, (await exported(format, record)).bytes);
    expect(read.people.map((each) => each.name)).toEqual(['Ann Lee', 'Bo Ek', 'Cy Holt']);
  }
});
