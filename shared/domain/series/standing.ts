// The standing agenda: what a series document holds of a meeting, and the meeting that it gives for a date.

import { BLANK_RECORD_ITEM } from '../fields/tables.ts';
import type { DayId, ItemId, MeetingId } from '../ids.ts';
import type { Language } from '../language.ts';
import type { AgendaItem, Block, Meeting, MeetingRecord, RecordItem } from '../meeting.ts';
import { confidentialItems, isConfidentialSection } from '../plan/confidential.ts';
import { agendaItems } from '../plan/find-item.ts';
import { planDay } from '../plan/plan-times.ts';
import { shiftDays } from '../plan/shift-dates.ts';
import { type CalendarDate, type Instant, timeOfDay } from '../time.ts';
import { withDayOpenings, withPinnedBreaks } from './day-openings.ts';
import { derivedIds, occurrenceId, unusedMeetingId } from './next-id.ts';
import { readsAsOpening } from './opening-title.ts';
import { planAgain } from './plan-again.ts';
import { readsAsReview } from './review-title.ts';
import { undatedName } from './undated-name.ts';

export const REVIEW_ID = 'review' as ItemId;

/** The title is stored in each meeting, in its language. The planner's language counts only while that is unknown. */
export const REVIEW_TITLES: Readonly<Record<Language, string>> = {
  en: 'Review of action items',
  de: 'Stand der Aufgaben',
  fr: 'Revue des actions',
  es: 'Revisión de tareas',
};

/** Releases before 0.3 told it by its title alone. */
export function isReviewItem({ id, kind, title }: Pick<AgendaItem, 'id' | 'kind' | 'title'>): boolean {
  return id === REVIEW_ID || (kind === 'topic' && Object.values(REVIEW_TITLES).includes(title));
}

/** The item that shows the tasks of earlier meetings: the one that Quorum added, or else the team's own. */
export function reviewItemOf<I extends AgendaItem>(items: readonly I[]): I | undefined {
  const held = items.filter(({ cancelled }) => cancelled === null);
  const reviews = held.filter(
    held.some(isReviewItem) ? isReviewItem : ({ kind, title }) => kind === 'topic' && readsAsReview(title),
  );
  return reviews.find(({ confidential }) => !confidential) ?? reviews[0];
}

export function hasSecretReview(days: Meeting['days']): boolean {
  const review = reviewItemOf(agendaItems(days));
  return review !== undefined && confidentialItems(days).has(review.id);
}

/** The user chooses whether it repeats. */
export function isOptional(item: AgendaItem): boolean {
  return (item.kind === 'topic' || item.kind === 'round') && !isReviewItem(item);
}

export interface StandingChoices {
  readonly seriesId: MeetingId;
  readonly name: string;
  readonly language: Language;
  readonly createdAt: Instant;
  /** Asked of topics and rounds only: breaks and the close always repeat. */
  readonly repeats: (item: AgendaItem) => boolean;
}

/**
 * The content of a series document that is made of one of its meetings. One of several days keeps its frame: when each day
 * begins, breaks and closes.
 */
export function standingRecord(source: MeetingRecord, how: StandingChoices): MeetingRecord {
  const review = reviewItemOf(agendaItems(source.days));
  const keeps = (item: RecordItem): boolean =>
    item === review || (isOptional(item) ? how.repeats(item) : !isReviewItem(item));
  const hasFrame = source.days.length > 1;
  const record = planAgain(
    keepingStart(hasFrame ? withPinnedBreaks(source, keeps) : source, (block) => block.items.filter(keeps)),
    {
      ...{ title: undatedName(source.meta.title), series: how.name, timeZone: source.meta.timeZone },
      ...{ template: true, dates: source.days.map(({ date }) => date), createdAt: how.createdAt },
      ...{ agenda: 'all', prep: false, proposals: false, next: [], isStanding: true },
    },
    derivedIds(`standing/${how.seriesId}`),
  );
  const meta = {
    ...record.meta,
    kind: 'series',
    seriesId: how.seriesId,
    seriesLanguage: how.language,
  } as const;
  const reviewed = withReviewItem({ ...record, meta }, source, how.language);
  const used = new Set<string>(agendaItems(reviewed.days).map(({ id }) => id));
  // The id stays the same whatever happens to other days, because versions of the agenda are compared by ids.
  const idFor = (day: DayId): string => {
    const id = derivedIds(`opening/${how.seriesId}/${day}`)();
    return unusedMeetingId(id as MeetingId, used);
  };
  return hasFrame ? withDayOpenings(reviewed, source, how.language, idFor) : reviewed;
}

/** The meeting of a series on its regular `date`, as it is until somebody changes it. */
export function occurrenceRecord(
  seriesId: MeetingId,
  series: MeetingRecord,
  date: CalendarDate,
  createdAt: Instant,
): MeetingRecord {
  const dates = shiftDays(
    series.days.map((day) => day.date),
    date,
  );
  const record = planAgain(
    series,
    {
      ...series.meta,
      ...{ title: series.meta.title || series.meta.series, template: false, createdAt, isStanding: true },
      ...{ dates: dates.length > 0 ? dates : [date], agenda: 'all', prep: true, proposals: false, next: [] },
    },
    derivedIds(`plan/${occurrenceId(seriesId, date)}`),
  );
  const seriesLanguage = series.meta.language ?? series.meta.seriesLanguage;
  return {
    ...record,
    meta: { ...record.meta, seriesId, occurrence: date, ...(seriesLanguage && { seriesLanguage }) },
  };
}

