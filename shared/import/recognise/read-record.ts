// Puts a meeting together from the sections of a page: people first, since names in texts are told by them; then the agenda;
// then what refers to its items.

import { wallTime } from '../../domain/calendar/zones.ts';
import { BLANK_BLOCK, BLANK_RECORD } from '../../domain/fields/tables.ts';
import type { BlockId, DayId, NewId } from '../../domain/ids.ts';
import type { Day, MeetingRecord, RecordItem } from '../../domain/meeting.ts';
import { asOverview } from '../../domain/overview.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import type { CalendarDate, Instant, TimeZone } from '../../domain/time.ts';
import { calendarDate, findDates } from '../../grammar/dates.ts';
import { markerOf } from '../../grammar/markers.ts';
import { message } from '../../i18n/message.ts';
import type { Correction } from '../corrections/corrections.ts';
import { type DefaultTitles, ENGLISH_TITLES } from '../default-titles.ts';
import { readAgendaLines } from '../paste/paste-lines.ts';
import { checkResult } from '../report/check-result.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import { richDoc } from '../rich-text/rich-blocks.ts';
import type { Page, PageTable } from '../tree/page.ts';
import type { DayDraft } from './agenda/agenda-draft.ts';
import { readAgenda } from './agenda/agenda-reader.ts';
import { buildDays } from './agenda/build-agenda.ts';
import { knownItems } from './agenda/finish-proposal.ts';
import { withPresenters } from './agenda/named-presenters.ts';
import { withPrintedFacts } from './agenda/printed-facts.ts';
import { readProposals } from './agenda/read-proposals.ts';
import { spanAgenda } from './agenda/span-agenda.ts';
import { findHeader, hasTasksOfTopics, startsWithNumbers } from './columns.ts';
import {
  fallbackDate,
  linesOfDate,
  reportOtherDates,
  statedDates,
  statedStart,
} from './dates/date-candidates.ts';
import type { DateOrder } from './dates/date-order.ts';
import { printedZone } from './dates/printed-zone.ts';
import { datesOf, linesOfZone, readPageDates, readTimeZone } from './dates/read-dates.ts';
import { reportDoubts } from './doubts.ts';
import { restAsDetails, splitOverview, withNotesItem, withoutSubtitle } from './keep-rest.ts';
import { fold } from './label-key.ts';
import { openingTime } from './opening-time.ts';
import { readOutcomes, withoutRepeats } from './outcomes/read-outcomes.ts';
import { holdsTimetable, isTimeboxed } from './outline/section-kinds.ts';
import { createPeopleBook, type PeopleBook } from './people/people-book.ts';
import { personEntries } from './people/person-entries.ts';
import { withPrintedItems } from './people/printed-guests.ts';
import { readPeople, surnameFirstIn } from './people/read-people.ts';
import type { Placed, PlacedPage } from './placed-part.ts';
import { readAttachments } from './read-attachments.ts';
import { readLogistics } from './read-logistics.ts';
import { readNextMeetings } from './read-next.ts';

export interface ImportOptions {
  readonly newId: NewId;
  readonly now: Instant;
  /** The zone the user chose; with `null` times stay floating unless the page names a zone exactly. */
  readonly timeZone: TimeZone | null;
  /** The first day, for a document that does not state it. */
  readonly date?: CalendarDate | undefined;
  /** How to read 3/9/2027. */
  readonly dateOrder?: DateOrder | undefined;
  /** How to read a text file that is not valid Unicode; one of `ENCODINGS`. */
  readonly encoding?: string | undefined;
  /** Makes no note of when a calendar event ends. */
  readonly omitsEnd?: boolean;
  /** English unless given. */
  readonly titles?: DefaultTitles;
  /** Applied in order. With them, even none, the result lists the document's lines. */
  readonly corrections?: readonly Correction[] | undefined;
  /** Give the same object each time that one file is read, and it is unpacked only once. */
  readonly cache?: { pages?: Page[] };
}

