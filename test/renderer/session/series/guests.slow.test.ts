// Gus joined by the series' link, and was made a guest of its first meeting. He is not ticked for a closed session of the next.

import { beforeEach, expect, test } from 'vitest';
import { candidatesIn } from '../../../../renderer/session/closed/candidates.ts';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { joinPeople, listViewers } from '../../../../renderer/session/meeting/people/join-people.ts';
import { spreadGuest } from '../../../../renderer/session/meeting/people/spread-guest.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import type { Member } from '../../../../renderer/session/sync-types.ts';
import { editPerson } from '../../../../shared/doc/commands/people.ts';
import { WRITER } from '../../../../shared/doc/origins.ts';
import { writeUnattended } from '../../../../shared/doc/people/write-claims.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { ownPersonId } from '../../../../shared/domain/people/claims.ts';
import { guestOfSeries, personIdsIn } from '../../../../shared/domain/people/series-guest.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { weekdayOf, weeklyOn } from '../../../../shared/domain/series/recurrence.ts';
import { seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import { testPage } from '../test-session.ts';
import { date, NEWS, startDesk, weekly } from './desk.ts';

const GUS = { user: 'u-gus', name: 'Gus', device: 'u-gus' };
const ID = ownPersonId(GUS.user);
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

  const member: Member = { key: 'gus', user: GUS.user, name: GUS.name, role };
  /** Why he is not ticked by default, and whether that is because the series has him as a guest. */
  const seen = async ({ id, doc, meeting }: OpenMeeting) => {
    const found = seriesOfMeeting(await readRegisters(library), id, series);
    const circle = { members: [member], own: [], guests: [] };
    return {
      doubt: candidatesIn(doc, meeting.getState().people, circle, found)[0]?.doubt,
      isGuest: found !== null && guestOfSeries(found, personIdsIn(found, GUS.user)) !== null,
    };
  };
  const week = (day: string) => occurrenceId(series, date(day));
  return { ...desk, series, week, enter, seen };
}

test.each(['edit', 'view'] as const)(
  'a guest with the series’ link to %s is a guest next week too, before and after he opens that meeting',
  async (role) => {
    const { open, week, seen, enter } = await setUp(role);
    const next = await open(week('2026-11-03'));
    const asGuest = { isGuest: true, doubt: role === 'view' ? 'viewer' : 'guest' };
    expect(await seen(next)).toEqual(asGuest);
    await enter(next);
    expect(await seen(next)).toEqual(asGuest);
    expect(next.meeting.getState().people.at(-1)).toMatchObject({ name: 'Gus', kind: 'named' });
  },
);

test.each(['series', 'meeting'])(
  'a guest is no longer one once a %s has made him an attendee',
  async (where) => {
    const { week, seen, series, edit, open, enter } = await setUp();
    if (where === 'series') await edit(series, (doc) => editPerson(doc, ID, { kind: 'attendee' }));
    else {
      const next = await open(week('2026-11-03'));
      await enter(next);
      next.doc.transact(() => editPerson(next.doc, ID, { kind: 'attendee' }), WRITER);
      await next.dispose();
    }
    expect(await seen(await open(week('2026-11-10')))).toMatchObject({ isGuest: false });
  },
);
