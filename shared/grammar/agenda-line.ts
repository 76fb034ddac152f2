// The one reader of an agenda's line, whether it is typed, pasted or imported: "09:00–09:30 Budget (Wanda Ferro)",
// "3. Recovery, 45 min", "break 15". A title loses only what becomes a field, its list's numbering, and the punctuation between.

import { halfWidth } from '../base/half-width.ts';
import { oneLine } from '../base/one-line.ts';
import type { ItemKind } from '../domain/meeting.ts';
import { hasRemark, isLength, parseEstimate } from '../domain/plan/estimate.ts';
import { itemKind } from './item-kind.ts';
import { LineRest, type Span } from './line-rest.ts';
import { splitNames } from './names.ts';
import { BULLET, isDottedTime, type List, listOf, numberLength } from './numbering.ts';
import { readTime, takeHours, type WrittenTime } from './times.ts';

export type Field = 'number' | 'time' | 'duration' | 'presenters' | 'cancelled' | 'shorthand' | 'slides';

export interface AgendaLine {
  readonly title: string;
  readonly kind: ItemKind;
  readonly time: WrittenTime | null;
  readonly duration: string;
  readonly presenters: readonly string[];
  readonly presenterNote: string;
  readonly tickets: readonly string[];
  readonly cancelled: boolean;
  /** The text that `spans` point into: the line with single spaces, and without `@` names that `shorthand` took. */
  readonly source: string;
  readonly spans: readonly Span<Field>[];
}

/** Whether a name at the end of a line is a presenter's. `isTimed` is true if the line has a time or a duration. */
export type AcceptsName = (name: string, isTimed: boolean) => boolean;

/** All that may differ between the entrances. */
export interface LineOptions {
  readonly accepts?: AcceptsName;
  /** The line's siblings. Without them, it stands alone. */
  readonly list?: List | undefined;
  /** The fields to read, where the others have their own column, or no place. */
  readonly only?: readonly Field[];
  /** The line may have `@name`, `#ticket`, "Round:" and a bare number of minutes after its time. This takes the names out. */
  readonly shorthand?: (line: string) => string;
  /** Somebody will check the result, so "(cancelled)" cancels the item, "(20 min talk)" is a duration, and the link "slides" goes. */
  readonly isReviewed?: boolean;
  /** For a round's slot, whose presenters may also follow a colon. Gives `null` unless the text is all names of the meeting. */
  readonly slotNames?: (text: string) => readonly string[] | null;
}

type Rest = LineRest<Field>;

