// What lists show of a meeting, derived from the meeting alone: the cache of it can be thrown away at any time.

import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import { isImportSource } from '../../../shared/domain/files/import-source.ts';
import { hasReviewWork } from '../../../shared/domain/follow-up/notes.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { AgendaItem, Day, ItemKind, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../shared/domain/plan/confidential.ts';
import { agendaItems, findItem } from '../../../shared/domain/plan/find-item.ts';
import { itemEstimate, planDay } from '../../../shared/domain/plan/plan-times.ts';
import { collectRegisters, plainText } from '../../../shared/domain/registers/registers.ts';
import { liveLength } from '../../../shared/domain/run/fixed-starts.ts';
import {
  datesOfMeeting,
  daysAsHeld,
  listedZone,
  type MeetingDates,
} from '../../../shared/domain/run/held-dates.ts';
import { heldTimes } from '../../../shared/domain/run/held-times.ts';
import { isTopic } from '../../../shared/domain/run/left-over.ts';
import { isMeetingOver } from '../../../shared/domain/run/meeting-over.ts';
import { deriveRun, type RunState } from '../../../shared/domain/run/run-state.ts';
import { daysAsRun } from '../../../shared/domain/run/running-day.ts';
import type { SeriesFacts } from '../../../shared/domain/series/series-plan.ts';
import type { CalendarDate, Duration, Instant, TimeZone } from '../../../shared/domain/time.ts';
import { latestPublished } from '../../../shared/publish/published.ts';

export interface MeetingSummary extends SeriesFacts, MeetingDates {
  readonly id: MeetingId;
  readonly title: string;
  readonly series: string;
  /** The rule of a meeting that has no series document yet. */
  readonly repeat?: string;
  /** The size and SHA-256, divided by a slash, of the file that it was imported from. */
  readonly original?: string;
  /** A pattern to make meetings from: listed apart, and never live. */
  readonly template: boolean;
  readonly timeZone: TimeZone | null;
  /** Start of the first day, in minutes since its midnight: as planned, unless it was held on another date. */
  readonly startMinutes: number | null;
  /** End of the last day, likewise. */
  readonly endMinutes: number | null;
  /** Its last day was run and ended. */
  readonly isOver: boolean;
  /** Between two of its days: the number of the one to come, from 2 on. */
  readonly nextDay?: number;
  readonly minutes: MinutesState;
  readonly dayCount: number;
  /** Topics and rounds that are not cancelled. */
  readonly itemCount: number;
  readonly actionCount: number;
  readonly actionsDone: number;
  readonly decisionCount: number;
  /** Attendees and guests. */
  readonly peopleCount: number;
  readonly live: LiveItem | null;
  readonly updatedAt: Instant;
  readonly deletedAt: Instant | null;
  /** Joined, and nothing of it has come yet. */
  readonly waiting: boolean;
}

/** `amended`: changed since they were published. `approvedAmended`: since they were approved. */
export type MinutesState = 'none' | 'draft' | 'published' | 'amended' | 'approved' | 'approvedAmended';

/** What runs now, with all that a clock and a day line need. */
export interface LiveItem {
  /** Title of the live item. */
  readonly item: string;
  readonly itemId: ItemId;
  readonly confidential?: boolean;
  readonly kind: ItemKind;
  /** Planned length; `null` without one. */
  readonly planned: Duration | null;
  readonly date: CalendarDate;
  readonly run: RunState;
  /** The live day, cancelled items left out. */
  readonly line: readonly DayLineSegment[];
}

export interface DayLineSegment {
  readonly item: ItemId;
  readonly kind: ItemKind;
  readonly planned: Duration | null;
}

/** All but what the document does not know: whether it was deleted, or is still to come. */
export type MeetingFacts = Omit<MeetingSummary, 'deletedAt' | 'waiting'>;

