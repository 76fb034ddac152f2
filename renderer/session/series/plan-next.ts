// Creates the next meeting of a series. What it carries over stays open, and unchanged, in the meeting before.

import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { addNextMeeting, removeNextMeeting } from '../../../shared/doc/commands/next-meetings.ts';
import { command } from '../../../shared/doc/entity.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { seedRecord } from '../../../shared/doc/seed-record.ts';
import { addDays, formatDateRange, wallTime } from '../../../shared/domain/calendar/zones.ts';
import { labelDisputes } from '../../../shared/domain/disputes.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { withOwnMarks } from '../../../shared/domain/plan/confidential.ts';
import {
  carryOver,
  findLeftOver,
  idsTaken,
  type LeftOver,
} from '../../../shared/domain/series/carry-over.ts';
import {
  derivedIds,
  isDerivedId,
  nextMeetingId,
  unusedMeetingId,
} from '../../../shared/domain/series/next-id.ts';
import { planAgain } from '../../../shared/domain/series/plan-again.ts';
import { advance, formatRecurrence, parseRecurrence } from '../../../shared/domain/series/recurrence.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { meetingLanguage } from '../../../shared/publish/labels/meeting-language.ts';
import type { Library } from '../../storage/library.ts';
import type { MeetingSummary } from '../../storage/meeting-summary.ts';
import { inheritSeries } from '../access/series-link.ts';
import { type EditMeeting, type EditServices, editStored } from '../library/edit-stored.ts';
import { inheritPublishChoices } from '../library/exports/publish-settings.ts';
import type { Services } from '../services.tsx';
import { neighboursOf, spanOf } from './neighbours.ts';
import { defaultChoices, type NextChoices } from './next-defaults.ts';
import { rememberPlanned } from './planned.ts';

export type SeriesServices = EditServices & Pick<Services, 'ownZone'>;

export interface Predecessor {
  readonly id: MeetingId;
  readonly record: MeetingRecord;
  readonly edit: EditMeeting;
  /** What later meetings have got already (idsTaken). */
  readonly taken: ReadonlySet<string>;
}

export async function planNext(
  services: SeriesServices,
  from: Predecessor,
  choices: NextChoices,
): Promise<MeetingId> {
  const { library, now } = services;
  const { record, taken } = from;
  const { entry, dates } = choices;
  const [first] = dates;
  if (!first) throw new RangeError('The next meeting needs a date');
  const id = chooseId(from, entry?.id ?? '', first, await listMeetings(library));
  const next = record.next.filter(
    (other) => other.id !== entry?.id && (spanOf(other.dates)?.first ?? '') > first,
  );
  const planned = planAgain(
    { ...record, proposals: withOwnMarks(record).proposals.filter((proposal) => !taken.has(proposal.id)) },
    { ...choices, timeZone: record.meta.timeZone, template: false, prep: false, next, createdAt: now() },
    derivedIds(`plan/${id}`),
  );
  const rule = parseRecurrence(record.meta.repeat);
  // A date up to three days after an occurrence stands in for it.
  const meta = {
    ...planned.meta,
    ...(rule && { repeat: formatRecurrence(advance(rule, addDays(first, -4))) }),
  };
  const left = findLeftOver(labelDisputes(record), taken);
  const made = carry(id, { ...planned, meta }, record, {
    actions: choices.actions ? left.actions : [],
    unreached: choices.topics && choices.agenda !== 'all' ? left.unreached : [],
    remarks: choices.topics ? left.remarks : [],
  });
  await library.create((doc) => seedRecord(doc, made), { id, from: from.id });
  await inheritSeries(library, from.id, id);
  await inheritPublishChoices(library.settings, from.id, choices.series);
  await rememberPlanned(library, from.id, id, record);
  // Exports show the series and the next meetings, and published minutes must read as published.
  if (record.publications.length === 0) await announce(from, id, choices);
  return id;
}

