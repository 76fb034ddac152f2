// The calendar file of a series says what the app does.

import ICAL from 'ical.js';
import { beforeEach, expect, test } from 'vitest';
import type * as Y from 'yjs';
import { prepareOccurrence } from '../../../../renderer/session/series/occurrences.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { addListed } from '../../../../shared/doc/change.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { weeklyOn } from '../../../../shared/domain/series/recurrence.ts';
import { REVIEW_ID } from '../../../../shared/domain/series/standing.ts';
import { withSeries } from '../../../../shared/domain/series/with-series.ts';
import { exportedText } from '../../../shared/publish/export-samples.ts';
import { at } from '../../../shared/publish/sample-record.ts';
import { testPage } from '../test-session.ts';
import { date, NEWS, startDesk, weekly } from './desk.ts';

const FIRST = 'first' as MeetingId;
const TODAY = date('2026-10-27');

beforeEach(() => void testPage());

async function setUp() {
  const desk = await startDesk(TODAY);
  await desk.library.create((doc) => writeRecord(doc, weekly(TODAY)), { id: FIRST });
  const first = await desk.open(FIRST);
  const series = await setRepeat(desk.services, first, weeklyOn(TODAY, [1]), new Set([NEWS]));
  const prepare = async (on: string): Promise<MeetingId> => {
    const id = occurrenceId(series, date(on));
    await prepareOccurrence(desk.services, id);
    return id;
  };
  const file = async ({ id, doc } = first): Promise<string> =>
    exportedText('ics', withSeries(readRecord(doc), readRegister(id, doc), await desk.series(series), TODAY));
  return { ...desk, prepare, file };
}

function firstFour(text: string): readonly string[] {
  const [master, ...exceptions] = ICAL.Component.fromString(text).getAllSubcomponents('vevent');
  const event = new ICAL.Event(master, { exceptions });
  const dates = event.iterator();
  return Array.from({ length: 4 }, () => {
    const { startDate, item } = event.getOccurrenceDetails(dates.next());
    return `${startDate.toString().slice(5, 16)} ${item.summary} ${item.location ?? '-'}`;
  });
}

const addWay = (doc: Y.Doc, kind: 'place' | 'link', value: string) =>
  addListed(doc, 'logistics', kind, { kind, label: '', value, details: '' });

test.each([
  ['title', (doc: Y.Doc) => editMeta(doc, { title: 'Renamed' }), '09:00 Renamed -'],
  ['time', (doc: Y.Doc) => editItem(doc, REVIEW_ID, { start: at(14) }), '14:00 Weekly -'],
  ['place', (doc: Y.Doc) => addWay(doc, 'place', 'Room 4'), '09:00 Weekly Room 4'],
])('a new %s for this and the following meetings leaves the earlier ones', async (_, change, then) => {
  const { open, prepare, file } = await setUp();
  const third = await open(await prepare('2026-11-10'));
  change(third.doc);
  await third.repeats.applyToFollowing();
  for (const from of [undefined, third])
    expect(firstFour(await file(from))).toEqual([
      ...['10-27T09:00 Weekly -', '11-03T09:00 Weekly -'],
      ...[`11-10T${then}`, `11-17T${then}`],
    ]);
});

test('the title of a confidential meeting stays out, and so does the passcode of another one', async () => {
  const { edit, prepare, file } = await setUp();
  await edit(await prepare('2026-11-03'), (doc) => {
    editMeta(doc, { title: 'ZZsecret' });
    return editItem(doc, NEWS, { confidential: true });
  });
  await edit(await prepare('2026-11-10'), (doc) => {
    addWay(doc, 'link', 'https://example.org/j?pwd=ZZcode');
    return true;
  });
  const text = await file();
  expect(text).toContain('URL:https://example.org/j');
  expect(text).not.toContain('ZZ');
});

test('a deleted date is left out until it is restored', async () => {
  const { library, prepare, file } = await setUp();
  const id = await prepare('2026-11-03');
  await library.remove(id);
  expect(await file()).toContain('EXDATE;TZID=America/New_York:20261103T090000');
  await library.restore(id);
  expect(await file()).not.toContain('EXDATE');
});