/** A longer line is prose, and only its start is read. */
export const LONGEST_LINE = 500;
const MOST_LENGTH_WORDS = 4;
const MOST_PARTS = 80;
/** A dash between two bare numbers belongs to a range. */
const DIVIDER =
  /((?<!(?:^|[([]|[,:–-] )[\d:]+) [-–—|]+ |[,;:] |(?<=[a-z])(?:[,;:/–—]| [-–])(?=\d)| \/ | ?[([]|[)\]]|(?<=[([]\d+ ?(?:m|mins?|minutes)) (?=[A-Z]|(?:with|incl\w*|for|if|plus|then)\b))/;
/** In "Rust in 5 minutes", the duration is part of the sentence. */
const IN_SENTENCE = /^(?:in|to|of|than|after|every|under|within|takes?|the|last|first)$/;
/** "December 12 minutes", "12/5 minutes" and "3 minutes of" are those of an earlier meeting. */
const DATED_MINUTES =
  /(?:\b(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*\.? |\d[/.-])\d+ minutes\b|minutes (?:of|from)$/i;
const CANCELLED =
  /^(?:cancell?ed|dropped|withdrawn) ?[:–—-] ?| ?[([] ?(?:cancell?ed|dropped|withdrawn) ?[)\]]$/i;
const LENGTH_WITH_REMARK =
  /(?<=[([])~?\d[\d.+-]* ?(?:m|mins?|minutes|h|hours?) (?!of |per )\p{Ll}[^()[\]]*?(?=, \p{Lu}|[)\]])/u;
/** The sign of a timebox, as in "<= 10m: Update". */
const AT_MOST = /(?<=^|[([])(?:<=?|≤) ?(?=\d{1,3} ?(?:m|mins?|minutes|h|hours?)(?:[:,]|[)\]]$| [-–—]))/;
const TICKET = /(?:^| )#([\p{L}\p{N}][\p{L}\p{N}_-]*)/gu;
const ROUND = /^(?:round|runde|tour de table|ronda) ?: ?(?=\S)/i;
const NAMES_IN_BRACKETS = / ?[([]([^()[\]]{1,120})[)\]]$/;
const NAMES_BEHIND =
  /(?: (?:[–—]|--?) |,? (presented by|led by|presenter:|speaker:|lead:) )((?:(?! - )[^–—]){2,120})$/i;
/** A wiki's "Unknown User (jdoe)" has brackets of its own. */
const NAMES_OF_SLOT = [/(?:: | (?=@))(.+)$/, / ?\(([^()]*\([^()]*\))\)$/];
const LOOSE_ENDS = [
  /^ /,
  /^(?:[,|–—]|[.:-]+(?= |$)) ?/,
  / $/,
  /(?: [-–—|]+| ?[,:;]| ?\.{4,80}){1,3}$/,
  /(?<= ) /,
];

export function readAgendaLine(line: string, options: LineOptions = {}): AgendaLine {
  const { only, shorthand, isReviewed } = options;
  const isProse = line.length > LONGEST_LINE;
  const source = oneLine(shorthand && !isProse ? shorthand(oneLine(line)) : line);
  const rest: Rest = new LineRest(source);
  const list = options.list ?? listOf(() => [source]);
  const reads = (field: Field): boolean => only?.includes(field) ?? (!isProse || field === 'number');

  if (reads('number')) {
    rest.take(BULLET, 'number');
    rest.cut(0, numberLength(rest.text, list, rest.text !== source), 'number');
  }
  const tickets = shorthand && reads('shorthand') ? takeTickets(rest) : [];
  const start = only && !reads('time') ? null : takeStart(rest, list);
  const cancelled = isReviewed === true && reads('cancelled') && rest.take(CANCELLED, 'cancelled');
  if (isReviewed && reads('slides')) rest.take(/(?<=\S) (?:- slides|\(slides\))$/, 'slides');
  const time = start ?? (reads('time') ? takeInnerTime(rest) : null);
  if (reads('duration')) rest.take(AT_MOST, 'duration');
  const isBareAllowed = shorthand !== undefined && start?.end === null;
  const duration = reads('duration')
    ? (isReviewed && takeRemarked(rest)) || takeDuration(rest) || takeBareLength(rest, isBareAllowed)
    : '';
  if (reads('presenters') && /[\p{L}\p{N}]/u.test(rest.text)) trim(rest);
  const named = reads('presenters') ? takePresenters(rest, options, time !== null || duration !== '') : null;
  const isRound = shorthand !== undefined && rest.take(ROUND, 'shorthand');
  return {
    title: rest.text,
    kind: isRound ? 'round' : itemKind(rest.text),
    time,
    duration,
    presenters: named?.names ?? [],
    presenterNote: named?.notes.join('; ') ?? '',
    tickets,
    cancelled,
    source,
    spans: rest.spans,
  };
}

/** Removes the punctuation that is left at the ends of a title when something beside it is taken out. */
export function trimDividers(title: string): string {
  return LOOSE_ENDS.reduce((text, pattern) => text.replace(pattern, ''), oneLine(title));
}

function trim(rest: Rest): void {
  for (const pattern of LOOSE_ENDS) rest.take(pattern);
}

function cutField(rest: Rest, at: number, length: number, field: Field): void {
  rest.cut(at, length, field);
  trim(rest);
}

function takeTickets(rest: Rest): string[] {
  const tickets: string[] = [];
  for (const { 0: all, 1: ticket = '', index } of [...rest.text.matchAll(TICKET)].reverse()) {
    // "Merge #20" and "Room #2" make no sense without their number.
    if (/^\d+$/.test(ticket) && !takeDuration(new LineRest(rest.text.slice(0, index)))) continue;
    tickets.unshift(ticket);
    rest.cut(index, all.length, 'shorthand');
  }
  rest.take(/^ /);
  return [...new Set(tickets)];
}

function takeStart(rest: Rest, list: List): WrittenTime | null {
  const lead = /^(?:at|from) (?=\d)/i.exec(rest.text)?.[0].length ?? 0;
  const text = halfWidth(rest.text.slice(lead));
  // "Noon meeting" has no time, and neither has a section numbered "10.10".
  if (/^\p{L}+ \p{Ll}/u.test(text) || (/^\d\d\.\d\d(?![ap])/i.test(text) && !isDottedTime(text, list)))
    return null;
  const time = readTime(isDottedTime(text, list) ? text.replace('.', ':') : text);
  if (!time) return null;
  rest.cut(0, lead + time.text.length, 'time');
  rest.take(/^ ?[-:](?!\d|\w+:)/);
  trim(rest);
  if (/^\d\d?[.)] /.test(rest.text)) rest.cut(0, numberLength(rest.text, list), 'number');
  return time;
}

/** A time in brackets, or hours at the end. */
function takeInnerTime(rest: Rest): WrittenTime | null {
  const inner = takePart(rest, 'time', (part, isBracketed) => {
    const time = isBracketed ? readTime(part) : null;
    // "1:30" and "0:10-0:15" are durations.
    return time?.rest === '' && time.start >= (time.end === null || part.includes('h') ? 7 : 1) * 60;
  });
  if (inner) return readTime(inner);
  const { words, hours } = takeHours(rest.text);
  if (!/\p{L}/u.test(words) || /\([^)]*$/.test(words) || hours?.end == null) return null;
  cutField(rest, words.length, rest.text.length - words.length, 'time');
  return hours;
}

/** Takes out the last part between dividers or brackets that `fits`, and returns it; '' if there is none. */
function takePart(rest: Rest, field: Field, fits: (part: string, isBracketed: boolean) => boolean): string {
  const parts = /\d|hour|min/i.test(rest.text) ? rest.text.split(DIVIDER) : [];
  let [at, isBracketed] = [-1, false];
  for (const [index, part] of parts.length > MOST_PARTS ? [] : parts.entries()) {
    if (index % 2 === 1) isBracketed = /[([]/.test(part) || (isBracketed && !/[)\]]/.test(part));
    else if (part.length > 1 && fits(part.trim(), isBracketed)) at = index;
  }
  if (at < 0) return '';
  const [before = '', part = '', after = ''] = [parts[at - 1], parts[at], parts[at + 1]];
  const from = parts.slice(0, at).join('').length;
  const opens = /[([]/.test(before);
  rest.cut(from, part.length, field);
  if (opens) rest.cut(from, after.length);
  if (opens ? /[)\]]/.test(after) : !/[)\]]/.test(before)) rest.cut(from - before.length, before.length);
  rest.take(/ [-–—](?= +[-–—] )/);
  trim(rest);
  return part.trim();
}

/** Without a unit, "(1/2)" and "(2.0)" are no durations. "5M" is an amount of money. */
function isDuration(text: string, isBracketed: boolean): boolean {
  const hasUnit = /\d ?[mh'′]|[\w+?] ?(?:[Mm]in|MIN|[Hh]our|Hr)/.test(text);
  const isBare = isBracketed && /^[0-6]:\d\d|^\d{1,3}[?+]$/.test(text);
  return (hasUnit || isBare) && parseEstimate(text) !== null && !hasRemark(text);
}

/** A duration is set apart by punctuation, or else stands first, last or before a remark. */
function takeDuration(rest: Rest): string {
  const apart = takePart(rest, 'duration', isDuration);
  if (apart) return apart;
  const words = rest.text.split(' ');
  const last = words.findLastIndex((word) => !/^[@#]/.test(word)) + 1;
  const remark = words.findIndex((word, i) => i > 1 && /^[([]|^[-–—]$/.test(word));
  // In "30 minute parking rule 5m", the singular describes the rule.
  const isDescribed = /^\d+[ -](?:minute|hour) /i.test(rest.text);
  for (const end of isDescribed ? [last, remark, null] : [null, last, remark])
    for (let count = MOST_LENGTH_WORDS; count > 0; count -= 1) {
      const from = end === null ? 0 : end - count;
      const duration = halfWidth(words.slice(from, from + count).join(' ')).replace(/^\((.*)\)$/, '$1');
      // "3M contract", "100m sprint" and "24 hour relay" are titles.
      if (/^\d+(?:M|00m)$|^[1-9]\d ?h(?:our)?$/.test(duration) && end === null) continue;
      if (from < 0 || !isLength(duration) || IN_SENTENCE.test(words[from - 1] ?? '')) continue;
      if (DATED_MINUTES.test(words.slice(Math.max(0, from - 1), from + count + 1).join(' '))) continue;
      cutWords(rest, words, from, count);
      return duration;
    }
  return '';
}

function takeRemarked(rest: Rest): string {
  const [duration = ''] = LENGTH_WITH_REMARK.exec(rest.text) ?? [];
  if (!parseEstimate(duration)) return '';
  rest.take(LENGTH_WITH_REMARK, 'duration');
  rest.take(/ ?[([][)\]]|(?<=[([]), /);
  trim(rest);
  return duration;
}

/** A number without a unit is a duration only where it can be no part of a title: right after a time, or beside a break. */
function takeBareLength(rest: Rest, isAfterTime: boolean): string {
  const words = rest.text.split(' ');
  // "10:00 3 ways to save" counts the ways.
  const isFirst = isAfterTime && !/^[1-46-9] \p{Ll}/u.test(rest.text);
  for (const at of [0, words.length - 1]) {
    const duration = halfWidth(words[at] ?? '').replace(/^\((.*)\)$/, '$1');
    if (!/^\d{1,3}[?+]?$/.test(duration)) continue;
    if (!(isFirst && at === 0) && itemKind(trimDividers(words.toSpliced(at, 1).join(' '))) === 'topic')
      continue;
    cutWords(rest, words, at, 1);
    return duration;
  }
  return '';
}

function cutWords(rest: Rest, words: readonly string[], from: number, count: number): void {
  const at = from && words.slice(0, from).join(' ').length + 1;
  cutField(rest, at, words.slice(from, from + count).join(' ').length, 'duration');
}

function takePresenters(
  rest: Rest,
  { accepts = () => false, slotNames }: LineOptions,
  isTimed: boolean,
): { readonly names: readonly string[]; readonly notes: readonly string[] } | null {
  for (const pattern of [NAMES_IN_BRACKETS, NAMES_BEHIND, ...(slotNames ? NAMES_OF_SLOT : [])]) {
    const match = pattern.exec(rest.text);
    if (!match?.index) continue;
    const text = match.at(-1) ?? '';
    const read = slotNames ? { names: slotNames(text) ?? [], notes: [], rest: [] } : splitNames(text);
    const isSure = slotNames || (pattern === NAMES_BEHIND && match[1] !== undefined);
    if (read.names.length === 0 || read.rest.length > 0) continue;
    if (!isSure && !read.names.every((name) => accepts(name, isTimed))) continue;
    cutField(rest, match.index, match[0].length, 'presenters');
    return read;
  }
  return null;
}