/** The same with every default, for a meeting that is not open. */
export async function planNextStored(services: SeriesServices, id: MeetingId): Promise<MeetingId> {
  const { library, now, ownZone } = services;
  const record = await library.read(id);
  const meetings = (await listMeetings(library)).filter(({ deletedAt }) => deletedAt === null);
  const entry = record.next.find((each) => `${each.id}` === nextMeetingId(id)) ?? null;
  const choices = defaultChoices(
    record,
    entry,
    meetings,
    wallTime(now(), record.meta.timeZone ?? ownZone).date,
  );
  return planNext(services, { id, record, edit: editStored(services), taken: new Set() }, choices);
}

/** Carries over the open actions that were written after `next` was planned; `known` are those from before. */
export async function carryLateActions(
  services: SeriesServices,
  from: MeetingId,
  next: MeetingId,
  known: readonly string[],
): Promise<void> {
  const record = await services.library.read(from);
  const result = await editStored(services)(next, (doc) => {
    const target = readRecord(doc);
    const taken = new Set([...known, ...idsTaken([target])]);
    const { actions } = findLeftOver(labelDisputes(record), taken);
    seedRecord(
      doc,
      carry(next, target, record, { actions, unreached: [], remarks: [] }),
      (id) => !taken.has(id),
    );
    return true;
  });
  if (!result.ok) throw new Error(result.error);
  await rememberPlanned(services.library, from, next, record);
}

/** Deleted ones included. */
export function listMeetings(library: Library): Promise<readonly MeetingSummary[]> {
  return new Promise((resolve) => {
    const stop = library.watch((list) => {
      resolve(list);
      stop();
    });
  });
}

/** By the meeting's position after its predecessor, whatever date each person picked for it. */
function chooseId(
  { id, record }: Predecessor,
  entry: string,
  first: CalendarDate,
  all: readonly MeetingSummary[],
): MeetingId {
  const own = { ...record.meta, id, firstDay: record.days[0]?.date ?? null, lastDay: null };
  const { next } = neighboursOf(
    own,
    record.next,
    all.filter(({ deletedAt }) => deletedAt === null),
  );
  const between = next.filter(
    ({ announced, planned, span }) =>
      (planned || isDerivedId(announced?.id ?? '')) && span && span.last < first,
  );
  const used = new Set<string>(
    [...all, ...record.next.filter((other) => other.id !== entry)].map((each) => each.id),
  );
  return unusedMeetingId(
    isDerivedId(entry) ? (entry as MeetingId) : nextMeetingId(id, between.length + 1),
    used,
  );
}

function carry(id: MeetingId, next: MeetingRecord, from: MeetingRecord, left: LeftOver): MeetingRecord {
  // i18n-ignore: stored in the carried actions, which every device must write alike
  const name = [from.meta.title || 'Untitled meeting', formatDates(from.days.map(({ date }) => date))]
    .filter(Boolean)
    .join(', ');
  return carryOver(
    next,
    from,
    left,
    name,
    derivedIds(`review/${id}`),
    next.meta.language ?? meetingLanguage(from),
  );
}

/** The announcement gets the new meeting's id, which tells the others that it is planned. */
async function announce(
  from: Predecessor,
  id: MeetingId,
  { entry, series, dates }: NextChoices,
): Promise<void> {
  const result = await from.edit(from.id, (doc) =>
    command(doc, () => {
      if (from.record.meta.series === '') editMeta(doc, { series });
      if (`${entry?.id}` === id) return true;
      if (entry) removeNextMeeting(doc, entry.id);
      const { title = '', mode = '', note = '' } = entry ?? {};
      addNextMeeting(doc, () => id, {
        title,
        mode,
        note,
        dates: entry && spanOf(entry.dates) ? entry.dates : formatDates(dates),
      });
      return true;
    }),
  );
  if (!result.ok) console.warn('The next meeting was created but not announced', result.error);
}

function formatDates(dates: readonly CalendarDate[]): string {
  const [first, last] = [dates[0], dates.at(-1)];
  return first && last ? formatDateRange(first, last) : '';
}
