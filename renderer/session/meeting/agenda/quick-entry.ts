// One typed line becomes an agenda item: "10:30 45m Recovery rehearsals @ruya @ben #DOC-118", "break 15", "12:00 lunch
// 1h", "9:00-9:30 Welcome". Reads, creates nothing: who is not yet in the meeting is returned by name.

import { halfWidth } from '../../../../shared/base/half-width.ts';
import { parseTypedClock } from '../../../../shared/domain/calendar/display.ts';
import { currentRegion } from '../../../../shared/domain/calendar/region.ts';
import type { AgendaItem, ItemKind, Person } from '../../../../shared/domain/meeting.ts';
import { isLength } from '../../../../shared/domain/plan/estimate.ts';
import { type TimeOfDay, timeOfDay } from '../../../../shared/domain/time.ts';
import { type Mentions, readMentions } from './mentions.ts';

export type QuickEntry = Pick<Mentions, 'newPeople' | 'unclear'> &
  Pick<AgendaItem, 'kind' | 'start' | 'duration' | 'title' | 'presenters' | 'tickets'>;

const TIME = String.raw`\d{1,2}[:.h]\d{2}(?:\s?[ap]m)?|\d{1,2}\s?[ap]m`;
const BARE_TIME = String.raw`${TIME}|\d{1,2}`;
/** A time alone must look like one; of two with a dash between them the first may be a bare hour: "9-9:30". */
const SPAN = new RegExp(
  String.raw`^(?:from\s+)?(${BARE_TIME})\s*(?:[-–—]|to|till|until)\s*(${TIME})(?=[\s,:]|$)[,:]?`,
  'i',
);
const START = new RegExp(String.raw`^(?:at\s+)?(${TIME})(?=[\s,]|$),?`, 'i');
const TICKET = /(^|\s)#([\p{L}\p{N}][\p{L}\p{N}_-]*)/gu;
const BREAK =
  /^(?:(?:coffee|tea|lunch|dinner|comfort|short|long)\s+)?(?:break|lunch|coffee|tea|dinner|pause)$/i;
const TRANSLATED_BREAK =
  /^(?:(?:kaffee|mittags)pause|mittagessen|pause[- ](?:café|déjeuner)|déjeuner|pausa|descanso|almuerzo)$/i;
const CLOSE = /^(?:close|closing|adjourn|end of (?:the )?(?:day|meeting)|abschluss|clôture|cierre)$/i;
const ROUND = /^(?:round|runde|tour de table|ronda)\s*:\s*(?=\S)/i;
const HALF_DAY = 12 * 60;
const MOST_LENGTH_WORDS = 4;
/** A longer line is prose, and a title as it stands. */
const LONGEST_LINE = 500;

export function parseQuickEntry(line: string, people: readonly Person[]): QuickEntry {
  if (line.length > LONGEST_LINE) return { ...NOTHING, title: line.trim() };
  const { people: presenters, newPeople, unclear, rest: named } = readMentions(line, people);
  const tickets = new Set<string>();
  const plain = named
    .replace(TICKET, (all, before: string, ticket: string, at: number) => {
      // "Merge #20" and "Room #2" make no sense without their number.
      if (/^\d+$/.test(ticket) && splitLength(named.slice(0, at)).duration === '') return all;
      tickets.add(ticket);
      return before;
    })
    .trim();
  const { start, length: spoken, rest } = takeTime(plain);
  const { duration, title } = takeLength(rest.split(/\s+/), start !== null);
  const isRound = ROUND.test(title);
  const kind = isRound ? 'round' : kindOf(title);
  return {
    kind,
    start,
    duration: duration || spoken,
    title: isRound ? title.replace(ROUND, '') : kind === 'topic' ? title : capitalised(title),
    presenters,
    newPeople,
    unclear,
    tickets: [...tickets],
  };
}

/** For a line that has a length and nothing else of an item: times, names and tickets stay in its title. */
export function splitLength(line: string): Pick<QuickEntry, 'title' | 'duration'> {
  const words = line.trim().split(/\s+/);
  const end = words.findLastIndex((word) => !/^[@#]/.test(word)) + 1;
  const { title, duration } = takeLength(words.slice(0, end), false);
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
    const isHalfDayOff = currentRegion().clock === '12' && timeOfDay(to - from) > HALF_DAY;
    const shift = isHalfDayOff && !/m$/i.test(span[1] ?? '') ? HALF_DAY : 0;
    return {
      start: timeOfDay(from < HALF_DAY ? from + shift : from),
      length: String(timeOfDay(to - from - shift)),
      rest: text.slice(span[0].length).trim(),
    };
  }
  const alone = START.exec(halfWidth(text));
  const start = parseTypedClock(alone?.[1] ?? '');
  return { start, length: '', rest: alone && start !== null ? text.slice(alone[0].length).trim() : text };
}

/** The length stands first ("45m Topic") or last ("Topic 45m", "Topic (45 min)"); a bare number only where it can be no
 * part of a title: right after a time, or behind a break. */
function takeLength(words: readonly string[], afterTime: boolean): { duration: string; title: string } {
  const most = Math.min(MOST_LENGTH_WORDS, words.length);
  for (let count = most; count > 0; count -= 1) {
    const first = halfWidth(words.slice(0, count).join(' '));
    const title = words.slice(count).join(' ');
    const isBare = count === 1 && BARE_LENGTH.test(first) && (afterTime || kindOf(title) !== 'topic');
    if (isBare || isLength(first)) return { duration: first, title };
  }
  for (let count = Math.min(most, words.length - 1); count > 0; count -= 1) {
    const last = halfWidth(words.slice(-count).join(' ')).replace(/^\((.*)\)$/, '$1');
    const title = words.slice(0, -count).join(' ').replace(/[,:]$/, '');
    const isBare = count === 1 && BARE_LENGTH.test(last) && kindOf(title) !== 'topic';
    if (isBare || isLength(last)) return { duration: last, title };
  }
  return { duration: '', title: words.join(' ') };
}

const BARE_LENGTH = /^\d{1,3}[?+]?$/;
