// Whether an apology as people write it speaks of a time: "Wednesday from 13:00 on, another meeting; back for Thursday"
// says nothing about Tuesday. What it does not say is taken for the whole meeting.

import { formatDate } from '../../../../shared/domain/calendar/zones.ts';
import { parseClock } from '../../../../shared/domain/plan/plan-times.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';

const DAY_NAMES = /\b(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?s?\b/gi;
const MONTHS = '(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*';
const DATES = new RegExp(
  String.raw`\b\d{4}-\d\d-\d\d\b|\b\d{1,2}(?:st|nd|rd|th)?\s+${MONTHS}|\b${MONTHS}\s+\d{1,2}\b`,
  'gi',
);
const CLOCK = String.raw`(\d{1,2}(?:[:.]\d{2})?(?:\s?[ap]m)?)`;
const FROM = new RegExp(String.raw`\b(?:from|after|leaves at|leaving at)\s+${CLOCK}`, 'i');
const UNTIL = new RegExp(String.raw`\b(?:until|till|before)\s+${CLOCK}`, 'i');

/** `start` and `end` as the meeting's clocks show them, in minutes of the day. */
export function isAway(apology: string, date: CalendarDate, start: number, end: number): boolean {
  const text = apology.replace(/\bback\b[^;.]*/gi, '');
  const days = [...text.matchAll(DAY_NAMES), ...text.matchAll(DATES)].map(([name]) => name);
  if (days.length > 0 && !days.some((name) => isNamed(name, date))) return false;
  const from = parseClock(FROM.exec(text)?.[1] ?? '');
  const until = parseClock(UNTIL.exec(text)?.[1] ?? '');
  return (from === null || end > from) && (until === null || start < until);
}

function isNamed(name: string, date: CalendarDate): boolean {
  if (name === date) return true;
  const [weekday = '', day = '', month = ''] = formatDate(date, 'short').toLowerCase().split(' ');
  const text = name.toLowerCase();
  const number = /\d{1,2}/.exec(text)?.[0];
  return number === undefined
    ? text.startsWith(weekday)
    : Number(number) === Number(day) && text.includes(month);
}