export function buildFacts(id: MeetingId, record: MeetingRecord, updatedAt: Instant): MeetingFacts {
  const { meta, days, people } = record;
  const { actions, decisions } = collectRegisters(record);
  const items = days.flatMap((day) => day.blocks.flatMap((block) => block.items));
  const run = deriveRun(record.run);
  const nextDay = dayToCome(record, run);
  // Up to 0.10.0, only the attached original tells what a meeting was imported from.
  const original = meta.importedHash
    ? { size: meta.importedSize, sha256: meta.importedHash }
    : record.attachments.find(isImportSource);
  return {
    id,
    title: meta.title,
    series: meta.series,
    ...(meta.repeat && { repeat: meta.repeat }),
    ...(original?.sha256 && { original: `${original.size}/${original.sha256}` }),
    // Lists pass over a closed session as they do over a series document.
    template: meta.template || meta.kind === 'closed',
    timeZone: meta.timeZone,
    ...datesOfMeeting(record),
    startMinutes: minutesOf(days[0], 'start', record, run),
    endMinutes: minutesOf(days.at(-1), 'end', record, run),
    isOver: !meta.template && isMeetingOver(days, run),
    ...(nextDay !== null && { nextDay }),
    minutes: minutesState(record),
    dayCount: days.length,
    itemCount: items.filter(isTopic).length,
    actionCount: actions.length,
    actionsDone: actions.filter(({ action }) => action.attrs.status === 'done').length,
    decisionCount: decisions.length,
    peopleCount: people.filter(({ kind }) => kind === 'attendee' || kind === 'guest').length,
    live: meta.template ? null : findLive(record, run),
    updatedAt,
  };
}

/** A day that was timed only before its date was a rehearsal. */
function dayToCome({ days, meta }: MeetingRecord, run: RunState): number | null {
  if (run.phase !== 'ended' || days.length < 2) return null;
  const held = heldTimes(days, run, listedZone({ meta }));
  const count = days.findLastIndex(({ id, date }) => (held.get(id)?.date ?? '') >= date) + 1;
  return count > 0 && count < days.length ? count + 1 : null;
}

function minutesOf(
  day: Day | undefined,
  edge: 'start' | 'end',
  record: MeetingRecord,
  run: RunState,
): number | null {
  if (!day) return null;
  const { days, meta } = record;
  const zone = listedZone({ meta });
  const held = heldTimes(days, run, zone).get(day.id);
  if (!held || daysAsHeld<Day>(record, zone).includes(day)) return planDay(day, meta.timeZone)[edge];
  const at = held[edge];
  return at && wallTime(at, zone).minutes;
}

function minutesState(record: MeetingRecord): MinutesState {
  const published = latestPublished(record);
  if (published?.approved) return published.approved.isAmended ? 'approvedAmended' : 'approved';
  if (published) return published.isAmended ? 'amended' : 'published';
  return hasReviewWork(record) ||
    agendaItems(record.days).some((item) => plainText(item.minutes).trim() !== '')
    ? 'draft'
    : 'none';
}

function findLive({ days, meta }: MeetingRecord, run: RunState): LiveItem | null {
  if (run.item === null || run.phase === 'ended') return null;
  const zone = listedZone({ meta });
  for (const day of daysAsRun(days, run, zone)) {
    const items = day.blocks.flatMap((block) => block.items);
    const item = items.flatMap(withSlots).find(({ id }) => id === run.item);
    if (item) return { ...describeLive(day, item, items, run), planned: liveLength(days, run, zone) };
  }
  // The item was deleted while it ran, and the meeting goes on.
  const day = run.stays.flatMap(({ item }) => findItem(days, item)?.day ?? []).at(-1) ?? days[0];
  const untimed = { item: '', kind: 'topic', planned: null, line: [] } as const;
  return day ? { ...untimed, itemId: run.item, date: day.date, run } : null;
}

function describeLive(
  day: Day,
  item: AgendaItem,
  items: readonly AgendaItem[],
  run: RunState,
): Omit<LiveItem, 'planned'> {
  return {
    item: item.title,
    itemId: item.id,
    ...(confidentialItems([day]).has(item.id) && { confidential: true }),
    kind: item.kind,
    date: day.date,
    run,
    line: items
      .filter(({ cancelled }) => cancelled === null)
      .map((each) => ({ item: each.id, kind: each.kind, planned: itemEstimate(each)?.low ?? null })),
  };
}

function withSlots(item: AgendaItem): readonly AgendaItem[] {
  return [item, ...item.slots.flatMap(withSlots)];
}
