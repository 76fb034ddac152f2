// What the imported meetings say about their series. The card shows it, and `startSeries` stores what the user confirms.

import { compareNames } from '../../../../shared/domain/calendar/region.ts';
import { knownZones, zoneMeant } from '../../../../shared/domain/calendar/zone-search.ts';
import type { MeetingRecord, RecordItem } from '../../../../shared/domain/meeting.ts';
import { mergeSpellings, type SpelledPerson } from '../../../../shared/domain/people/merge-spellings.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import { isFinished } from '../../../../shared/domain/registers/tasks.ts';
import { statedDate } from '../../../../shared/domain/run/held-dates.ts';
import { guessRhythm } from '../../../../shared/domain/series/guess-rhythm.ts';
import type { Recurrence } from '../../../../shared/domain/series/recurrence.ts';
import {
  type CalendarDate,
  type TimeOfDay,
  type TimeZone,
  timeOfDay,
} from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { defaultTitles } from '../../../../shared/import/default-titles.ts';
import { titleKey } from '../../../../shared/import/recognise/title-key.ts';
import { zoneOf } from '../../../../shared/import/recognise/vocabulary.ts';
import type { ActionItemNode } from '../../../../shared/text/rich-text.ts';
import { type SeriesServices, todayIn } from '../../../session/series/series-services.ts';
import type { Candidate } from '../use-duplicates.ts';
import { type AnnouncedMeeting, announcedMeeting } from './announced-meeting.ts';
import { linkAmong } from './link-tasks.ts';

export interface ProposedPerson extends SpelledPerson {
  /** They are expected at the coming meetings. */
  readonly attends: boolean;
}

export interface SeriesProposal {
  /** The meetings, the oldest first. */
  readonly records: readonly MeetingRecord[];
  readonly dates: readonly CalendarDate[];
  readonly rule: Recurrence | null;
  readonly start: TimeOfDay | null;
  readonly timeZone: TimeZone;
  readonly announced: AnnouncedMeeting | null;
  readonly people: readonly ProposedPerson[];
  /** The recent meeting that has most of the recurring items, without its other items. */
  readonly usual: MeetingRecord;
  /** The number of open action items that may be closed. */
  readonly oldTasks: number;
  /** The date of the last meeting that has been held. Action items that were last listed before it are old. */
  readonly lastHeld: CalendarDate | null;
}

/** Teams change, so only the latest meetings say what is usual. */
const RECENT = 6;
/** Other spellings and addresses are looked for further back. */
const SEARCHED = 24;

/** `null` for fewer than two meetings, and for files that state their own schedule. `apart` are names not to merge. */
export function proposeSeries(
  services: Pick<SeriesServices, 'now' | 'ownZone'>,
  entries: readonly Candidate[],
  apart: readonly string[] = [],
): SeriesProposal | null {
  if (
    entries.some(({ opened: { kind, record } }) => kind !== 'page' || record.meta.repeat || record.schedule)
  )
    return null;
  const dateOf = ({ days }: MeetingRecord): string => statedDate(days[0]) ?? '';
  const sorted = entries.toSorted((a, b) => dateOf(a.opened.record).localeCompare(dateOf(b.opened.record)));
  const records = sorted.map(({ opened }) => opened.record);
  const recent = records.slice(-RECENT);
  const usual = usualMeeting(recent);
  if (!usual || records.length < 2) return null;
  const dates = records.flatMap(({ days }) => statedDate(days[0]) ?? []);
  const timeZone =
    commonest(recent.map(({ meta }) => meta.timeZone)) ?? mentionedZone(services, sorted.slice(-RECENT));
  const today = todayIn(services, timeZone);
  const start = commonest(recent.map(({ days: [day], meta }) => day && planDay(day, meta.timeZone).start));
  const people = proposePeople(records.slice(-SEARCHED), apart);
  const lastHeld = dates.findLast((date) => date <= today) ?? null;
  const lastLines = new Map(
    linkAmong(records, spellingsOf(people)).flatMap((record) =>
      collectRegisters(record).actions.map(
        ({ action: { attrs } }) => [attrs.id, isOldTask(attrs, dateOf(record), lastHeld, today)] as const,
      ),
    ),
  );
  return {
    ...{ records, dates, timeZone, people, usual, lastHeld },
    rule: guessRhythm(dates, today),
    start: start === null ? null : timeOfDay(start),
    announced: announcedMeeting(services, records.at(-1), timeZone, start),
    oldTasks: [...lastLines.values()].filter(Boolean).length,
  };
}