/** The series with an item of `source` made standing, after the standing item that it follows there; or no longer. */
export function withStanding(
  series: MeetingRecord,
  source: MeetingRecord,
  id: ItemId,
  repeats: boolean,
): MeetingRecord {
  const rest = keepingStart(series, ({ items }) => items.filter((item) => item.id !== id));
  const dates = source.days.map(({ date }) => date);
  const how = { ...source.meta, dates, agenda: 'all', prep: false, proposals: false, next: [] } as const;
  const plan = planAgain(source, { ...how, isStanding: true }, derivedIds(`standing/${id}`));
  const all = plan.days.flatMap(({ blocks }) => blocks.flatMap(({ items }) => items));
  const item = all.find((each) => each.id === id);
  if (!repeats || !item) return rest;
  const blocks = rest.days.flatMap((day) => day.blocks);
  const holderOf = (other: RecordItem): Block<RecordItem> | undefined =>
    blocks.find(({ items }) => items.some((each) => each.id === other.id));
  const before = all.slice(0, all.indexOf(item)).findLast(holderOf);
  const target = before ? holderOf(before) : blocks[0];
  const named = new Set(
    agendaItems(plan.days).flatMap((each) =>
      each === item || item.slots.includes(each) ? each.presenters : [],
    ),
  );
  const people = plan.people.filter(
    ({ id }) => named.has(id) && !rest.people.some((known) => known.id === id),
  );
  const place = (target?.items.findIndex((each) => each.id === before?.id) ?? -1) + 1;
  // The review that the series added stays ahead of everything but openings.
  const ahead = target?.items[place];
  const followsReview = ahead?.id === REVIEW_ID && !reviewItemOf(all) && !isOpening(item);
  const placed = followsReview && item.start === ahead.start ? { ...item, start: null } : item;
  return keepingStart({ ...rest, people: [...rest.people, ...people] }, ({ id: block, items }) =>
    block === target?.id ? items.toSpliced(followsReview ? place + 1 : place, 0, placed) : items,
  );
}

function isOpening(item: AgendaItem): boolean {
  return isOptional(item) && readsAsOpening(item.title);
}

/** Adds a review after the items that open the meeting. If there are none, it comes first and begins when `source` did. */
export function withReviewItem(
  record: MeetingRecord,
  source: MeetingRecord,
  language: Language,
): MeetingRecord {
  if (reviewItemOf(agendaItems(record.days))) return record;
  const blocks = record.days[0]?.blocks ?? [];
  // A public item would make the title and moderators of a confidential section public.
  const first = blocks.find((block) => !isConfidentialSection(block)) ?? blocks[0];
  const place = [...(first?.items.map(isOpening) ?? []), false].indexOf(false);
  const start = source.days[0] ? planDay(source.days[0], source.meta.timeZone).start : null;
  // Where items come before the one that is pinned to that time, nobody has said when the meeting begins.
  const isTaken = blocks
    .flatMap(({ items }) => items)
    .some((item, index) => index > 0 && item.start === start);
  const review: RecordItem = {
    id: REVIEW_ID,
    ...BLANK_RECORD_ITEM,
    title: REVIEW_TITLES[language],
    confidential: first !== undefined && isConfidentialSection(first),
    start: place > 0 || isTaken || first !== blocks[0] || start === null ? null : timeOfDay(start),
  };
  return keepingStart(record, ({ id, items }) =>
    id === first?.id ? items.toSpliced(place, 0, review) : items,
  );
}

/** Sets a new meeting's language, if one is known, and translates the review's title unless the team has reworded it. */
export function inLanguage(record: MeetingRecord, language: Language | undefined): MeetingRecord {
  if (!language) return record;
  const translated = (item: RecordItem): RecordItem =>
    item.id === REVIEW_ID && Object.values(REVIEW_TITLES).includes(item.title)
      ? { ...item, title: REVIEW_TITLES[language] }
      : item;
  return keepingStart({ ...record, meta: { ...record.meta, language } }, ({ items }) =>
    items.map(translated),
  );
}

/** Changes the items of each block. A day's start is stored in its first item, so whichever is first now takes it over. */
function keepingStart(
  record: MeetingRecord,
  change: (block: Block<RecordItem>) => readonly RecordItem[],
): MeetingRecord {
  const days = record.days.map((day) => {
    const [was] = day.blocks.flatMap(({ items }) => items);
    const blocks = day.blocks.map((block) => ({ ...block, items: change(block) }));
    const [first] = blocks.flatMap(({ items }) => items);
    const start = first?.start ?? was?.start ?? null;
    const pinned = (item: RecordItem): RecordItem => {
      if (item === first) return { ...item, start };
      return item === was && item.start === start ? { ...item, start: null } : item;
    };
    return { ...day, blocks: blocks.map((block) => ({ ...block, items: block.items.map(pinned) })) };
  });
  return { ...record, days };
}
