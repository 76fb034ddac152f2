// When minutes say that the next meeting is: in their list of next meetings, an item of that name, or a sentence.

import { addDays, daysBetween } from '../../../domain/calendar/zones.ts';
import type { MeetingRecord } from '../../../domain/meeting.ts';
import { agendaItems } from '../../../domain/plan/find-item.ts';
import { plainText } from '../../../domain/registers/registers.ts';
import type { CalendarDate } from '../../../domain/time.ts';
import { findDates, inOrder, nextDate, WEEKDAY } from '../../../grammar/dates.ts';
import type { WrittenTime } from '../../../grammar/times.ts';
import { oneLine } from '../../tree/html-text.ts';
import { sentencesOf } from './date-candidates.ts';
import { LONGEST_MEETING, splitRemark, startIn } from './read-dates.ts';

export interface Announcement {
  readonly text: string;
  /** `null` if the words speak of a time, but give no one date. */
  readonly date: CalendarDate | null;
  readonly time: WrittenTime | null;
}

const NEXT =
  /^(?:(?:the|our|date of(?: the)?|die|der|das|la) )?(?:next|nächste[rs]?|prochaine|próxima) (?:meeting|sitzung|termin|treffen|réunion|reunión)(?![\p{L}'’])[ :–—-]*/iu;
const TEMPORAL = new RegExp(
  `\\d[:.h/]\\d|\\d ?[ap]m|\\b${WEEKDAY}|week|month|woche|monat|semaine|mois|semana`,
  'i',
);
const CALLED_OFF = /\b(?:cancel|not\b|no meeting|nicht\b|entfällt|abgesagt|annul|skip)/i;
/** In "The next meeting needs the figures by 9 May", the date is another one. */
const OTHER_DATE = /\b(?:by|due|before|after|until|of|from|bis|vor|nach|avant|après|antes|después)\b/i;
const MOST_WORDS_BEFORE = 8;
/** A day without a year that is further off has more likely just passed. */
const MOST_DAYS_AHEAD = 300;
const LONGEST_TEXT = 300;

/** The earliest after `held`, the last day of the meeting. */
export function announcedDate(record: MeetingRecord, held: CalendarDate): Announcement | null {
  const items = agendaItems(record.days).map(({ title, prep, minutes }) => ({
    title,
    text: `${plainText(prep)}\n${plainText(minutes)}`,
  }));
  const sentences = [
    ...items.map(({ text }) => text),
    ...record.logistics.map(({ value, details }) => `${value}\n${details}`),
  ].flatMap((text) => text.split('\n').flatMap(sentencesOf));
  const read = [
    ...items.flatMap(({ title, text }) => (NEXT.test(title) ? `${title} ${text}` : [])),
    ...sentences.filter((sentence) => NEXT.test(sentence)),
    ...record.next.map(({ title, dates, note }) => `${title} ${dates} ${note}`),
  ].map((text) => readAnnouncement(oneLine(text).slice(0, LONGEST_TEXT), held));
  const [first] = read
    .filter(({ date }) => date)
    .sort((a, b) => String(a.date).localeCompare(String(b.date)) || Number(!a.time) - Number(!b.time));
  return first ?? read.find(({ text }) => TEMPORAL.test(text) || findDates(text).length > 0) ?? null;
}

function readAnnouncement(text: string, held: CalendarDate): Announcement {
  const words = splitRemark(text.replace(NEXT, '')).text;
  const written = findDates(words);
  const before = words.slice(0, written[0]?.index);
  const isOther = OTHER_DATE.test(before) || before.split(' ').length > MOST_WORDS_BEFORE;
  // Of the two readings of 3/2/2027, one may have passed.
  const [first, ...others] = written
    .flatMap((date) => (date.ambiguous ? [inOrder(date, 'dmy'), inOrder(date, 'mdy')] : date))
    .flatMap((one) => {
      const date = nextDate(one, addDays(held, 1));
      return date && date > held && (one.year || daysBetween(held, date) <= MOST_DAYS_AHEAD) ? date : [];
    });
  const isOne =
    first &&
    !/\b(?:or|oder|ou|o)\b/.test(words.slice(0, written.at(-1)?.index)) &&
    others.every((date) => date >= first && daysBetween(first, date) <= LONGEST_MEETING);
  const date = isOne && !isOther && !CALLED_OFF.test(words) ? first : null;
  return { text, date, time: startIn(words) };
}