/** Whether an action item is open, was last listed before the last meeting, and is not due later. */
export function isOldTask(
  task: Pick<ActionItemNode['attrs'], 'status' | 'due'>,
  listedOn: string,
  lastHeld: CalendarDate | null,
  today: CalendarDate,
): boolean {
  return !isFinished(task) && listedOn < (lastHeld ?? '') && (task.due ?? '') < today;
}

/** Maps each spelling of a name to the usual one. */
export function spellingsOf(people: readonly SpelledPerson[]): ReadonlyMap<string, string> {
  return new Map(
    people.flatMap(({ person, listings }) =>
      listings.map((each) => [each.person.name, person.name] as const),
    ),
  );
}

/** Returns the most frequent value. The latest one wins a tie. */
function commonest<T>(values: readonly (T | null | undefined)[]): T | null {
  const stated = values.flatMap((value) => value ?? []).reverse() as T[];
  return [...Map.groupBy(stated, (value) => value)].sort((a, b) => b[1].length - a[1].length)[0]?.[0] ?? null;
}

/** Letters such as "CET" fit several zones. The user's own is taken if it is one of them, or if the files name none. */
function mentionedZone(
  { now, ownZone }: Pick<SeriesServices, 'now' | 'ownZone'>,
  entries: readonly Candidate[],
): TimeZone {
  const letters = commonest(
    entries.map(
      ({ opened }) => opened.report.findings.find(({ kind }) => kind === 'time-zone')?.text || null,
    ),
  );
  return (letters ? zoneMeant(knownZones(now(), ownZone), letters, ownZone) : null) ?? ownZone;
}

/** Lists the people of the recent meetings. Those on the last attendance list, or on half of the lists, attend. */
function proposePeople(
  records: readonly MeetingRecord[],
  apart: readonly string[],
): readonly ProposedPerson[] {
  const first = records.length - RECENT;
  const isMember = ({ kind }: { readonly kind: string }): boolean => kind === 'attendee' || kind === 'absent';
  const lists = records.flatMap(({ people }, at) => (at >= first && people.some(isMember) ? at : []));
  return mergeSpellings(
    records.map(({ people }) => people),
    apart,
  )
    .filter(({ listings }) => listings.some(({ list }) => list >= first))
    .map((each) => {
      const on = lists.filter((at) =>
        each.listings.some(({ list, person }) => list === at && isMember(person)),
      );
      return {
        ...each,
        attends: on.length > 0 && (on.at(-1) === lists.at(-1) || on.length * 2 >= lists.length),
      };
    })
    .sort((a, b) => Number(b.attends) - Number(a.attends) || compareNames(a.person.name, b.person.name));
}

/** Whether it is a heading over a meeting's notes, and no topic. An item "Minutes" is where the last ones are approved. */
function headsNotes(title: string): boolean {
  return zoneOf(title) === 'minutes' && titleKey(title) !== 'minutes';
}

function usualMeeting(recent: readonly MeetingRecord[]): MeetingRecord | undefined {
  const { notes, actions, decisions } = defaultTitles(t);
  // The import adds these items for text that stood outside the agenda.
  const added = [notes, actions, decisions, ''].map(titleKey);
  const agendas = recent.map(({ days }) => new Set(agendaItems(days).map(({ title }) => titleKey(title))));
  const recurs = ({ title, kind }: RecordItem): boolean =>
    kind === 'break' ||
    kind === 'close' ||
    (!added.includes(titleKey(title)) &&
      !headsNotes(title) &&
      agendas.filter((titles) => titles.has(titleKey(title))).length * 2 > recent.length);
  const cut = recent.map((record) => ({
    ...record,
    days: record.days.map((day) => ({
      ...day,
      blocks: day.blocks
        .map((block) => ({ ...block, items: block.items.filter(recurs) }))
        .filter(({ items }) => items.length > 0),
    })),
  }));
  return cut.sort((a, b) => agendaItems(a.days).length - agendaItems(b.days).length).at(-1);
}
