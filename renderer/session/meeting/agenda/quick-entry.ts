// One typed line becomes an agenda item: "10:30 45m Recovery rehearsals @ruya @ben #DOC-118", "break 15", "12:00 lunch
// 1h", "9:00-9:30 Welcome". Reads, creates nothing: who is not yet in the meeting is returned by name.

import { halfWidth } from '../../../../shared/base/half-width.ts';
import { oneLine } from '../../../../shared/base/one-line.ts';
import { parseTypedClock } from '../../../../shared/domain/calendar/display.ts';
import { currentRegion } from '../../../../shared/domain/calendar/region.ts';
import type { AgendaItem, ItemKind, Person } from '../../../../shared/domain/meeting.ts';
import { type TimeOfDay, timeOfDay } from '../../../../shared/domain/time.ts';
import { personNamed } from '../../../../shared/grammar/known-name.ts';
import {
  type AcceptsName,
  isFullName,
  LONGEST_LINE,
  readEntryLine,
  takeDuration,
  trimDividers,
  withoutMarker,
} from '../../../../shared/import/paste/entry-line.ts';
import type { WrittenTime } from '../../../../shared/import/recognise/dates/times.ts';
import { type Mentions, readMentions } from './mentions.ts';

export type QuickEntry = Pick<Mentions, 'newPeople' | 'unclear'> &
  Pick<AgendaItem, 'kind' | 'start' | 'duration' | 'title' | 'presenters' | 'tickets'> &
  Partial<Pick<AgendaItem, 'presenterNote'>> & {
    /** The start, such as "1:30", does not say which half of the day it is in. */
    readonly isHalfless?: true;
  };

const TIME = String.raw`\d{1,2}[:.h]\d{2}(?:\s?[ap]m)?|\d{1,2}\s?[ap]m`;
const BARE_TIME = String.raw`${TIME}|\d{1,2}`;
/** A time alone must look like one; of two with a dash between them the first may be a bare hour: "9-9:30". */
const SPAN = new RegExp(
  String.raw`^(?:from\s+)?(${BARE_TIME})\s*(?:[-–—]|to|till|until)\s*(${TIME})(?=[\s,:]|$)[,:]?`,
  'i',
);
const START = new RegExp(
  String.raw`^(?:at\s+)?(${TIME})(?=[\s,]|:\s|$)(?! ?[ap]\.m| (?:[-–—→]|to) \d\d?(?:[:.]\d| ?[ap]\.?m| (?!m|h\b|ho?u?r)))`,
  'i',
);
const TICKET = /(^|\s)#([\p{L}\p{N}][\p{L}\p{N}_-]*)/gu;
const BREAK =
  /^(?:(?:coffee|tea|lunch|dinner|comfort|short|long)\s+)?(?:break|lunch|coffee|tea|dinner|pause)$/i;
const TRANSLATED_BREAK =
  /^(?:(?:kaffee|mittags)pause|mittagessen|pause[- ](?:café|déjeuner)|déjeuner|pausa|descanso|almuerzo)$/i;
const CLOSE =
  /^(?:close|closing|adjourn(?:ment)?|end(?: of (?:the )?(?:day|meeting))?|finish|meeting (?:ends|closes|adjourns)|ende|fin|abschluss|clôture|cierre)$/i;
const ROUND = /^(?:round|runde|tour de table|ronda)\s*:\s*(?=\S)/i;
const HALFLESS = /^(?:at |from )?[1-9][:.]\d\d(?!.{0,12}\b[ap]\.?m\b| ?[ap]m|.{0,9}\d[ap]m)/i;
export const HALF_DAY: number = 12 * 60;

