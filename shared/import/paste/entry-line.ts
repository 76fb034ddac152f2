// Reads the time, duration and presenters of a line that is typed or pasted into an agenda. Unlike the importer's
// reader (item-line.ts), it has no review step behind it, so whatever is in doubt stays in the title.

import { halfWidth } from '../../base/half-width.ts';
import { oneLine } from '../../base/one-line.ts';
import { hasRemark, isLength, parseEstimate } from '../../domain/plan/estimate.ts';
import { isPersonal, splitNames } from '../../grammar/names.ts';
import { isDayBefore } from '../../text/list-numbers.ts';
import { readTime, takeHours, type WrittenTime } from '../recognise/dates/times.ts';

export interface EntryLine {
  readonly time: WrittenTime | null;
  readonly duration: string;
  readonly title: string;
  readonly presenters: readonly string[];
  readonly presenterNote: string;
}

/** Whether a name at the end of a line is a presenter's. `isTimed` is true if the line has a time or a duration. */
export type AcceptsName = (name: string, isTimed: boolean) => boolean;

/** A longer line is prose, and a title as it stands. */
export const LONGEST_LINE = 500;
const MOST_LENGTH_WORDS = 4;
const MOST_PARTS = 80;
const BULLET = /^(?:[-*+•◦▪●·–] |(?:-|\d\d?[.)])(?=\p{Lu}\p{Ll}))?(?:\[[ xX]?\] )?/u;
const NUMBER =
  /^(?:\(?(?:\d{1,3}|[a-hA-H]|[IVX]{1,4})(?:\.| ?\))|\d\d?(?:\.[1-9]\d?)+(?:\.|(?= \p{Lu}))|\d{1,3}(?= M(?:inutes|INUTES) (?:of|OF|from) )|(?:TOP|Item|Point|Punto) ?\d\d?(?:\.\d)?(?: ?[.:)–-]|(?= \p{Lu}))|(?:Topic|TOPIC|Subtopic|Agenda [Ii]tem)(?: #?\d+)? ?:) /u;
/** "9.30" is a time, and "2.10" numbers a section. */
const DOTTED_TIME = /^(?:[7-9]|[012]\d)\.[0-5]\d |^\d\.(?:[2-5]\d|15) |^\S+ [ap]m\b/i;
/** A dash between two bare numbers belongs to a range. */
const DIVIDER =
  /((?<!(?:^|[([]|[,:–-] )[\d:]+) [-–—|]+ |[,;:] |(?<=[a-z])(?:[,;:/–—]| [-–])(?=\d)| \/ | ?[([]|[)\]])/;
/** In "Rust in 5 minutes", the duration is part of the sentence. */
const IN_SENTENCE = /^(?:in|to|of|than|after|every|under|within|takes?|the|last|first)$/;
/** "December 12 minutes" and "12/5 minutes" are those of an earlier meeting. */
const DATED_MINUTES =
  /(?:\b(?:January|February|March|April|May|June|July|August|September|October|November|December) |\d\/)\d+ minutes$/i;
const NAMES_IN_BRACKETS = / ?[([]([^()[\]]{1,120})[)\]]$/;
const NAMES_BEHIND =
  /(?: (?:[–—]|--?) |,? (presented by|led by|presenter:|speaker:|lead:) )((?:(?! - )[^–—]){2,120})$/i;
const TOPIC_WORD =
  /\b(?:\w{4,}(?:ing|tion|sion|ment)s?|(?:Update|Review|Plan|Step|Item|Issue|Proposal|Draft|Result|Note|Room|Vote|Chair)s?|Status|Business|Party|Overview|Only|Required|Needed)\b/;

/** Whether a name that is on no list may be a person's: "Wanda Ferro", but not "Next Steps". */
export function isFullName(name: string): boolean {
  return name.includes(' ') && isPersonal(name) && !TOPIC_WORD.test(name);
}

/** Removes a list's bullet, check box or number. */
export function withoutMarker(line: string): string {
  const text = oneLine(line).replace(BULLET, '');
  const [, day, words = ''] = /^(\d\d?)\. (.*)/.exec(text) ?? [];
  const isDate = isDayBefore(Number(day), words) && !/^\p{L}+ \p{L}/u.test(words);
  // After a bullet, "3.1" is a version and "A." an initial.
  const isWord = text !== oneLine(line) && /^(?:\d+\.\d|[A-Z]\.)/.test(text);
  return isDate || isWord || DOTTED_TIME.test(text) ? text : text.replace(NUMBER, '');
}

/** `line` has no list marker. With `hasStart`, the caller has taken the time already. */
export function readEntryLine(line: string, accepts: AcceptsName, hasStart = false): EntryLine {
  if (line.length > LONGEST_LINE)
    return { time: null, duration: '', title: line, presenters: [], presenterNote: '' };
  const [time, rest] = hasStart ? [null, line] : takeTime(line);
  const { title, duration } = takeDuration(time || hasStart ? trimDividers(rest) : rest);
  const isTimed = hasStart || time !== null || duration !== '';
  return { time, duration, ...takePresenters(title, (name) => accepts(name, isTimed)) };
}

/** Removes the punctuation that is left at the ends of a title when something beside it is taken out. */
export function trimDividers(title: string): string {
  return oneLine(title).replace(/^(?:[:,|–—]|[.-]+(?= |$)) ?|(?: [-–—|]+| ?[,:;]| ?\.{4,80}){1,3}$/g, '');
}

function takeTime(line: string): [WrittenTime | null, string] {
  const first = /^\p{L}+ \p{Ll}/u.test(line) ? null : readTime(line);
  if (first) return [first, first.rest.replace(/^-/, '')];
  const [inner, rest] = takePart(line, (part, isBracketed) => {
    const time = isBracketed ? readTime(part) : null;
    // "1:30" and "0:10-0:15" are durations.
    return time?.rest === '' && time.start >= (time.end === null || part.includes('h') ? 7 : 1) * 60;
  });
  if (inner) return [readTime(inner), rest];
  const { words, hours } = takeHours(line);
  return words !== '' && hours?.end != null ? [hours, words] : [null, line];
}

/** Takes out the last part between dividers or brackets that `fits`. Returns it, or '', and the rest. */
function takePart(line: string, fits: (part: string, isBracketed: boolean) => boolean): [string, string] {
  const parts = line.split(DIVIDER);
  if (parts.length > MOST_PARTS) return ['', line];
  let [at, isBracketed] = [-1, false];
  for (const [index, part] of parts.entries()) {
    if (index % 2 === 1) isBracketed = /[([]/.test(part) || (isBracketed && !/[)\]]/.test(part));
    else if (part.length > 1 && fits(part.trim(), isBracketed)) at = index;
  }
  if (at < 0) return ['', line];
  const [before = '', after = ''] = [parts[at - 1], parts[at + 1]];
  const [opens, closes] = [/[([]/.test(before), /[)\]]/.test(after)];
  const kept = opens ? (closes ? '' : before) : /[)\]]/.test(before) ? before + after : after;
  const rest = [...parts.slice(0, Math.max(0, at - 1)), kept, ...parts.slice(at + 2)].join('');
  return [parts[at]?.trim() ?? '', trimDividers(rest.replace(/ [-–—] +(?=[-–—] )/, ' '))];
}

/** Without a unit, "(1/2)" and "(2.0)" are no durations. "5M" is an amount of money. */
function isDuration(text: string, isBracketed: boolean): boolean {
  const hasUnit = /\d ?[mh'′]|\w ?(?:[Mm]in|MIN|[Hh]our|Hr)/.test(text);
  const isBare = isBracketed && /^[0-6]:\d\d|^\d{1,3}[?+]$/.test(text);
  return (hasUnit || isBare) && parseEstimate(text) !== null && !hasRemark(text);
}

/** A duration is set apart by punctuation, or else stands first, last or before a remark. */
export function takeDuration(line: string): Pick<EntryLine, 'title' | 'duration'> {
  // In "(30 min with questions)", the words after the duration are a remark.
  const divided = line.replace(
    /(?<=[([]\d+ ?(?:mins?|minutes)) (?=(?:with|incl\w*|for|if|plus|then)\b)/,
    ', ',
  );
  const [apart, rest] = line.length > LONGEST_LINE ? ['', line] : takePart(divided, isDuration);
  if (apart) return { duration: apart, title: rest };
  const words = line.split(' ');
  const remark = words.findIndex((word, i) => i > 1 && /^[([]|^[-–—]$/.test(word));
  const counts = Array.from({ length: MOST_LENGTH_WORDS }, (_, i) => MOST_LENGTH_WORDS - i);
  for (const end of [null, words.length, remark])
    for (const count of counts) {
      const from = end === null ? 0 : end - count;
      const duration = halfWidth(words.slice(from, from + count).join(' ')).replace(/^\((.*)\)$/, '$1');
      if (
        from >= 0 &&
        isLength(duration) &&
        !IN_SENTENCE.test(words[from - 1] ?? '') &&
        !DATED_MINUTES.test(`${words[from - 1]} ${duration}`)
      )
        return { duration, title: trimDividers(words.toSpliced(from, count).join(' ')) };
    }
  return { duration: '', title: line };
}

function takePresenters(
  title: string,
  accepts: (name: string) => boolean,
): Pick<EntryLine, 'title' | 'presenters' | 'presenterNote'> {
  for (const pattern of [NAMES_IN_BRACKETS, NAMES_BEHIND]) {
    const match = pattern.exec(title);
    if (!match?.index) continue;
    const { names, notes, rest } = splitNames(match.at(-1) ?? '');
    const isLabelled = pattern === NAMES_BEHIND && match[1] !== undefined;
    if (names.length > 0 && rest.length === 0 && (isLabelled || names.every(accepts)))
      return {
        title: trimDividers(title.slice(0, match.index)),
        presenters: names,
        presenterNote: notes.join('; '),
      };
  }
  return { title, presenters: [], presenterNote: '' };
}
