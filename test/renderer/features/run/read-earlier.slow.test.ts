// @vitest-environment happy-dom
// What "Discussed before" shows in the second meeting of a series, over a real library and its search.

import { expect, test } from 'vitest';
import { readEarlier } from '../../../../renderer/features/run/item/read-earlier.ts';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { present } from '../../../shared/doc/peers.ts';
import { decision, para } from '../../../shared/publish/sample-record.ts';
import { date, NEWS, startDesk, weekly } from '../../session/series/desk.ts';

const [FIRST, OTHER, LATER] = ['first', 'other', 'later'] as [MeetingId, MeetingId, MeetingId];

/** Three meetings have an item Roof: the series' first, one of a namesake series, and one that is after the second. */
async function secondMeeting() {
  const desk = await startDesk('2026-10-27');
  const hold = async (id: MeetingId, on: string) => {
    const lines = [para(`Notes of ${id}`), decision(`d-${id}`, `Decided in ${id}`)];
    await desk.library.create((doc) => writeRecord(doc, weekly(on, {}, lines)), { id });
    const open = await desk.open(id);
    editItem(open.doc, NEWS, { title: 'Roof' });
    const series = await setRepeat(desk.services, open, parseRecurrence(`${on}/weekly/1`), new Set([NEWS]));
    await open.dispose();
    return series;
  };
  const seriesId = await hold(FIRST, '2026-10-27');
  await hold(OTHER, '2026-10-28');
  await hold(LATER, '2026-11-05');
  desk.clock.today = '2026-11-03';
  const { id } = await desk.open(occurrenceId(seriesId, date('2026-11-03')));
  const find = async () => {
    const own = { series: 'Weekly', firstDay: date('2026-11-03') };
    return present(
      (await desk.library.search.earlier(id, [{ title: 'Roof', tickets: [] }], undefined, own))[0],
    );
  };
  await expect
    .poll(async () => (await desk.library.search.find({ words: 'Roof Notes', limit: 9 })).meetings)
    .toHaveLength(3);
  const talks = await find();
  const read = async (meeting: MeetingId) => {
    const talk = present(talks.find((each) => each.meeting === meeting));
    const words = present(
      await readEarlier(desk.services, await readRegisters(desk.library), { id, seriesId }, talk),
    );
    return { ...words, minutes: words.minutes && plainText(words.minutes.text) };
  };
  return { desk, talks, read };
}

test('an item of this series shows its minutes and decision, and one of a series of the same name only its title', async () => {
  const { read } = await secondMeeting();
  expect(await read(FIRST)).toEqual({
    title: 'Roof',
    outcome: 'Decided in first',
    minutes: expect.stringContaining('Notes of first'),
  });
  expect(await read(OTHER)).toEqual({ title: 'Roof', outcome: '' });
});

test('a confidential item shows no word, even if it was marked after the search', async () => {
  const { desk, read } = await secondMeeting();
  for (const meeting of [FIRST, OTHER]) {
    await desk.edit(meeting, (doc) => editItem(doc, NEWS, { confidential: true }));
    expect(await read(meeting)).toEqual({ title: null, outcome: '' });
  }
});

test('a meeting that nobody has changed yet is not told of later meetings', async () => {
  const { talks } = await secondMeeting();
  expect(talks.map(({ meeting }) => meeting)).toEqual([OTHER, FIRST]);
});