/** A paste has its own `accepts`, which knows the names in its other lines. */
export function parseQuickEntry(line: string, people: readonly Person[], accepts?: AcceptsName): QuickEntry {
  if (line.length > LONGEST_LINE) return { ...NOTHING, title: line.trim() };
  const { people: mentioned, newPeople, unclear, rest: named } = readMentions(withoutMarker(line), people);
  const tickets = new Set<string>();
  const plain = named
    .replace(TICKET, (all, before: string, ticket: string, at: number) => {
      // "Merge #20" and "Room #2" make no sense without their number.
      if (/^\d+$/.test(ticket) && splitLength(named.slice(0, at)).duration === '') return all;
      tickets.add(ticket);
      return before;
    })
    .trim();
  const { start, length: spoken, rest } = takeTime(oneLine(plain));
  const isPresenter: AcceptsName = (name, isTimed) =>
    personNamed(name, people) !== undefined ||
    (accepts?.(name, isTimed) ?? (isTimed && people.length === 0 && isFullName(name)));
  const read = readEntryLine(
    start === null ? rest : rest.replace(/^\d\d?[.)] /, ''),
    isPresenter,
    start !== null,
  );
  const words = trimDividers(read.title) || read.title;
  const { duration, title } = read.duration
    ? { ...read, title: words }
    : takeBareLength(words, start !== null && spoken === '');
  const listed = read.presenters.flatMap((name) => personNamed(name, people)?.id ?? []);
  const isRound = ROUND.test(title);
  const kind = isRound ? 'round' : kindOf(title);
  return {
    kind,
    start: start ?? read.time?.start ?? null,
    ...(start !== null && start < HALF_DAY && HALFLESS.test(plain) && { isHalfless: true }),
    duration: duration || spoken || (read.time ? lengthOf(read.time) : ''),
    title: isRound ? title.replace(ROUND, '') : kind === 'topic' ? title : capitalised(title),
    presenters: [...new Set([...mentioned, ...listed])],
    newPeople: [...new Set([...newPeople, ...read.presenters.filter((name) => !personNamed(name, people))])],
    ...(read.presenterNote && { presenterNote: read.presenterNote }),
    unclear,
    tickets: [...tickets],
  };
}

/** For a line that has a length and nothing else of an item: times, names and tickets stay in its title. */
export function splitLength(line: string): Pick<QuickEntry, 'title' | 'duration'> {
  const words = line.trim().split(/\s+/);
  const end = words.findLastIndex((word) => !/^[@#]/.test(word)) + 1;
  const read = takeDuration(words.slice(0, end).join(' '));
  const { title, duration } = read.duration ? read : takeBareLength(read.title, false);
  return title === ''
    ? { title: line.trim(), duration: '' }
    : { title: [title, ...words.slice(end)].join(' '), duration };
}

const NOTHING: QuickEntry = {
  kind: 'topic',
  start: null,
  duration: '',
  title: '',
  presenters: [],
  newPeople: [],
  unclear: [],
  tickets: [],
};

function kindOf(title: string): ItemKind {
  if (BREAK.test(title) || TRANSLATED_BREAK.test(title)) return 'break';
  return CLOSE.test(title) ? 'close' : 'topic';
}

function capitalised(title: string): string {
  return title.slice(0, 1).toUpperCase() + title.slice(1);
}

function takeTime(text: string): { start: TimeOfDay | null; length: string; rest: string } {
  const span = SPAN.exec(halfWidth(text));
  const [from, to] = [parseTypedClock(span?.[1] ?? ''), parseTypedClock(span?.[2] ?? '')];
  if (span && from !== null && to !== null) {
    // "6:30-7:30" and "7-8pm" are one hour on a 12-hour clock, not thirteen.
    const isTwelve = currentRegion().clock === '12' || /pm$/i.test(span[2] ?? '');
    const isHalfDayOff = isTwelve && timeOfDay(to - from) > HALF_DAY;
    const shift = isHalfDayOff && !/m$/i.test(span[1] ?? '') ? HALF_DAY : 0;
    return {
      start: timeOfDay(from < HALF_DAY ? from + shift : from),
      length: lengthOf({
        start: timeOfDay(from + shift),
        end: to,
        halfless: /^[1-6][:.]\d\d$/.test(span[2] ?? '') ? [to] : [],
      }),
      rest: text.slice(span[0].length).trim(),
    };
  }
  const alone = START.exec(halfWidth(text));
  const start = parseTypedClock(alone?.[1] ?? '');
  return { start, length: '', rest: alone && start !== null ? text.slice(alone[0].length).trim() : text };
}

/** "12:30-1:30" is one hour. Any other end that lies shortly before its start is a slip, and gives no duration. */
function lengthOf({ start, end, halfless }: Pick<WrittenTime, 'start' | 'end' | 'halfless'>): string {
  if (end === null) return '';
  const length = timeOfDay(end - start);
  if (end > start || length <= HALF_DAY) return String(length);
  return halfless?.includes(end) ? String(length - HALF_DAY) : '';
}

/** A number without a unit is a duration only where it can be no part of a title: right after a time, or beside a break. */
function takeBareLength(text: string, afterTime: boolean): { duration: string; title: string } {
  const words = text.split(' ');
  for (const at of [0, words.length - 1]) {
    const duration = halfWidth(words[at] ?? '').replace(/^\((.*)\)$/, '$1');
    const title = trimDividers(words.toSpliced(at, 1).join(' '));
    // "10:00 3 ways to save" counts the ways.
    const isCount = /^[1-46-9] \p{Ll}/u.test(text);
    if (/^\d{1,3}[?+]?$/.test(duration) && ((afterTime && at === 0 && !isCount) || kindOf(title) !== 'topic'))
      return { duration, title };
  }
  return { duration: '', title: text };
}
