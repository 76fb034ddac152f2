// Plans a meeting by hand: in a series that has no rule, or beside the regular meetings of one that has.

import { addNextMeeting, removeNextMeeting } from '../../../shared/doc/commands/next-meetings.ts';
import { command } from '../../../shared/doc/entity.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { seedRecord } from '../../../shared/doc/seed-record.ts';
import { formatDateRange } from '../../../shared/domain/calendar/zones.ts';
import { labelDisputes } from '../../../shared/domain/disputes.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { spreadDays } from '../../../shared/domain/plan/shift-dates.ts';
import { withDayOpenings } from '../../../shared/domain/series/day-openings.ts';
import {
  derivedIds,
  extraMeetingId,
  occurrenceId,
  unusedMeetingId,
} from '../../../shared/domain/series/next-id.ts';
import { withoutPastGuests } from '../../../shared/domain/series/past-guests.ts';
import { planAgain } from '../../../shared/domain/series/plan-again.ts';
import { currentRule } from '../../../shared/domain/series/series-plan.ts';
import { inLanguage, withReviewItem } from '../../../shared/domain/series/standing.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { shownLanguage } from '../../../shared/i18n/translate.ts';
import { detectedLanguage, meetingLanguage } from '../../../shared/publish/labels/meeting-language.ts';
import { listMeetings } from '../library/read-library.ts';
import { spanOf } from './neighbours.ts';
import type { NextChoices } from './next-defaults.ts';
import { ensureSeries, type Held } from './repeat.ts';
import { languageOfMinutes } from './series-language.ts';
import { createDerived, type SeriesServices } from './series-services.ts';

/** Two people who plan it for the same date get one meeting. */
export async function planNext(
  services: SeriesServices,
  from: Held,
  choices: NextChoices,
): Promise<MeetingId> {
  const [first] = choices.dates;
  if (!first) throw new RangeError('The next meeting needs a date');
  const { seriesId } = await ensureSeries(services, from, {
    name: choices.series,
    rules: [],
    repeats: ({ kind }) => kind === 'round',
  });
  const record = readRecord(from.doc);
  const id = await planFrom(services, seriesId, { id: from.id, record }, first, choices);
  // Exports show the next meetings, and published minutes must read as published.
  if (record.publications.length === 0) announce(from, id, choices);
  return id;
}

/** A meeting with its own agenda: that of `like`, or with `null` an empty one for the people of the series. */
export async function planExtra(
  services: SeriesServices,
  seriesId: MeetingId,
  {
    title,
    date,
    like,
  }: { readonly title: string; readonly date: CalendarDate; readonly like: MeetingId | null },
): Promise<MeetingId> {
  const id = like ?? seriesId;
  const stored = labelDisputes(await services.library.read(id));
  const record = like ? stored : { ...stored, days: [], logistics: [] };
  const had = record.days.map((day) => day.date);
  const dates = spreadDays(had, date, Math.max(1, had.length));
  const choices = { entry: null, title, series: record.meta.series, dates, agenda: 'all' } as const;
  return planFrom(services, seriesId, { id, record }, date, choices);
}

async function planFrom(
  services: SeriesServices,
  seriesId: MeetingId,
  from: { readonly id: MeetingId; readonly record: MeetingRecord },
  first: CalendarDate,
  choices: NextChoices,
): Promise<MeetingId> {
  const [{ record }, { entry }] = [from, choices];
  const all = await listMeetings(services.library);
  const plan = all.find((each) => each.id === seriesId)?.plan;
  // The id of an occurrence would merge it with the regular meeting of that date.
  const isExtra = plan !== undefined && currentRule(plan) !== null;
  const wanted = isExtra ? extraMeetingId(from.id, first) : occurrenceId(seriesId, first);
  const used = all.filter(
    ({ id, deletedAt, firstDay, isUntouched }) =>
      id === from.id || isUntouched || deletedAt !== null || firstDay !== first,
  );
  const id = unusedMeetingId(wanted, new Set(used.map((each) => each.id)));
  const next = record.next.filter(
    (other) => other.id !== entry?.id && (spanOf(other.dates)?.first ?? '') > first,
  );
  const { timeZone } = record.meta;
  const language =
    record.meta.language ?? detectedLanguage(record) ?? (await languageOfMinutes(services, seriesId, record));
  const series = all.find((each) => each.id === seriesId)?.series ?? choices.series;
  const how = {
    ...choices,
    series,
    timeZone,
    next,
    template: false,
    prep: false,
    proposals: false,
    createdAt: services.now(),
  };
  const again = planAgain(withoutPastGuests(record), how, derivedIds(`plan/${id}`));
  const spoken = meetingLanguage(record, shownLanguage());
  const reviewed = withReviewItem(again, record, spoken);
  const planned = inLanguage(
    choices.agenda === 'frame'
      ? withDayOpenings(reviewed, record, language ?? spoken, derivedIds(`openings/${id}`))
      : reviewed,
    language,
  );
  const { seriesLanguage } = record.meta;
  const meta = {
    ...planned.meta,
    seriesId,
    ...(!isExtra && { occurrence: first }),
    ...(seriesLanguage && { seriesLanguage }),
  };
  await createDerived(services, id, seriesId, (doc) => seedRecord(doc, { ...planned, meta }));
  return id;
}

/** The announcement gets the new meeting's id, so that it follows a move. */
function announce({ doc }: Held, id: MeetingId, { entry, dates }: NextChoices): void {
  const [first, last] = [dates[0], dates.at(-1)];
  if (`${entry?.id}` === id || !first || !last) return;
  const { title = '', mode = '', note = '' } = entry ?? {};
  command(doc, () => {
    if (entry) removeNextMeeting(doc, entry.id);
    const written = entry && spanOf(entry.dates) ? entry.dates : formatDateRange(first, last);
    addNextMeeting(doc, () => id, { title, mode, note, dates: written });
  });
}