export function readRecord(placed: PlacedPage, report: ReportDraft, options: ImportOptions): MeetingRecord {
  const { newId, now, titles = ENGLISH_TITLES } = options;
  const { page, lines, resolve } = placed;
  const { roles, keptDate, names = [] } = placed.corrected ?? {};
  const { parts: dated, stated } = statedDates(placed);
  const hasAgenda = dated.some((one) => one.zone === 'agenda' && (!('role' in one) || one.role === 'item'));
  const hasItems = lines.length > 0 || hasAgenda;
  const { overview, rest } = hasItems ? splitOverview(dated) : { overview: [], rest: dated };
  const parts = withNotesItem(rest, hasItems, titles.notes);
  const people = createPeopleBook(newId, report);
  readPeople(parts, people, report, names, roles);
  // Actions may name those whom the user has typed in. A repaired name is known already.
  const isNew = (name: string): boolean =>
    !name.split(' ').some((word) => people.isKnown(people.fullName(word)));
  for (const name of names.filter(isNew)) people.list(name, 'named', {}, 1);
  // Only a plan introduces people beside its topics. In minutes, "(Spring Fair)" is part of the title.
  const takesNames = people.isEmpty() && !isMinutes(placed, true);
  const accepts = (name: string): boolean =>
    people.isKnown(people.fullName(name)) || (takesNames && name.includes(' '));
  const agenda = readAgenda(parts, { report, accepts, roles, isOwn: page.isOwn }, titles.notes);
  const typed = readAgendaLines(lines, { report, accepts });
  typed[0]?.blocks.unshift(...agenda.splice(0).flatMap(({ blocks }) => blocks));
  agenda.push(...typed);
  if (agenda.length === 0 && !parts.some(({ zone }) => zone === 'proposals'))
    agenda.push({ line: 1, label: null, blocks: [] });
  const corrected = datesOf(placed.corrected?.date ?? '', resolve);
  const read = readPageDates(parts, placed.title, placed.titleLine || 1, report, resolve, page.isOwn);
  const dates = corrected.first ? { ...read, ...corrected } : read;
  if (corrected.first && agenda[0]?.label) agenda[0].label = { ...agenda[0].label, date: null, number: 1 };
  const given = dates.first ?? firstLabelled(agenda, placed) ?? options.date;
  // No other date stands in for the meeting's own, even if that one is ambiguous.
  const isAmbiguous =
    !given &&
    [placed.title, ...linesOfZone(parts, 'date').map(({ text }) => text)].some((text) =>
      findDates(text).some((date) => resolve(date).ambiguous),
    );
  const guess = given || isAmbiguous || keptDate === null ? undefined : fallbackDate(stated, placed);
  const found = keptDate === undefined ? (given ?? guess?.date ?? null) : keptDate;
  const firstDay = corrected.first ?? found;
  if (options.corrections && found && !corrected.first) report.assign('date', linesOfDate(placed, found));
  report.assign('title', placed.titleIds ?? []);
  const statedZone = dates.zone ?? (page.isOwn ? printedZone(parts) : null);
  const timeZone = readTimeZone(parts, options.timeZone, statedZone, report);
  const today = wallTime(now, timeZone ?? ('UTC' as TimeZone)).date;
  const from = firstDay ?? today;
  const isRecord = isMinutes(placed, from <= today);
  const isByName = !isMinutes({ ...placed, fileName: '' }, from <= today);
  const doubt = !isRecord || page.isOwn ? undefined : isByName ? report.hint : report.find;
  const printed = page.isOwn ? new Map<string, string>() : undefined;
  const text = { newId, report, people, from: firstDay, resolve, isMinutes: isRecord, doubt, printed };
  const moderators = pageModerators(parts, people, report).map(people.fullName);
  if (page.isInvitation && dates.opening !== null) spanAgenda(agenda, placed.title, page.minutes);
  const isKnown = (name: string): boolean => people.isKnown(name) || moderators.includes(name);
  const drafts = page.isOwn
    ? withPrintedFacts(agenda, { report, moderators, isKnown })
    : withPresenters(agenda, people, report);
  // Quorum's title block sums up the moderators of all blocks.
  const ofBlocks = page.isOwn ? drafts.flatMap(({ blocks }) => blocks.flatMap((one) => one.moderators)) : [];
  const ofMeeting = moderators.filter((name) => !ofBlocks.includes(name));
  const planned = buildDays(drafts, {
    ...text,
    firstDay,
    isAmbiguous,
    today,
    opening:
      dates.opening ??
      (page.isOwn || page.isInvitation
        ? null
        : (statedStart(guess ? [guess, ...stated] : stated, firstDay, report) ??
          openingTime(page, firstDay, isRecord))),
    moderators: ofMeeting,
  });
  if (page.isOwn) for (const name of ofMeeting) people.name(name, 1, 'moderator');
  const used = planned.length > 0 ? planned.map(({ date }) => date) : [from];
  const labelled = [dates.first, dates.last].flatMap((date) =>
    date ? { date, line: dates.line, text: date } : [],
  );
  // The agenda's own days may differ from the date above it.
  const candidates = [guess ?? [], stated, labelled.filter(({ date }) => !used.includes(date))].flat();
  if (firstDay && !corrected.first) reportOtherDates(candidates, placed, used, report);
  const topics = withoutRepeats(planned, parts, text);
  const days = withOutcomes(
    topics,
    readOutcomes(parts, topics, text, titles, roles),
    { date: from, ...(!firstDay && { undated: true }) },
    newId,
  );
  const items = agendaItems(days);
  const proposals = readProposals(parts, knownItems(items), text);
  const attachments = readAttachments(parts, newId, report);
  const logistics = readLogistics(parts, newId, report, page.isOwn);
  const next = readNextMeetings(parts, agenda, newId, report, firstDay, page.isOwn);
  logistics.push(
    ...restAsDetails(
      page.isOwn ? withoutSubtitle(parts, logistics, report) : parts,
      newId,
      report,
      titles,
      dates.hours && items.every(({ duration }) => !duration) ? [dates.hours] : [],
    ),
  );
  // Lines keep their numbers, because the text may refer to them.
  const numbers = [...(printed ?? [])].map(([line, number]) => ({ line, number, at: now, day: firstDay }));
  const record: MeetingRecord = {
    ...BLANK_RECORD,
    meta: {
      ...BLANK_RECORD.meta,
      title: placed.title === '' ? titles.meeting : placed.title,
      series: page.series ?? '',
      ...(page.repeat && { repeat: page.repeat }),
      timeZone,
      createdAt: now,
      ...((isRecord ? !people.isEmpty() : people.hasList()) && {
        importedAs: page.isInvitation ? 'invitation' : isRecord ? 'minutes' : 'agenda',
      }),
    },
    ...asOverview(richDoc(overview, 1, { ...text, doubt: undefined, isAgenda: true })),
    logistics,
    people: page.isOwn ? withPrintedItems(people.finish(), drafts, planned) : people.finish(),
    days,
    proposals,
    attachments,
    ...(numbers.length > 0 && { numbers }),
    next: next.map((meeting) => ({ ...meeting, title: meeting.title || titles.nextMeeting })),
  };
  reportDoubts(record, placed, { titles, doubt, isPast: from < today }, report);
  const isPerson = (name: string): boolean => people.isKnown(people.meant(name));
  const agendaRead = { drafts, days: planned, notesTitle: titles.notes, isMinutes: isRecord, isPerson };
  if (!page.isOwn && !page.isInvitation) checkResult(record, placed, agendaRead, report);
  return record;
}

