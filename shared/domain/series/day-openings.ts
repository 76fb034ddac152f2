// A day's start is stored in its first line. Where the next meeting leaves that line out, a welcome takes its place.

import { BLANK_RECORD_ITEM } from '../fields/tables.ts';
import type { DayId, ItemId } from '../ids.ts';
import type { Language } from '../language.ts';
import type { MeetingRecord, RecordItem } from '../meeting.ts';
import { isConfidentialSection } from '../plan/confidential.ts';
import { planDay } from '../plan/plan-times.ts';
import { timeOfDay } from '../time.ts';

const TITLES: Readonly<Record<Language, string>> = {
  en: 'Welcome',
  de: 'Begrüßung',
  fr: 'Accueil',
  es: 'Bienvenida',
};
const MINUTES = 5;

/** A welcome that was not reached is no topic for another meeting, unless somebody is to present it. */
export function isBareWelcome({ title, presenters }: Pick<RecordItem, 'title' | 'presenters'>): boolean {
  return presenters.length === 0 && Object.values(TITLES).includes(title);
}

/** Pins each break and Close that would come earlier once only the items that `keeps` accepts are left. */
export function withPinnedBreaks(source: MeetingRecord, keeps: (item: RecordItem) => boolean): MeetingRecord {
  const days = source.days.map((day) => {
    const { slots } = planDay(day, source.meta.timeZone);
    let isMoved = false;
    const pinned = (item: RecordItem): RecordItem => {
      if (item.cancelled !== null) return item;
      const planned = slots.get(item.id)?.start ?? null;
      const isFixed = isMoved && planned !== null && (item.kind === 'break' || item.kind === 'close');
      isMoved = !keeps(item) || (isMoved && !isFixed && item.start === null);
      return isFixed ? { ...item, start: timeOfDay(planned) } : item;
    };
    return { ...day, blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(pinned) })) };
  });
  return { ...source, days };
}

/** Gives each day of `record` that would begin later than the same day of `source` a first line at that day's start. */
export function withDayOpenings(
  record: MeetingRecord,
  source: MeetingRecord,
  language: Language,
  idFor: (day: DayId) => string,
): MeetingRecord {
  const days = record.days.map((day, index) => {
    const before = source.days[index];
    const [first, ...others] = day.blocks;
    const start = before ? planDay(before, source.meta.timeZone).start : null;
    const free = (planDay(day, record.meta.timeZone).start ?? Number.POSITIVE_INFINITY) - (start ?? 0);
    if (!first || start === null || free <= 0) return day;
    const opening: RecordItem = {
      id: idFor(day.id) as ItemId,
      ...BLANK_RECORD_ITEM,
      title: TITLES[language],
      // A public item would make the title and moderators of a confidential section public.
      confidential: isConfidentialSection(first),
      start: timeOfDay(start),
      duration: `${Math.min(MINUTES, free)} min`,
    };
    return { ...day, blocks: [{ ...first, items: [opening, ...first.items] }, ...others] };
  });
  return { ...record, days };
}
