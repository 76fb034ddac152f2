// The start that a document gives outside its section about the date: "The chair called the meeting to order at 7:05 pm."

import type { CalendarDate, TimeOfDay } from '../../domain/time.ts';
import { calendarDate, findDates } from '../../grammar/dates.ts';
import { readTime, type WrittenTime } from '../../grammar/times.ts';
import { linesOfParts, type OutlineLine } from '../report/written-lines.ts';
import type { Page } from '../tree/page.ts';
import { OTHER_MEETING, sentencesOf } from './dates/date-candidates.ts';
import { fold } from './label-key.ts';

const OPENING =
  /\b(?:call(?:ed|s)? (?:\S+ ){0,5}to order|(?:meeting|session) (?:was |is )?(?:declared )?(?:open|start|beg[au]n|commenc|conven)|opened the meeting)|^(?:start(?:ed| time)?|open(?:ed|ing)?|beginn|debut|inicio)(?: at| um)|^(?:(?:meeting|heure d\S?|hora de) ?)?(?:start(?:ed|s)?|open(?:ed|ing)?|(?:sitzungs)?beginn|debut|ouverture|inicio)(?: (?:time|de[rs]? (?:la )?\w+))? ?:|\b(?:eroffnet die|(?:sitzung|versammlung) (?:wird|wurde|beginnt) (?=um)|seance est ouverte|abre la sesion)/;
/** An agenda says it ahead. */
const PLANNED = /\b(?:meetings?|calls?) (?:will (?:be held|take place|start|begin)|starts|begins) at /;
/** "09:30 - 11:30" or "1350-1550" at the head of a line. */
const HOURS = /^([01]?\d|2[0-3]):?([0-5][05]) ?[-–] ?(?:[01]?\d|2[0-3]):?[0-5][05](?![\d-]| ?[ap]\.?m)/;
const TIME_LABEL = /^\W*(?:(?:meeting|date (?:and|&)) )?(?:time|when|zeit|uhrzeit|heure|hora) ?:/;
const ENDING =
  /\b(?:clos|end(?:s|ed|e)?\b|adjourn|finish|until(?<!\d\S* until)|updated|edited|posted|published|created|generated)/;
/** A label for the time, or the meeting's own date, counts only in so many first lines. */
const HEAD_LINES = 15;
const FIRST_LINES = 80;
/** Without "am" or "pm", an earlier time may be in the evening. */
const EARLIEST_SURE = 9 * 60;

/** "10.03" is more often a date or a section than a time, unless it has "am" or "pm". */
export function timesIn(written: string): WrittenTime[] {
  const text = written
    .replace(/(?<=\d)T(\d\d:\d\d)(?::00)?Z/i, ' $1')
    .replace(/(?<= \d\d:\d\d):\d\d\b/, '')
    .replace(/(?<=(?:^| )[aà] \d\d)h(?![\p{L}\d]| \d\d\b)/u, ':00');
  const starts = text.matchAll(
    /(?<![\w:./+#])\d\d?(?:[:h]\d\d|(?:\.\d\d)? ?(?:[ap]\.?m\b|Uhr\b))|(?<![\w:./+#-])\d\d?(?= ?[–-] ?\d\d?(?::\d\d| ?[ap]m))/gi,
  );
  return [...starts].flatMap(
    ({ index }) => readTime(text.slice(index).replace(/^(\d\d?)\.(?=\d)/, '$1:')) ?? [],
  );
}

/**
 * The time at which minutes say that the meeting was opened, or that the head gives under a label or beside the meeting's date.
 * `null` unless all such lines agree, and the half of the day is plain.
 */
export function openingTime(
  { parts }: Page,
  date: CalendarDate | null,
  isMinutes: boolean,
): TimeOfDay | null {
  const lines = linesOfParts(
    parts.slice(0, FIRST_LINES).filter((part) => !part.corrected && !('isMetadata' in part)),
  );
  const times = lines.slice(0, FIRST_LINES).flatMap(({ text, depth }, i) => {
    const words = fold(text.slice(0, 400));
    if (OTHER_MEETING.test(words)) return [];
    const at = isMinutes ? words.search(OPENING) : i < HEAD_LINES ? words.search(PLANNED) : -1;
    if (at >= 0) return timesIn(words.slice(at).split(/(?<=[a-z]{3})\. /, 1)[0] ?? '').slice(0, 1);
    const dates = findDates(text).map((one) => calendarDate(one, Number(date?.slice(0, 4))));
    const isOwn = dates.length > 0 ? date !== null && dates[0] === date : TIME_LABEL.test(words);
    const isAboutNext = lines
      .slice(Math.max(i - 3, 0), i)
      .some((one) => one.text.length < 30 && OTHER_MEETING.test(one.text));
    const isStamp = /\d:\d\d:(?!00z)/.test(words);
    const counts = isOwn && i < HEAD_LINES && depth < 2 && !isAboutNext && !isStamp && !ENDING.test(words);
    // "0:10" under the label "Time" is a length.
    return counts
      ? timesIn(
          sentencesOf(words.length < 400 ? text : '').find((one) => findDates(one).length === dates.length) ??
            '',
        )
          .slice(0, 1)
          .filter(({ start }) => start >= 60)
      : [];
  });
  const [time = hoursBelowDate(lines.slice(0, HEAD_LINES), date)] = times;
  if (!time || times.some(({ start }) => start !== time.start)) return null;
  return time.start >= EARLIEST_SURE || !time.halfless?.includes(time.start) ? time.start : null;
}

/** The hours that stand right below the meeting's date, unless they begin a timetable. */
function hoursBelowDate(lines: readonly OutlineLine[], date: CalendarDate | null): WrittenTime | undefined {
  const at = lines.findIndex(({ text }) => HOURS.test(text));
  const [above, own, below] = [lines[at - 1], lines[at], lines[at + 1]];
  const [written] = findDates(above?.text.slice(0, 200) ?? '');
  if (!written || !date || calendarDate(written, Number(date.slice(0, 4))) !== date) return undefined;
  if (!own || own.depth > 0 || own.part.kind !== 'text' || HOURS.test(below?.text ?? '')) return undefined;
  const [, hour, minute] = HOURS.exec(own.text) ?? [];
  return timesIn(`${hour}:${minute}`)[0];
}
