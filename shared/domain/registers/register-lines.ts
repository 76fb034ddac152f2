// The action items and decisions of one meeting as plain lines, with its title and people. A cache, derived from the texts.

import { LINE_KINDS, type SimpleKind } from '../../text/line-kinds.ts';
import { isSettled, kindOf } from '../../text/line-nodes.ts';
import type { ActionItemNode, DecisionNode, MotionNode, RichInline } from '../../text/rich-text.ts';
import { readAttendance } from '../attendance/attendance.ts';
import { type ItemAttendance, roomOfDecision } from '../attendance/room-words.ts';
import type { CommentLine } from '../comments/notifications.ts';
import type { Answer } from '../doubts/answers.ts';
import type { Stretches } from '../files/quote-transcript.ts';
import type { LaterNote, ReviewFacts } from '../follow-up/updates.ts';
import type { ActionId, DecisionId, ItemId, MeetingId, PersonId, RemarkId } from '../ids.ts';
import type { MeetingRecord, Person } from '../meeting.ts';
import type { Claims } from '../people/claim.ts';
import type { CallSecrets } from '../plan/call-secrets.ts';
import { confidentialItems } from '../plan/confidential.ts';
import { agendaItems } from '../plan/find-item.ts';
import { datesOfItems, datesOfMeeting, type MeetingDates } from '../run/held-dates.ts';
import { deriveRun } from '../run/run-state.ts';
import type { DayHours, LeftRoom, Venue } from '../series/from-series.ts';
import type { Layout, SeriesFacts } from '../series/series-plan.ts';
import type { TicketDetails } from '../tickets/ticket-details.ts';
import type { CalendarDate, TimeZone } from '../time.ts';
import type { Approval } from '../versions/version-facts.ts';
import type { VotingRules } from '../voting/rules.ts';
import { decisionPoints, type ListPoint } from './decision-lists.ts';
import { type LineNumber, numberText } from './line-numbers.ts';
import { collectRegisters, itemNumbers, keyedNotes, lineText } from './registers.ts';
import type { TopicLine } from './topic-line.ts';

export interface PersonLine extends Pick<Person, 'id' | 'name' | 'shortName' | 'email'> {
  /** Only in lists, and only where it differs: see `withCurrentNames`. */
  readonly currentName?: string;
  /** The ids of the entries that were merged into this one. */
  readonly aliases?: readonly PersonId[];
  /** On no list of the meeting. */
  readonly isMentioned?: boolean;
  readonly isGuest?: boolean;
}

/** Where a line stands in the minutes. */
interface ItemOfLine {
  readonly item: ItemId;
  /** "2.3"; '' for a break, the close and a closed session. */
  readonly itemNumber: string;
  readonly itemTitle: string;
  /** The day on which it was taken up, else the item's planned one. */
  readonly day: CalendarDate;
  /** Exports leave the line out. */
  readonly confidential?: boolean;
}

export interface ProgressLine extends Omit<LaterNote, 'key'> {
  readonly date: CalendarDate | null;
  readonly by: PersonId | null;
  readonly text: string;
  /** The note was written in the review of a later meeting. */
  readonly inReview?: true;
  /** The id of the update that holds the note. Without it, the note is part of the line. */
  readonly update?: string;
}

export const INHERITED = ['status', 'due'] as const;
export type Inherited = (typeof INHERITED)[number];

export interface ActionLine extends ItemOfLine, LineNumber, Omit<ActionItemNode['attrs'], 'id'> {
  readonly id: ActionId;
  readonly text: string;
  /** Addresses that its text and progress notes link to. */
  readonly links: readonly string[];
  /** As written: the oldest first. */
  readonly progress: readonly ProgressLine[];
  /** A copy that a release before 0.3 made, and that nobody has edited (tasks.ts). */
  readonly isUnedited?: boolean;
  /** Of such a copy, edited or not: the details that nobody has set on it. */
  readonly inherits?: readonly Inherited[];
  /** Somebody edited it while the app took it out as out of date. */
  readonly isContested?: boolean;
}

export interface DecisionLine extends ItemOfLine, LineNumber {
  readonly id: DecisionId;
  readonly replaces: DecisionId | null;
  readonly text: string;
  /** The list directly below it, where it ends in a colon. */
  readonly points?: readonly ListPoint[];
  /** Where it is a carried motion. */
  readonly motion?: Omit<MotionNode['attrs'], 'id'>;
  /** Who was in the room, with the meeting's time zone; `null` if attendance was not taken. */
  readonly room: (ItemAttendance & { readonly zone: TimeZone | null }) | null;
}

/** Of any other kind. */
export interface RemarkLine extends ItemOfLine, LineNumber {
  readonly id: RemarkId;
  readonly kind: SimpleKind;
  readonly settled: boolean;
  readonly text: string;
}

export interface RegisterLines extends Omit<MeetingDates, 'lastDay'> {
  readonly title: string;
  readonly series: string;
  readonly template: boolean;
  readonly tracker?: string;
  readonly voting?: VotingRules | null;
  readonly lastDay?: CalendarDate | null;
  readonly people: readonly PersonLine[];
  readonly actions: readonly ActionLine[];
  readonly decisions: readonly DecisionLine[];
  readonly remarks: readonly RemarkLine[];
  /** The numbers of all motions, where there are any. */
  readonly motions?: readonly (LineNumber & { readonly id: DecisionId })[];
}

