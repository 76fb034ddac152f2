// What a calendar event's new meeting holds.

import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { DayId, MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { derivedIds } from '../../../shared/domain/series/next-id.ts';
import { withReviewItem } from '../../../shared/domain/series/standing.ts';
import { UserError } from '../../../shared/i18n/message.ts';
import { shownLanguage, t } from '../../../shared/i18n/translate.ts';
import { defaultTitles } from '../../../shared/import/default-titles.ts';
import type { FeedEvent } from '../../../shared/ipc/calendar.ts';
import { meetingLanguage } from '../../../shared/publish/labels/meeting-language.ts';
import type { Services } from '../services.tsx';
import { datesOfEvent } from './event-time.ts';

/** Two devices of one person that open the same event get the same ids. */
export async function eventRecord(
  { now, ownZone }: Pick<Services, 'now' | 'ownZone'>,
  event: FeedEvent,
  id: MeetingId,
): Promise<MeetingRecord> {
  const { importFile } = await import('../../../shared/import/import-file.ts');
  const newId = derivedIds(derivedIds(`event/${id}/${event.source}`)());
  const options = { newId, now: now(), timeZone: null, titles: defaultTitles(t), omitsEnd: true };
  const read = await importFile('event.ics', utf8ToBytes(event.source), options);
  if (!read.ok) throw new UserError(read.error.reason);
  const { record } = read.value;
  const more = datesOfEvent(event, (!event.isAllDay && record.meta.timeZone) || ownZone)
    .filter((date) => record.days.every((day) => day.date < date))
    .map((date) => ({ id: newId() as DayId, date, title: '', blocks: [] }));
  return { ...record, days: [...record.days, ...more] };
}

/** With a review, and with the series' ids for the people and items that it knows: claims and confidential marks go by those. */
export function inSeries(record: MeetingRecord, series: MeetingRecord): MeetingRecord {
  const keysOf = ({ people, days }: MeetingRecord): ReadonlyMap<string, string> =>
    new Map<string, string>([
      ...people.map(({ id, name, email }) => [`@${email.toLowerCase() || name}`, id] as const),
      ...agendaItems(days).map(({ id, kind, title }) => [`${kind} ${title}`, id] as const),
    ]);
  const known = keysOf(series);
  // Somebody who was typed in has a name, but no address.
  const byName = (id: string): string | undefined => {
    const name = record.people.find((person) => person.id === id)?.name;
    return record.people.filter((person) => person.name === name).length === 1
      ? known.get(`@${name}`)
      : undefined;
  };
  const ids = new Map<unknown, string>(
    [...keysOf(record)].map(([key, id]) => [id, known.get(key) ?? byName(id) ?? id]),
  );
  const renamed: MeetingRecord = JSON.parse(JSON.stringify(record), (_, value) => ids.get(value) ?? value);
  return withReviewItem(renamed, renamed, meetingLanguage(series, shownLanguage()));
}