/** Whether the document records what was said, rather than what is planned. */
function isMinutes({ title, fileName, page, parts, lines }: PlacedPage, isPast: boolean): boolean {
  if (page.isInvitation) return false;
  if (parts.some((placed) => 'role' in placed && placed.role === 'minutes')) return true;
  // Notes are often taken in the agenda, which keeps its title.
  if (isPast && /minutes|protokoll/i.test(fileName)) return true;
  for (const name of [page.series ?? title, fileName].map(fold)) {
    if (/minutes|notes|protokoll|niederschrift|compte.rendu|proces.verbal|\bacta\b/.test(name)) return true;
    if (/agenda|tagesordnung|einladung|ordre du jour|orden del dia/.test(name)) return false;
  }
  if (lines.length > 0)
    return (
      isPast && parts.some(({ zone }) => zone === 'attendees') && lines.some(({ text }) => markerOf(text))
    );
  const agenda = parts.flatMap(({ zone, part }) =>
    zone === 'agenda' && part.kind !== 'heading' ? [part] : [],
  );
  const hasTable = agenda.some(
    (part) => part.kind === 'table' && holdsTimetable([part]) && !startsWithNumbers(part) && !isLog(part),
  );
  return isPast && !hasTable && (parts.some(({ zone }) => zone === 'attendees') || !isTimeboxed(agenda));
}

/** Rows of sentences without headings, or with a column of what came of them. */
function isLog(table: PageTable): boolean {
  const header = findHeader(table);
  const told = table.rows.filter(({ cells }) => cells[1]?.text.endsWith('.'));
  return header ? hasTasksOfTopics(header) && !header.includes('time') : told.length * 2 > table.rows.length;
}

/** The date of the first dated day; a year that it leaves out may stand in the title. */
function firstLabelled(agenda: readonly DayDraft[], { title, resolve }: PlacedPage): CalendarDate | null {
  const year = /\b20\d\d\b/.exec(title)?.[0];
  const date = agenda.map((day) => day.label?.date).find((label) => label && (label.year !== null || year));
  return date ? calendarDate(resolve(date), Number(year)) : null;
}

function pageModerators(parts: readonly Placed[], people: PeopleBook, report: ReportDraft): string[] {
  const isTurned = surnameFirstIn(parts, people);
  return linesOfZone(parts, 'moderators').flatMap((entry) => {
    const entries = personEntries({ ...entry, listed: entry.listed || isTurned(entry.text) });
    report.read(entry.line, entry.text, 'moderator');
    if (entries.some(({ remark }) => remark !== ''))
      report.find('leftover', entry.line, entry.text, message('import.finding.besideChair'));
    for (const { name, email } of entries)
      if (name !== '' && email !== '') people.list(people.fullName(name), 'named', { email }, entry.line);
    return entries.map(({ name }) => name).filter(Boolean);
  });
}

/** Outcomes that stand apart from the agenda come last on the last day. */
export function withOutcomes(
  days: readonly Day<RecordItem>[],
  outcomes: readonly RecordItem[],
  when: Pick<Day, 'date' | 'undated'>,
  newId: NewId,
): readonly Day<RecordItem>[] {
  if (outcomes.length === 0) return days;
  const last = days.at(-1) ?? { id: newId() as DayId, ...when, title: '', blocks: [] };
  const block = last.blocks.at(-1) ?? { id: newId() as BlockId, ...BLANK_BLOCK };
  const blocks = [...last.blocks.slice(0, -1), { ...block, items: [...block.items, ...outcomes] }];
  return [...days.slice(0, -1), { ...last, blocks }];
}
