// The stored facts behind planned times. added-items.test.ts has items of releases that did not store them.

import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { addItem, editItem } from '../../../shared/doc/commands/items.ts';
import { createMeeting } from '../../../shared/doc/commands/meeting.ts';
import { addEmptyDay, startWithoutAgenda } from '../../../shared/doc/commands/quick-start.ts';
import { appendRunEvent } from '../../../shared/doc/commands/run.ts';
import { copyMeeting } from '../../../shared/doc/copy-meeting.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { rowsOf } from '../../../shared/doc/series/plan-rows.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { planAgain } from '../../../shared/domain/series/plan-again.ts';
import { MINUTE, type TimeZone } from '../../../shared/domain/time.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { date, newId, present } from '../doc/peers.ts';
import { at, instant } from './sample-record.ts';
import { renderWebPage } from './whole-meeting.ts';

const BEGIN = instant('2026-03-10T10:00Z');
const MINUTES = defaultPublishOptions('minutes', instant('2026-03-12T10:00Z'));
const UTC = 'UTC' as TimeZone;

/** The titles of the items for which the minutes state a planned time. */
const planned = (record: MeetingRecord): readonly string[] =>
  renderMarkdown(record, MINUTES).match(/\w+(?=\n\n- Planned)/g) ?? [];

function meeting(createdAt = instant('2026-03-01T09:00Z')) {
  const doc = new Y.Doc();
  createMeeting(doc, { title: 'Board', timeZone: UTC, createdAt });
  const block = present(addEmptyDay(doc, newId, date('2026-03-10')));
  const add = (title: string, fields = {}, to = block) =>
    present(addItem(doc, newId, to, { title, duration: '10', ...fields }));
  const press = (id: string, minute: number, event: object) =>
    appendRunEvent(doc, { id, at: BEGIN + minute * MINUTE, by: '', ...event } as never);
  return { doc, add, press };
}

function withAddedItem() {
  const held = meeting();
  const item = held.add('News', { start: at(10) });
  held.press('start', 0, { type: 'start', item });
  held.add('Roof');
  return { ...held, item };
}

function startedNow(held = meeting()) {
  const item = present(startWithoutAgenda(held.doc, newId, { title: 'Notes', at: BEGIN, by: '', zone: UTC }));
  editItem(held.doc, item, { duration: '10' });
  return { ...held, item };
}

test('an added item stays unplanned when the start is corrected to a later time', () => {
  const { doc, press } = withAddedItem();
  press('fix', 9, { type: 'backdate', event: 'start', to: BEGIN + 5 * MINUTE });
  expect(planned(readRecord(doc))).toEqual(['News']);
});

test('an item from a rehearsal is planned, also if the meeting starts within the minute', () => {
  const { doc, press, item } = withAddedItem();
  press('reset', 0.25, { type: 'undo', event: 'start', reset: true });
  press('again', 0.5, { type: 'start', item });
  expect(planned(readRecord(doc))).toEqual(['News', 'Roof']);
});

test('an item that is added to the second day during the first is planned', () => {
  const { doc, add, press } = withAddedItem();
  const item = add('Budget', { start: at(10) }, present(addEmptyDay(doc, newId, date('2026-03-11'))));
  press('end', 30, { type: 'end' });
  press('second', 24 * 60, { type: 'start', item });
  expect(planned(readRecord(doc))).toEqual(['News', 'Budget']);
});

test('an added item is not reached only if it was there before End', () => {
  const { doc, add, press } = withAddedItem();
  press('end', 30, { type: 'end' });
  add('Afterthought');
  const text = renderWebPage(readRecord(doc), { ...MINUTES, embed: false }).replace(/<[^>]*>/g, ' ');
  expect(text.match(/\w+(?=\s+Not reached)/g)).toEqual(['Roof']);
});

test('a start that somebody sets after Start now is planned', () => {
  const { doc, item } = startedNow();
  editItem(doc, item, { start: at(9, 45) });
  expect(planned(readRecord(doc))).toEqual(['Notes']);
});

test('a meeting from Start now in 0.5.0 has no planned time', () => {
  const record = readRecord(startedNow(meeting(BEGIN)).doc);
  const old = { ...record, days: record.days.map(({ unplannedStart: _, ...day }) => day) };
  expect(planned(old)).toEqual([]);
});

const CASES = [
  ['an added item', withAddedItem, ['News']],
  ['a start without an agenda', startedNow, []],
] as const;

test.each(CASES)('%s has no planned time, also after JSON and Markdown', async (_, make, titles) => {
  const record = readRecord(make().doc);
  expect(planned(record)).toEqual(titles);
  const files = { 'a.json': writeMeetingJson(record), 'a.md': renderMarkdown(record, MINUTES) };
  for (const [name, text] of Object.entries(files)) {
    const options = { newId, now: MINUTES.now, timeZone: null };
    const result = await importFile(name, new TextEncoder().encode(text), options);
    if (!result.ok) throw new Error(result.error.message);
    const reopened = new Y.Doc();
    writeRecord(reopened, result.value.record);
    expect(planned(readRecord(reopened)), name).toEqual(titles);
  }
});

test.each(CASES)('%s is not marked in a duplicate, the next meeting or the series', (_, make) => {
  const [{ doc }, copy] = [make(), new Y.Doc()];
  copyMeeting(doc, copy, BEGIN);
  const record = readRecord(doc);
  const how = { ...record.meta, dates: [date('2026-03-17')], prep: true, proposals: true, next: [] };
  const all = [record, readRecord(copy), planAgain(record, { ...how, agenda: 'all' }, newId), rowsOf(record)];
  expect(all.map((each) => /unplannedStart|addedAfter/.test(JSON.stringify(each)))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
