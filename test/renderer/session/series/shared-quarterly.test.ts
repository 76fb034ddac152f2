// A meeting that was shared by itself begins a series.

import { beforeEach, expect, test } from 'vitest';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { withoutGuests } from '../../../../renderer/session/meeting/people/without-guests.ts';
import { ensureSeries } from '../../../../renderer/session/series/repeat.ts';
import { listSeries } from '../../../../renderer/session/series/series-list.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { publicationOf } from '../../../../shared/publish/published.ts';
import { person } from '../../../shared/publish/sample-record.ts';
import { ME, testPage } from '../test-session.ts';
import { startDesk, weekly } from './desk.ts';

beforeEach(() => void testPage());

async function setUp() {
  const desk = await startDesk('2026-10-30');
  const people = [person('marco', 'Marco'), person('gus', 'Gus', { kind: 'guest' })];
  const record = { ...weekly('2026-10-27', { title: 'Quarterly, 2026-10-27' }), people };
  return {
    ...desk,
    quarterly: await desk.open(await desk.library.create((doc) => writeRecord(doc, record))),
  };
}

test('the series is offered to those who have joined the meeting, but not to its guest', async () => {
  const { quarterly } = await setUp();
  const members = ['Marco', 'Gus', 'Nina'].map((name) => ({
    key: name,
    user: name,
    name,
    role: 'edit' as const,
  }));
  const offered = withoutGuests(quarterly.doc, quarterly.meeting.getState().people, members);
  expect(offered.map(({ name }) => name)).toEqual(['Marco', 'Nina']);
});

test('somebody who has only the published meeting sees its series under the name that it began with', async () => {
  const { library, quarterly, services } = await setUp();
  const version = { at: services.now(), by: ME.name, ...publicationOf(readRecord(quarterly.doc)) };
  publishMinutes(quarterly.doc, services.newId, version);
  const { seriesId } = await ensureSeries(services, quarterly, { name: '', rules: [], repeats: () => false });
  await quarterly.dispose();
  const listed = async () => listSeries(await listMeetings(library)).map(({ name }) => name);
  expect(await listed()).toEqual(['Quarterly']);
  await library.purge(seriesId);
  expect((await library.read(quarterly.id)).meta).toMatchObject({ seriesId, series: '' });
  expect(await listed()).toEqual(['Quarterly']);
});
