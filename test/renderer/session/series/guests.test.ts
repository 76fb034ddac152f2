// Gus joined by the series' link, and was made a guest of its first meeting. The next one has a confidential item.

import { beforeEach, expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { registerStoreOf } from '../../../../renderer/session/library/register-store.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { guestsWithAccess, readWithheld } from '../../../../renderer/session/meeting/people/guests.ts';
import { joinPeople, listViewers } from '../../../../renderer/session/meeting/people/join-people.ts';
import { spreadGuest } from '../../../../renderer/session/meeting/people/spread-guest.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import type { Member, Room } from '../../../../renderer/session/sync-types.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editPerson } from '../../../../shared/doc/commands/people.ts';
import { WRITER } from '../../../../shared/doc/origins.ts';
import { writeUnattended } from '../../../../shared/doc/people/write-claims.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { ownPersonId } from '../../../../shared/domain/people/claims.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { weekdayOf, weeklyOn } from '../../../../shared/domain/series/recurrence.ts';
import { testPage } from '../test-session.ts';
import { date, NEWS, startDesk, weekly } from './desk.ts';

const GUS = { user: 'u-gus', name: 'Gus', device: 'u-gus' };
const [ID, MEMBERS] = [ownPersonId(GUS.user), [GUS as unknown as Member]];
const TODAY = date('2026-10-27');

beforeEach(() => void testPage());

async function setUp(role: 'edit' | 'view' = 'edit') {
  const desk = await startDesk(TODAY);
  const { library, services } = desk;
  const asGus = { ...services, me: GUS };
  const first = await desk.open(await library.create((doc) => writeRecord(doc, weekly(TODAY))));
  const series = await setRepeat(services, first, weeklyOn(TODAY, [weekdayOf(TODAY)]), new Set([NEWS]));
  const enter = async ({ id, doc, meeting }: OpenMeeting) => {
    const all = await readRegisters(library);
    const visit = { id, doc, all, meeting: meeting.getState(), role: 'guest' } as const;
    await (role === 'edit' ? joinPeople(asGus, visit) : listViewers(services, visit, [GUS]));
  };
  await enter(first);
  // As in a meeting with its own agenda, this change is not passed on to the series.
  writeUnattended(first.doc, (doc) => editPerson(doc, ID, { kind: 'guest' }));
  await spreadGuest(services, first.id, ID);
  await first.dispose();

  /** Opens a meeting of the series as a shared one, with a confidential item. */
  const share = async (id: MeetingId, room: Partial<Room> = {}): Promise<OpenMeeting> => {
    const open = await desk.open(id);
    editItem(open.doc, NEWS, { confidential: true });
    const store = createStore(() => ({ room: { guest: true, invite: {}, ...room } as Room }));
    return { ...open, sync: { ...open.sync, room: store } };
  };
  const seen = async (open: OpenMeeting) => {
    registerStoreOf(library).setState({ all: await readRegisters(library) });
    return {
      named: guestsWithAccess(open, services, MEMBERS).map(({ name }) => name),
      withheld: readWithheld(open, asGus),
    };
  };
  const week = (day: string) => occurrenceId(series, date(day));
  return { ...desk, asGus, first: first.id, series, week, enter, share, seen };
}

const AS_GUEST = { named: ['Gus'], withheld: [NEWS] };
const AS_ATTENDEE = { named: [], withheld: [] };

test.each(['edit', 'view'] as const)(
  'a guest with the series’ link to %s is a guest next week too, before and after he opens that meeting',
  async (role) => {
    const { share, week, seen, enter, services } = await setUp(role);
    const next = await share(week('2026-11-03'));
    expect(await seen(next)).toEqual(AS_GUEST);
    await enter(next);
    expect(await seen(next)).toEqual(AS_GUEST);
    expect(next.meeting.getState().people.at(-1)).toMatchObject({ name: 'Gus', kind: 'named' });
    expect(guestsWithAccess(next, services, MEMBERS)).toMatchObject([{ hasSeries: true }]);
    expect(guestsWithAccess(next, services, []), 'once he is removed').toEqual([]);
  },
);

test.each(['series', 'meeting'])('he is no guest once a %s has made him an attendee', async (where) => {
  const { share, week, seen, series, edit, open, enter } = await setUp();
  if (where === 'series') await edit(series, (doc) => editPerson(doc, ID, { kind: 'attendee' }));
  else {
    const next = await open(week('2026-11-03'));
    await enter(next);
    next.doc.transact(() => editPerson(next.doc, ID, { kind: 'attendee' }), WRITER);
    await next.dispose();
  }
  expect(await seen(await share(week('2026-11-10')))).toEqual(AS_ATTENDEE);
});

test('his page does not show a confidential item while the series is still being read', async () => {
  const { share, week, library, asGus } = await setUp();
  const next = await share(week('2026-11-03'));
  registerStoreOf(library).setState({ all: null });
  expect(readWithheld(next, asGus)).toEqual([NEWS]);
});

test.each(['his own', 'a later'])(
  'an item of %s meeting stays covered for a guest who was removed',
  async (which) => {
    const { share, first, week, seen } = await setUp();
    const open = await share(which === 'his own' ? first : week('2026-11-03'), { ended: 'removed' });
    expect(await seen(open)).toEqual({ named: [], withheld: [NEWS] });
  },
);
