// Compares what a source states about its meeting as a whole with the result: its start, its weekday and who comes.

import type { MeetingRecord } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { findDates } from '../../grammar/dates.ts';
import { OTHER_MEETING } from '../recognise/dates/date-candidates.ts';
import { isListed } from '../recognise/doubt-people.ts';
import { MORE_PEOPLE } from '../recognise/doubt-words.ts';
import { fold } from '../recognise/label-key.ts';
import { openingLines, timesIn } from '../recognise/opening-time.ts';
import { isClockTable } from '../recognise/outline/forms.ts';
import type { PlacedPage } from '../recognise/placed-part.ts';
import { zoneOf } from '../recognise/vocabulary.ts';
import type { ReportDraft } from './fidelity-report.ts';
import { linesOfParts } from './written-lines.ts';

type Line = ReturnType<typeof linesOfParts>[number];

const HEAD_LINES = 40;
const HALF_DAY = 12 * 60;
/** A time that opens its line, or stands beside a word for the meeting or its time. */
const WHEN = /^\W*\d|\b(?:meet\w*|call|held|starts?|time|when|zeit|uhrzeit|heure|hora|\w{3,6}day)\b/;
const NO_START =
  /\b(?:end(?:ed|s)?|clos(?:ed?|ing)|adjourn|finish|ende|fin|deadline|updated|edited|modified|created|posted)\b|\d:\d\d:\d\d/;
/** Times that the importer does not read: "at noon", "1520-1720", "1400 UTC". */
const UNREAD_TIME =
  /\b(?:at|12) (?:noon|midday)\b|(?<![\w/.-])(?!20\d\d ?[-–] ?20\d\d)(?:[01]\d|2[0-3])[0-5][05](?: ?[-–] ?(?:[01]\d|2[0-3])[0-5][05](?![\d-])| ?(?:utc|gmt|hrs|hours|z)\b)/;
/** Each matches text that ends with the name of its day, from Sunday on. */
const WEEKDAYS = [
  'sun|sunday|sonntag|dimanche|domingo',
  'mon|monday|montag|lundi|lunes',
  'tues?|tuesday|dienstag|mardi|martes',
  'wed|wednesday|mittwoch|mercredi|miercoles',
  'thu|thurs?|thursday|donnerstag|jeudi|jueves',
  'fri|friday|freitag|vendredi|viernes',
  'sat|saturday|samstag|samedi|sabado',
].map((names) => new RegExp(`\\b(?:${names})\\W+(?:(?:the|den|le) )?$`));

/** `firstItem` is the line of the first agenda item. */
export function compareFacts(
  record: MeetingRecord,
  { page }: PlacedPage,
  { firstItem, isMinutes }: { readonly firstItem: number; readonly isMinutes: boolean },
  report: ReportDraft,
): void {
  const lines = linesOfParts(page.parts.filter((part) => !isClockTable(part) && !part.corrected))
    .filter(({ text }) => text !== '' && text.length < 400)
    .map((one) => ({ ...one, text: one.text.replace(/https?:\S+/g, '') }));
  const head = lines
    .slice(0, HEAD_LINES)
    .filter(({ line, text }) => line < firstItem && !OTHER_MEETING.test(text));

  const start = agendaItems(record.days)[0]?.start;
  const isStart = ({ text }: Line): boolean =>
    timesIn(text).length > 0 &&
    !NO_START.test(fold(text)) &&
    (WHEN.test(fold(text)) || findDates(text).length > 0);
  const stated = [...head.filter(isStart), ...openingLines(page)];
  if (start === null) stated.push(...head.filter(({ text }) => UNREAD_TIME.test(fold(text))));
  const agrees = ({ text }: Line): boolean =>
    start != null && timesIn(text).some((time) => time.start % HALF_DAY === start % HALF_DAY);
  if (stated[0] && start !== undefined && !stated.some(agrees))
    report.find('time', stated[0].line, stated[0].text, { key: 'import.finding.otherStart' });

  const [day] = record.days;
  const misdated = day && !day.undated && head.find(({ text }) => hasOtherWeekday(text, day.date));
  if (misdated)
    report.find('date', misdated.line, misdated.text, {
      key: 'import.finding.otherWeekday',
      values: { usedDate: day.date },
    });

  const present = record.people.filter(({ kind }) => kind === 'attendee').length;
  const lists = lines.flatMap((one, i) => {
    const [, label = '', count = '', beside = ''] =
      /^([^:(]{2,40}?)(?: ?\((\d{1,3})\))? ?(?::(.*)|$)/.exec(one.text) ?? [];
    const isRoll = zoneOf(label) === 'attendees' || MORE_PEOPLE.test(fold(label));
    return isRoll ? { ...one, count: Number(count), names: beside.trim() || (lines[i + 1]?.text ?? '') } : [];
  });
  // The lists of minutes are looked over in more detail (doubt-people.ts).
  const unread =
    !isMinutes && present === 0 && lists.find(({ names }) => names.includes(' ') && isListed(names));
  if (unread) report.find('structure', unread.line, unread.text, { key: 'import.finding.unreadNames' });
  const counted = lists.find(
    ({ count }) => count > present + record.people.filter(({ kind }) => kind === 'guest').length,
  );
  if (counted && present > 0)
    report.find('structure', counted.line, counted.text, {
      key: 'import.finding.otherCount',
      values: { count: present },
    });
}

/** Whether the text gives the date with a weekday that it does not fall on. */
function hasOtherWeekday(text: string, date: string): boolean {
  const used = new Date(date);
  return findDates(text).some(({ day, month, index }) => {
    const written = WEEKDAYS.findIndex((names) => names.test(fold(text.slice(0, index))));
    const isOwn = day === used.getUTCDate() && month === used.getUTCMonth() + 1;
    return isOwn && written >= 0 && written !== used.getUTCDay();
  });
}
