// Gives an occurrence its document when somebody opens it. Until somebody changes it, it follows the standing agenda.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type * as Y from 'yjs';
import { mergedEntries } from '../../../shared/doc/commands/people.ts';
import { readClaims } from '../../../shared/doc/people/read-claims.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { readOrderKeys } from '../../../shared/doc/series/order.ts';
import { seedStanding } from '../../../shared/doc/series/seeds.ts';
import { isUntouched, revisionOf } from '../../../shared/doc/series/untouched.ts';
import { noteWriter } from '../../../shared/doc/writers.ts';
import { addDays } from '../../../shared/domain/calendar/zones.ts';
import { labelDisputes } from '../../../shared/domain/disputes.ts';
import type { MeetingId, PersonId } from '../../../shared/domain/ids.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { ownPersonId } from '../../../shared/domain/people/claims.ts';
import { plannedDayOf } from '../../../shared/domain/run/held-dates.ts';
import { isDerivedId, occurrenceId, unusedMeetingId } from '../../../shared/domain/series/next-id.ts';
import { regularDates } from '../../../shared/domain/series/series-plan.ts';
import { inLanguage, occurrenceRecord } from '../../../shared/domain/series/standing.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import { listMeetings } from '../library/read-library.ts';
import { isReadOnly } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import { seedStored } from '../library/seed-stored.ts';
import { languageOfMinutes } from './series-language.ts';
import { createDerived, editDocument, type SeriesServices, todayIn } from './series-services.ts';

/** How far the address of a meeting that has no document yet is recognised: days back, and occurrences from then on. */
const [DAYS_BACK, MOST] = [35, 400];

export type SeedServices = Pick<SeriesServices, 'library' | 'now' | 'ownZone'>;

/** Without the entries that claims have merged, which follow their claim. */
function mergedIn(doc: Y.Doc): readonly (Person & { mergedInto: PersonId })[] {
  const own = Object.keys(readClaims(doc)).map(ownPersonId);
  return readMeeting(doc).people.flatMap((person) =>
    mergedEntries(doc, person).flatMap((entry) =>
      own.includes(entry.id) ? [] : { ...entry, mergedInto: person.id },
    ),
  );
}

/** What the series gives for a date, as far as this device knows. */
export async function standingFor(
  services: SeedServices,
  series: MeetingId,
  date: CalendarDate,
): Promise<{ revision: number; seed: (doc: Y.Doc) => void }> {
  const { standing, ...source } = await services.library.readWith(series, (doc) => ({
    standing: labelDisputes(readRecord(doc)),
    revision: revisionOf(doc),
    orderKeys: readOrderKeys(doc),
    merged: mergedIn(doc),
  }));
  const planned = occurrenceRecord(series, standing, date, services.now());
  const record = inLanguage(
    planned,
    planned.meta.language ?? (await languageOfMinutes(services, series, planned)),
  );
  const content = JSON.stringify({ ...record, meta: { ...record.meta, createdAt: 0 } });
  const version = bytesToHex(sha256(utf8ToBytes(content))).slice(0, 16);
  const isLate = date < todayIn(services, record.meta.timeZone);
  return {
    revision: source.revision,
    seed: (doc) => seedStanding(doc, record, { ...source, version, isLate }),
  };
}

async function mayPlan({ library }: SeriesServices, series: MeetingId): Promise<boolean> {
  return !isReadOnly((await readMemory(library, series)).room);
}

/** If `id` is an occurrence of a series on this device, makes sure that it can be opened, also offline. */
export async function prepareOccurrence(services: SeriesServices, id: MeetingId): Promise<void> {
  if (!isDerivedId(id)) return;
  const all = await listMeetings(services.library);
  const known = all.find((each) => each.id === id);
  if (known && !known.waiting && !known.isUntouched) return;
  for (const { id: series, plan, timeZone, deletedAt } of all) {
    if (!plan || deletedAt !== null) continue;
    const dates = regularDates(plan, addDays(todayIn(services, timeZone), -DAYS_BACK));
    const date = find(dates, (each) => occurrenceId(series, each) === id);
    if (!date || !(await mayPlan(services, series))) continue;
    const { seed } = await standingFor(services, series, date);
    if (!known) return createDerived(services, id, series, seed);
    return seedStored(services, id, (doc) => isUntouched(doc) && seed(doc));
  }
}

function find(dates: Iterable<CalendarDate>, test: (date: CalendarDate) => boolean): CalendarDate | null {
  let count = 0;
  for (const date of dates) {
    if (test(date)) return date;
    if (++count === MOST) break;
  }
  return null;
}

/** A meeting with the standing agenda on any date, or the one that the series has then. */
export async function addMeeting(
  services: SeriesServices,
  series: MeetingId,
  date: CalendarDate,
): Promise<MeetingId> {
  const all = await listMeetings(services.library);
  const there = all.find(
    (each) =>
      (each.mergedFrom ?? each.seriesId) === series &&
      !each.kind &&
      plannedDayOf(each) === date &&
      each.deletedAt === null,
  );
  if (there && !there.isUntouched) return there.id;
  if (!(await mayPlan(services, series))) throw new UserError(message('app.edit.viewOnly'));
  const used = new Set(
    all.flatMap(({ id, isUntouched, deletedAt }) => (isUntouched && deletedAt === null ? [] : id)),
  );
  const id = unusedMeetingId(occurrenceId(series, date), used);
  await createDerived(services, id, series, (await standingFor(services, series, date)).seed);
  // Off the rule, a meeting that nobody has touched would be listed nowhere.
  await editDocument(services, id, (doc) => touch(doc, services));
  return id;
}

function touch(doc: Y.Doc, { me }: Pick<SeriesServices, 'me'>): true {
  noteWriter(doc, doc.clientID, { user: me.user, name: me.name });
  return true;
}
