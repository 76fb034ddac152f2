// An agenda item written as one line: "09:00–09:30 Budget (Wanda Ferro, 30 min)", "11:00 45 min Search index
// trial — Jonas Lindqvist".

import { isLength, parseEstimate } from '../../../domain/plan/estimate.ts';
import { splitNames } from '../../../grammar/names.ts';
import { isDayBefore } from '../../../text/list-numbers.ts';
import { oneLine } from '../../tree/html-text.ts';
import { readTime, type WrittenTime } from '../dates/times.ts';
import { titleKey } from '../title-key.ts';
import type { ItemDraft } from './agenda-draft.ts';

export interface ItemLine extends Omit<ItemDraft, 'line' | 'kind' | 'notes' | 'prep' | 'minutes'> {
  /** The words that are not in the fields as written. */
  readonly read: readonly string[];
}

const NUMBER =
  /^(?:\d{1,2}(?:\.\d{1,2})+\.?|\d{1,3}(?:\.| ?\)|(?= M(?:inutes|INUTES) (?:of |OF |from |[–-] \d)))|(?:[A-Z]|[IVX]{2,4})\.|(?:TOP|Top(?! \d+ [^\p{Lu}.:)–-])|Item|Point|Punto) ?\d{1,2}(?:\.\d)?(?: ?[.:)–-])?|(?:Topic|TOPIC|Subtopic|Agenda [Ii]tem)(?: #?\d+)? ?:)\s+/u;
/** "27/09" stays in the title: other papers cite the minute by it, and Quorum's own numbers cannot replace it. */
const MINUTE_NUMBER = /^[A-Z]{0,4}\d{2,4}\/\d{2,4}[.:]? (?=\p{Lu})/u;
const CANCELLED_LABEL =
  /^\s*(?:cancell?ed|dropped|withdrawn)\s*[:–—-]\s*|\s*[([]\s*(?:cancell?ed|dropped|withdrawn)\s*[)\]]\s*$/i;
const TAIL = /\s*[([]([^()[\]]{1,120})[)\]]\s*$/;
/** A length behind a comma or dash. */
const LOOSE = /(?:,|\s[–—-])\s*(~?\d[\w ~?+.-]{0,14})$/;
/** What may stand between a time or a length and the title. */
const DIVIDER = /^\s*[:–—|.,-]+\s*/;
const MOST_LENGTH_WORDS = 4;
const BY =
  /(?:\s+[–—]\s+|\s+--?\s+|,?\s+(?:presented by|led by|presenter:|speaker:|lead:)\s+)((?:(?!\s-\s)[^–—]){3,120})$/i;

/** A title that is nothing but one: only the word that cancels it is taken out. */
export function readTitle(text: string): ItemLine {
  const label = CANCELLED_LABEL.exec(text);
  const title = label ? oneLine(text.replace(label[0], ' ')) : text;
  const none = { start: null, end: null, duration: '', presenters: [], presenterNote: '' };
  return { ...none, title, cancelled: label !== null, read: label ? [label[0]] : [] };
}

/** `accepts` says whether a name at the end of the line is one of a person. */
export function readItemLine(
  text: string,
  accepts: (name: string) => boolean,
  keepsNumber = false,
): ItemLine {
  const read: string[] = [];
  let rest = oneLine(text);
  const take = (pattern: RegExp): RegExpExecArray | null => {
    const match = pattern.exec(rest);
    if (match) {
      read.push(match[0]);
      rest = oneLine(rest.slice(0, match.index) + rest.slice(match.index + match[0].length));
    }
    return match;
  };
  const [, day, dated = ''] = /^(\d\d?)\. (.*)/.exec(rest) ?? [];
  const isMinute = MINUTE_NUMBER.test(rest);
  if (!keepsNumber && !isMinute && readTime(rest) === null && !isDayBefore(Number(day), dated)) take(NUMBER);
  let time = isMinute ? null : readTime(rest);
  if (time) {
    read.push(time.text);
    rest = time.rest;
    take(DIVIDER);
  }
  const cancelled = take(CANCELLED_LABEL) !== null;
  take(/(?<=\S) (?:- slides|\(slides\))$/);
  let duration = '';
  const presenters: string[] = [];
  const notes: string[] = [];
  for (let tail = TAIL.exec(rest); tail; tail = TAIL.exec(rest)) {
    const parts = readTail(tail[1] ?? '', accepts);
    if (!parts || (parts.duration !== '' && duration !== '') || (parts.time && time)) break;
    time ??= parts.time;
    duration = parts.duration || duration;
    presenters.unshift(...parts.names);
    take(TAIL);
  }
  const takeLoose = (): void => {
    const loose = duration === '' ? LOOSE.exec(rest) : null;
    if (!loose || !parseEstimate(loose[1] ?? '') || !/[a-z]/i.test(loose[1] ?? '')) return;
    duration = oneLine(loose[1] ?? '');
    take(LOOSE);
  };
  takeLoose();
  const by = presenters.length === 0 ? BY.exec(rest) : null;
  if (by) {
    const found = splitNames(by[1] ?? '');
    const isLabelled = !/^\s+[–—-]+\s/.test(by[0]);
    // In "10 min - Night Lamps" the capitals are the title's.
    const fits = found.names.length > 0 && found.rest.length === 0 && !isLength(rest.slice(0, by.index));
    if (fits && (isLabelled || found.names.every(accepts))) {
      presenters.push(...found.names);
      notes.push(...found.notes);
      take(BY);
      takeLoose();
    }
  }
  const inner = duration === '' ? /\s?[([](~?\d[\w .]{1,12})[)\]]/.exec(rest) : null;
  if (inner?.[1] && isLength(inner[1])) {
    duration = inner[1];
    rest = oneLine(rest.replace(inner[0], ''));
  }
  const first = duration === '' ? leadingLength(rest) : '';
  if (first !== '') {
    duration = first;
    read.push(first);
    rest = oneLine(rest.slice(first.length));
    take(DIVIDER);
  }
  return {
    start: time?.start ?? null,
    end: time?.end ?? null,
    halfless: time?.halfless,
    duration,
    title: rest,
    presenters,
    presenterNote: notes.join('; '),
    cancelled,
    read,
  };
}

/** "45 min" before a title; '' where there is none. */
function leadingLength(text: string): string {
  const words = text.split(' ', MOST_LENGTH_WORDS + 1);
  for (let count = words.length - 1; count > 0; count -= 1) {
    const length = words.slice(0, count).join(' ').replace(/[,:]$/, '');
    if (isLength(length)) return length;
  }
  return '';
}

/** Parentheses at the end of a line that hold nothing but a time, a length or names. */
function readTail(
  text: string,
  accepts: (name: string) => boolean,
): { duration: string; names: string[]; time: WrittenTime | null } | null {
  if (/^\s*\d{1,3}\s*$/.test(text)) return null;
  const all = text.trim().split(/\s*[,;/]\s*/);
  const time = all.map(readTime).find(isTimeOfDay) ?? null;
  const pieces = all.filter((piece) => piece !== time?.text);
  const at = pieces.findIndex((piece) => parseEstimate(piece));
  const found = pieces.filter((_, i) => i !== at).map((piece) => splitNames(piece));
  if (found.every(({ names, rest }) => rest.length === 0 && names.length > 0 && names.every(accepts)))
    return { duration: pieces[at] ?? '', names: found.flatMap(({ names }) => names), time };
  return !time && parseEstimate(text) ? { duration: text.trim(), names: [], time } : null;
}

/** "1:30", "1h30-2h00" and "0:10-0:15" are lengths. */
function isTimeOfDay(time: WrittenTime | null): boolean {
  if (time?.rest !== '') return false;
  return time.start >= (time.end === null || time.text.includes('h') ? 7 : 1) * 60;
}

const LONGEST_TITLE = 300;

/** Whether a line says when something is, or how long it takes. */
export function isPlanned(line: string): boolean {
  if (line.length > LONGEST_TITLE || !/\d/.test(line)) return false;
  const { start, duration, title } = readItemLine(line.replace(/^[\s>•◦▪*–-]+/, ''), () => true);
  return title !== '' && (start !== null || duration !== '');
}

/** Equal for an entry of the agenda and its heading in the minutes, whatever number, time or presenter each adds. */
export function topicKey(line: string): string {
  return line.length > LONGEST_TITLE
    ? line
    : titleKey(
        readItemLine(line.replace(MINUTE_NUMBER, ''), () => false).title.replace(/(?<=.) \([^()\d]*\)$/, ''),
      ) || line;
}
