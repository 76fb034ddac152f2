// Finds a date, a weekday or a clock time that a source gives for its meeting, and the result lacks.

import type { MeetingRecord } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { formatClock } from '../../domain/plan/plan-times.ts';
import { findDates, withoutDates } from '../../grammar/dates.ts';
import { OTHER_MEETING } from '../recognise/dates/date-candidates.ts';
import { fold } from '../recognise/label-key.ts';
import { timesIn } from '../recognise/opening-time.ts';
import { isClockTable } from '../recognise/outline/forms.ts';
import type { ReportDraft } from './fidelity-report.ts';
import { isCorrected, type OutlineLine } from './written-lines.ts';

/** The head ends at the first item, but has at least and at most so many lines. */
const HEAD = { least: 6, most: 60 };
const HALF_DAY = 12 * 60;
/** "19:00", "7pm", "19h", "13 - 16 Uhr", "19.30 h", "at noon", "1520-1720", "1400 UTC", "T1400Z" */
const CLOCK =
  /(?<![\w:./#+])(?:[01]?\d|2[0-3])(?:[:h][0-5]\d(?!\d)|(?:\.[0-5]\d)? ?(?:[ap]\.?m\b|uhr|o.clock|horas|heures|utc|gmt|ces?t|[ecmp][sd]?t\b)|\.[0-5]\d ?(?:h|[-–] ?\d\d?\.\d\d)\b|(?<=\d\d)h\b)|\dt\d\d:?\d\d|\b(?:at|um|kl\.?|from) \d\d?\.[0-5][05]\b|\b(?:noon|midday)\b|(?<![\w/.-])(?!20\d\d ?[-–] ?20\d\d)(?:[01]\d|2[0-3])[0-5][05](?: ?[-–] ?(?:[01]\d|2[0-3])[0-5][05](?![\d-])| ?(?:[a-z]{1,2}[sdm]t|cet|utc|hrs|hours|h|z)\b)|(?<=(?:time|start|at):? )(?:[01]\d|2[0-3])[0-5]\d\b(?![-/])/;
/** Below the head, a time counts beside a word for a beginning, or under a label for the time. */
const BEGINS =
  /^\W*(?:\S+ ){0,2}(?:times?|when|date|zeit|uhrzeit|heure|hora\w*)\b[^:]{0,15}:|to order|^(?:\S+ ){0,7}\W*(?:start(?:ed)?\b|beg[aiu]n|open(?:ed|s)\b|commenc|conven|eroffn|debut|ouvert|inici|comien|abre\b)/;
const ENDS =
  /^\D*\b(?:end(?:ed|s|e)?|clos(?:ed?|ing)|adjourn\w*|finish\w*|fin|until|dur(?:ation|ee|acion)|dauer|deadline|joined|arrived|left|updated|edited|modified|created|posted|published|generated)\b/;
const ABOUT_NEXT = /\b(?:next|upcoming|future|nachste\w*|prochaine?s?|proxim[ao]s?)\b/;
const DATE_LABEL = /^\W*(?:\S+ )?(?:date|when|datum|termin|fecha)\b[^:]{0,15}:/;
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
  source: readonly OutlineLine[],
  firstItem: number,
  report: ReportDraft,
): void {
  const [day] = record.days;
  const isOwn = (date: { day: number; month: number }): boolean =>
    record.days.some((one) => one.date.endsWith(`-${pad(date.month)}-${pad(date.day)}`)) ||
    record.days.some((one) => one.date.endsWith(`-${pad(date.day)}-${pad(date.month)}`));
  let isAboutNext = false;
  const lines = source.flatMap((one, at) => {
    const text = one.text.slice(0, 400).replace(/https?:\S+/g, '');
    const words = fold(text);
    if (one.level > 0 || words.endsWith(':')) isAboutNext = ABOUT_NEXT.test(words);
    if (isAboutNext || OTHER_MEETING.test(text) || isCorrected(one)) return [];
    // A world clock and an item's own line give other times.
    if (isClockTable(one.part) || (one.line === firstItem && one.depth > 0)) return [];
    const isHead = (at < HEAD.least && one.depth === 0) || (at < HEAD.most && one.line < firstItem);
    return { ...one, text, words, isHead, isEarly: at < HEAD.most, dates: findDates(text) };
  });

  const start = agendaItems(record.days)[0]?.start;
  const timed = lines.filter(({ words, dates, isHead, isEarly, text, listed: isEntry }) => {
    if (!CLOCK.test(dates.length > 0 && !/\dt\d/.test(words) ? fold(withoutDates(text)) : words))
      return false;
    if (ENDS.test(words) || /t00:00|t\d\d:\d\d:(?!00)/.test(words)) return false;
    // A time beside another date is that of another event.
    if (dates.length > 0 && !day?.undated)
      return (
        dates.some(isOwn) && (isHead || !isEntry || BEGINS.test(words)) && (isEarly || words.length < 60)
      );
    if (isHead || (start === null && isEarly && /^\W*\d.{0,30}$/.test(words) && !isEntry)) return true;
    return BEGINS.test(words) && (isEarly || /meeting|sitzung|seance|reunion/.test(words));
  });
  const agrees = ({ text }: OutlineLine): boolean =>
    start != null && timesIn(text).some((time) => time.start % HALF_DAY === start % HALF_DAY);
  const stated = timed.find(
    ({ words }) =>
      start === null ||
      (!/\d:\d\d:\d\d/.test(words) && (words.length < 60 || BEGINS.test(words) || /meet|held/.test(words))),
  );
  if (stated && start !== undefined && !timed.some(agrees)) {
    const [time] = timesIn(stated.text);
    const suggestion = time && !time.halfless?.includes(time.start) ? formatClock(time.start) : undefined;
    report.find('start', stated.line, stated.text, { key: 'import.finding.otherStart' }, suggestion);
  }

  const dated = lines.filter(({ dates, isHead, words }) => dates[0] && (isHead || DATE_LABEL.test(words)));
  const isStated = dated.some(({ dates }) => dates.some(isOwn));
  const full = dated.find(({ dates, text }) => dates[0]?.year && !dates[0].ambiguous && text.length < 100);
  const isAsked = report.finish().findings.some(({ reason }) => /otherDate|ambiguous/.test(reason.key));
  if (full && !isAsked && (!day || day.undated || (!isStated && DATE_LABEL.test(full.words))))
    report.find('date', full.line, full.text, { key: 'import.finding.unreadDate' });
  if (!day || day.undated) return;
  const misdated = dated.find(({ text }) => hasOtherWeekday(text, day.date));
  if (misdated)
    report.find('date', misdated.line, misdated.text, {
      key: 'import.finding.otherWeekday',
      values: { usedDate: day.date },
    });
}

const pad = (number: number): string => String(number).padStart(2, '0');

/** Whether the text gives the date with a weekday that it does not fall on. */
function hasOtherWeekday(text: string, date: string): boolean {
  const used = new Date(date);
  return findDates(text).some(({ day, month, index }) => {
    const written = WEEKDAYS.findIndex((names) => names.test(fold(text.slice(0, index))));
    const isOwn = day === used.getUTCDate() && month === used.getUTCMonth() + 1;
    return isOwn && written >= 0 && written !== used.getUTCDay();
  });
}