/** Among those of other meetings. */
export interface MeetingRegister extends RegisterLines, SeriesFacts, ReviewFacts {
  readonly meeting: MeetingId;
  readonly hours?: readonly DayHours[];
  readonly venue?: Venue;
  readonly leftRoom?: readonly LeftRoom[];
  /** What exports of lists remove, since they do not have the meeting's texts. */
  readonly callSecrets?: CallSecrets;
  /** The answers to doubts about its lines, which lists and later reviews honour. */
  readonly answers?: readonly Answer[];
  /** All of its agenda is confidential. Despite the stored name, this does not make it a closed session. */
  readonly isClosed?: true;
  /** The transcripts with confidential talk that its lines have yet to be compared with. */
  readonly secretTalk?: readonly { readonly sha256: string; readonly stretches: Stretches }[];
  /** Of a series: the regular dates whose meetings are deleted on this device. */
  readonly deletedDates?: readonly CalendarDate[];
  /** The series name in its own document, which a later renaming of the series leaves as it is. */
  readonly ownSeries?: string;
  /** It is of a merged series that has a link of its own, whose members may lack the rest. */
  readonly isApart?: boolean;
  readonly isOver?: boolean;
  /** It is over or published: its review is what it has recorded. */
  readonly isFinal?: boolean;
  /** Of its minutes, oldest first. */
  readonly approvals?: readonly (Approval & { readonly version: string })[];
  readonly isPublished?: boolean;
  readonly claims?: Claims;
  /** Only a series document's layout is listed. */
  readonly layout?: Layout;
  readonly ticketCache?: readonly TicketDetails[];
  readonly comments?: readonly CommentLine[];
  readonly topics?: readonly TopicLine[];
}

/** In agenda order. */
export function registerLines(record: MeetingRecord): RegisterLines {
  const { meta, people } = record;
  const { actions, decisions, motions, remarks } = collectRegisters(record);
  const placeOf = placesIn(record);
  const later = new Map(
    record.laterNotes?.map(({ key, ...note }) => [
      key,
      note.change ? note : { ...note, inReview: true as const },
    ]),
  );
  const roomOf = decisions.length === 0 ? null : roomsIn(record);
  const listed = decisions.length === 0 ? null : decisionPoints(record);
  return {
    title: meta.title,
    series: meta.series,
    template: meta.template,
    ...(meta.tracker !== undefined && { tracker: meta.tracker }),
    ...(meta.voting !== undefined && { voting: meta.voting }),
    ...datesOfMeeting(record),
    people: people.map(({ id, name, email }) => ({ id, name, email })),
    actions: actions.flatMap(({ action, item, text, ...number }) => {
      const place = placeOf(item, action.attrs.id);
      if (!place) return [];
      const progress = keyedNotes(action).map(
        ([key, note]): ProgressLine => ({
          ...note.attrs,
          text: lineText(note, meta.language),
          ...later.get(key),
        }),
      );
      const links = linksIn(action.content.flatMap(({ content = [] }) => content));
      return [{ ...action.attrs, ...place, ...number, text, links, progress }];
    }),
    decisions: decisions.flatMap(({ decision, item, text, ...number }) => {
      const place = placeOf(item, decision.attrs.id);
      const own = decision.type === 'motion' ? { replaces: null, motion: decision.attrs } : decision.attrs;
      const room = roomOf?.(item, decision) ?? null;
      const points = listed?.get(decision);
      const words = { text, ...(points?.length && { points }) };
      return place ? [{ id: decision.attrs.id, ...own, ...place, ...number, ...words, room }] : [];
    }),
    ...(motions.length > 0 && {
      motions: motions.map(({ motion, amends, isApart, worded, isDecision, item, text, ...number }) => ({
        id: motion.attrs.id,
        ...number,
      })),
    }),
    remarks: remarks.flatMap(({ remark, item, text, ...number }) => {
      const place = placeOf(item, remark.attrs.id);
      const line = { id: remark.attrs.id, kind: kindOf(remark), settled: isSettled(remark) };
      return place ? [{ ...line, ...place, ...number, text }] : [];
    }),
  };
}

/** "D3", or "M1" for a carried motion. */
export function decisionLabel(line: DecisionLine): string {
  return LINE_KINDS[line.motion ? 'motion' : 'decision'].letter + numberText(line);
}

function placesIn(record: MeetingRecord): (item: ItemId, line: string) => ItemOfLine | undefined {
  // A closed session's item has its number in the open meeting.
  const numbers = record.meta.kind === 'closed' ? null : itemNumbers(record);
  const hidden = confidentialItems(record.days);
  const dates = datesOfItems(record);
  const titles = new Map(agendaItems(record.days).map(({ id, title }) => [id, title]));
  return (item, line) => {
    const day = dates.get(item)?.(line);
    const named = { item, itemNumber: numbers?.get(item) ?? '', itemTitle: titles.get(item) ?? '' };
    return day && { ...named, day, ...(hidden.has(item) && { confidential: true }) };
  };
}

function roomsIn(
  record: MeetingRecord,
): (item: ItemId, line: DecisionNode | MotionNode) => DecisionLine['room'] {
  const attendance = readAttendance(record, deriveRun(record.run).stays);
  const items = new Map(agendaItems(record.days).map((item) => [item.id, item]));
  return (id, line) => {
    const item = items.get(id);
    const room = item && roomOfDecision(record, attendance, item, line);
    return room ? { ...room, zone: record.meta.timeZone } : null;
  };
}

function linksIn(content: readonly RichInline[]): readonly string[] {
  const links = content.flatMap((node) =>
    node.type === 'text'
      ? (node.marks ?? []).flatMap((mark) => ('attrs' in mark ? mark.attrs.href : []))
      : [],
  );
  return [...new Set(links)];
}
