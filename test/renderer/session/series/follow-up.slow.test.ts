// @vitest-environment happy-dom
// Where updates of action items are stored, and what keeps them, over a real library.

import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { movePrivateNotes } from '../../../../renderer/session/library/private-notes.ts';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { registerStoreOf } from '../../../../renderer/session/library/register-store.ts';
import { updateMemory } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { homeOfUpdates, keepUpdates } from '../../../../renderer/session/series/follow-up.ts';
import { leaveSeries, setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import { openReviewNote, readReview, reviewEntriesOf } from '../../../../shared/doc/follow-up/review.ts';
import { writeUpdates } from '../../../../shared/doc/follow-up/updates.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import { writeRichText } from '../../../../shared/doc/texts.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { occurrenceId, taskListId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import { REVIEW_ID } from '../../../../shared/domain/series/standing.ts';
import { withSeries } from '../../../../shared/domain/series/with-series.ts';
import { versionsOf } from '../../../../shared/domain/versions/versions.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../../shared/publish/render-markdown.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import { openVersion } from '../../../../shared/publish/versions/open-version.ts';
import { newId, present } from '../../../shared/doc/peers.ts';
import { action, doc, para } from '../../../shared/publish/sample-record.ts';
import { date, NEWS, startDesk, weekly } from './desk.ts';

const FIRST = 'first' as MeetingId;

async function secondWeek() {
  const desk = await startDesk('2026-10-27');
  await desk.library.create(
    (doc) => writeRecord(doc, weekly('2026-10-27', {}, [action('pay', 'Pay the rent')])),
    { id: FIRST },
  );
  const first = await desk.open(FIRST);
  const series = await setRepeat(
    desk.services,
    first,
    parseRecurrence('2026-10-27/weekly/1'),
    new Set([NEWS]),
  );
  await first.dispose();
  desk.clock.today = '2026-11-03';
  const open = await desk.open(occurrenceId(series, date('2026-11-03')));
  const add = (fields: object) => (doc: typeof open.doc) => {
    const made = {
      id: newId(),
      task: 'pay',
      meeting: FIRST,
      by: '',
      date: '2026-11-03',
      at: desk.services.now(),
      replaces: [],
    };
    return writeUpdates(doc, { add: [{ ...made, field: 'status', to: 'done', ...fields } as never] });
  };
  return { desk, series, open, add };
}

test('an update between meetings goes to the series’ list, unless its members lack the meeting or this device lacks the series', async () => {
  const { desk, series, open } = await secondWeek();
  await open.dispose();
  expect(await homeOfUpdates(desk.services, FIRST)).toBe(taskListId(series));
  await updateMemory(desk.library, series, () => ({ follows: open.id }));
  expect(await homeOfUpdates(desk.services, FIRST)).toBe(FIRST);
  await updateMemory(desk.library, FIRST, () => ({ follows: open.id }));
  expect(await homeOfUpdates(desk.services, FIRST)).toBe(taskListId(series));
  await desk.library.remove(series);
  expect(await homeOfUpdates(desk.services, FIRST)).toBe(FIRST);
});

test.each(['is deleted', 'leaves the series'])(
  'a tick outlasts a reviewing meeting that %s, and its note does not',
  async (how) => {
    const { desk, series, open, add } = await secondWeek();
    add({ inReview: true })(open.doc);
    writeRichText(present(openReviewNote(open.doc, REVIEW_ID, 'pay' as never)), doc(para('Paid')));
    if (how === 'leaves the series') await leaveSeries(desk.services, series, open);
    await open.dispose();
    if (how === 'is deleted')
      await keepUpdates(desk.services, open.id).then(() => desk.library.remove(open.id));
    expect(await desk.tasks()).toMatchObject([{ status: 'done', progress: [] }]);
  },
);

test('the copy of a tick stops counting when its meeting is back and unticks it', async () => {
  const { desk, open, add } = await secondWeek();
  add({ inReview: true })(open.doc);
  await keepUpdates(desk.services, open.id, readRegister(open.id, open.doc));
  open.undo.undo();
  await open.dispose();
  expect(await desk.tasks()).toMatchObject([{ status: 'open' }]);
});

test('notes on a meeting that stays private leave the list before it is shared', async () => {
  const { desk, open, add } = await secondWeek();
  const list = await homeOfUpdates(desk.services, FIRST);
  await desk.edit(list, add({ field: 'note', to: 'ZZhush' }));
  await movePrivateNotes(desk.services, list, new Set([list, FIRST]));
  expect(JSON.stringify(await desk.library.read(FIRST))).not.toContain('ZZhush');
  await movePrivateNotes(desk.services, list, new Set([list, open.id]));
  expect(JSON.stringify(await desk.library.read(list))).not.toContain('ZZhush');
  expect(await desk.tasks()).toMatchObject([{ progress: [{ text: 'ZZhush' }] }]);
});

test('Start records the updates that it has seen, and taking it back forgets them', async () => {
  const { desk, open, add } = await secondWeek();
  await desk.edit(
    await homeOfUpdates(desk.services, FIRST),
    add({ id: 'tick', at: Date.parse('2030-01-01') }),
  );
  await expect
    .poll(() =>
      registerStoreOf(desk.library)
        .getState()
        .all?.registers.some(({ updates }) => updates),
    )
    .toBe(true);
  desk.start(open);
  expect(readRecord(open.doc).seenUpdates).toEqual(['pay', 'tick']);
  appendRunEvent(open.doc, {
    id: newId(),
    at: desk.services.now(),
    by: '',
    type: 'undo',
    event: readRecord(open.doc).run[0]?.id,
  } as never);
  expect(reviewEntriesOf(open.doc).size).toBe(0);
});

test.each([
  ['has the series', []],
  ['is a guest', ['pay']],
])(
  'a colleague who missed a tick records the review only if the chair cannot: the chair %s',
  async (who, listed) => {
    const [chair, colleague] = [await secondWeek(), await secondWeek()];
    await chair.desk.edit(FIRST, chair.add({ inReview: true }));
    if (who === 'is a guest') await chair.desk.library.remove(chair.series);
    for (const { desk } of [chair, colleague])
      registerStoreOf(desk.library).setState({ all: await readRegisters(desk.library) });
    Y.applyUpdate(colleague.open.doc, Y.encodeStateAsUpdate(chair.open.doc));
    chair.open.doc.on('update', (update) => Y.applyUpdate(colleague.open.doc, update));
    chair.desk.start(chair.open);
    expect(Object.keys(readReview(chair.open.doc))).toEqual([]);
    expect(Object.keys(readReview(colleague.open.doc))).toEqual(listed);
  },
);

test('a tick from an earlier review that arrives after End stays out of the later minutes', async () => {
  const { desk, series, open, add } = await secondWeek();
  await open.dispose();
  desk.clock.today = '2026-11-10';
  const third = await desk.open(occurrenceId(series, date('2026-11-10')));
  desk.start(third);
  desk.end(third);
  await desk.edit(open.id, add({ inReview: true }));
  expect(await desk.tasks()).toMatchObject([{ status: 'done' }]);
  const found = seriesOfMeeting(await readRegisters(desk.library), third.id, series);
  const { review } = withSeries(
    readRecord(third.doc),
    readRegister(third.id, third.doc),
    found,
    date('2026-11-10'),
  );
  expect(review?.tasks).toMatchObject([{ id: 'pay', status: 'open' }]);
});

test('minutes that are published while the timer runs keep their updates, and a later mark reaches their guests', async () => {
  const { desk, series, open, add } = await secondWeek();
  const [today, options] = [date('2026-11-03'), defaultPublishOptions('minutes', desk.services.now())];
  desk.start(open);
  await desk.edit(
    await homeOfUpdates(desk.services, FIRST),
    add({ id: 'note', field: 'note', to: 'ZZhush' }),
  );
  await expect
    .poll(() =>
      registerStoreOf(desk.library)
        .getState()
        .all?.registers.some(({ updates }) => updates),
    )
    .toBe(true);
  const own = readRegister(open.id, open.doc);
  const record = withSeries(readRecord(open.doc), own, await desk.series(series), today);
  publishMinutes(open.doc, newId, freezeVersion(record, { by: '', options }));
  expect(readRecord(open.doc).seenUpdates).toEqual(['note', 'pay']);
  await open.dispose();
  const first = await desk.open(FIRST);
  const printedByGuest = async () => {
    const alone = withSeries(await desk.library.read(open.id), own, null, today);
    const version = openVersion(alone, present(versionsOf(alone.publications)[0]));
    return version.ok && renderMarkdown(version.value.record, options).match(/ZZhush/g);
  };
  for (const confidential of [true, false]) {
    editItem(first.doc, NEWS, { confidential });
    await expect.poll(printedByGuest).toEqual(confidential ? null : ['ZZhush']);
  }
});
