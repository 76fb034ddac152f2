// A day's start is stored in its first line. Where the next meeting leaves that line out, a welcome takes its place.

import { BLANK_RECORD_ITEM } from '../fields/tables.ts';
import type { ItemId, NewId } from '../ids.ts';
import type { Language } from '../language.ts';
import type { MeetingRecord, RecordItem } from '../meeting.ts';
import { isClosedSession } from '../plan/confidential.ts';
import { planDay } from '../plan/plan-times.ts';
import { timeOfDay } from '../time.ts';

const TITLES: Readonly<Record<Language, string>> = {
  en: 'Welcome',
  de: 'Begrüßung',
  fr: 'Accueil',
  es: 'Bienvenida',
};
const MINUTES = 5;

/** Gives each day of `record` that would begin later than the same day of `source` a first line at that day's start. */
export function withDayOpenings(
  record: MeetingRecord,
  source: MeetingRecord,
  language: Language,
  newId: NewId,
): MeetingRecord {
  const days = record.days.map((day, index) => {
    const before = source.days[index];
    const [first, ...others] = day.blocks;
    const start = before ? planDay(before, source.meta.timeZone).start : null;
    const free = (planDay(day, record.meta.timeZone).start ?? Number.POSITIVE_INFINITY) - (start ?? 0);
    if (!first || start === null || free <= 0) return day;
    const opening: RecordItem = {
      id: newId() as ItemId,
      ...BLANK_RECORD_ITEM,
      title: TITLES[language],
      // A public item would make the title and moderators of a closed session public.
      confidential: isClosedSession(first),
      start: timeOfDay(start),
      duration: `${Math.min(MINUTES, free)} min`,
    };
    return { ...day, blocks: [{ ...first, items: [opening, ...first.items] }, ...others] };
  });
  return { ...record, days };
}
