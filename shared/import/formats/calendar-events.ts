// The events of an iCalendar file. ical.js gives up on a file for one bad line, so each is mended or set aside first.

import ICAL from 'ical.js';
import { message } from '../../i18n/message.ts';
import { isCalendarDate } from '../../text/rich-text-attrs.ts';
import { Refusal } from '../import-problem.ts';
import { TooComplex } from '../tree/html-tree.ts';
import { type DecodedText, decodeText } from './decode-text.ts';

/** The property that holds a line which could not be read. */
export const INVALID_LINE = 'x-quorum-invalid';

const MOST_EVENTS = 2000;
const MOST_LINES = 150_000;
const DATED = /^(?:DTSTART|DTEND|EXDATE|RDATE|RECURRENCE-ID)[;:]/i;

export function readEvents(text: string): ICAL.Component[] {
  const written = text.split(/[\r\n]+/, MOST_LINES + 1);
  if (written.filter((line) => /^BEGIN:VEVENT/i.test(line)).length > MOST_EVENTS)
    throw new Refusal('too-large', message('import.error.tooManyEvents', { limit: MOST_EVENTS }));
  if (written.length > MOST_LINES) throw new TooComplex('lines', MOST_LINES);
  const calendars = parseLines(written);
  if (calendars.length === 0) throw new Error('No calendar');
  return calendars.flatMap((one) => one.getAllSubcomponents('vevent'));
}

export function textIn(event: ICAL.Component | null, name: string): string {
  return String(event?.getFirstPropertyValue(name) ?? '').trim();
}

/** With one property on each line. */
export function calendarText(bytes: Uint8Array, encoding?: string): DecodedText {
  const decoded = decodeText(unfolded(bytes), encoding);
  if (!decoded.ok) throw new Refusal(decoded.error.code, decoded.error.reason);
  return { ...decoded.value, text: decoded.value.text.trim() };
}

/** The outermost components. */
export function parseLines(written: readonly string[]): ICAL.Component[] {
  const lines: string[] = [];
  let isDescription = false;
  for (const line of written.map((one) => one.trimEnd()).filter((one) => one && one !== 'RRULE:')) {
    // Some programs write the line breaks of a description as they are.
    if (isDescription && !/^[A-Z][A-Z\d-]{2,}[;:]/.test(line) && !/^end:v/i.test(line))
      lines.push(`${lines.pop()}\\n${line}`);
    else {
      const own = DATED.test(line) ? withPlainDates(line) : line;
      lines.push(isValid(own) ? own : `${INVALID_LINE}:${line}`);
      isDescription = /^DESCRIPTION[;:]/.test(line);
    }
  }
  const parsed = ICAL.parse(
    lines.slice(0, lines.findLastIndex((line) => /^END:/i.test(line)) + 1).join('\n'),
  );
  const components: unknown[][] = typeof parsed[0] === 'string' ? [parsed] : parsed;
  return components.map((one) => new ICAL.Component(one));
}

/** Lines may be folded in the middle of a UTF-8 character, so they are joined before decoding. */
function unfolded(bytes: Uint8Array): Uint8Array {
  const isFold = (at: number): boolean =>
    (bytes[at] === 10 || bytes[at] === 13) && (bytes[at + 1] === 32 || bytes[at + 1] === 9);
  const joined = new Uint8Array(bytes.length);
  let length = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    if (isFold(at)) at += 1;
    else if (bytes[at] !== 13 || !isFold(at + 1)) joined[length++] = bytes[at] ?? 0;
  }
  return joined.subarray(0, length);
}

/** Mends "2027-03-16T14:30", a date that is not declared as one, and a zone's name with a colon but no quotes. */
function withPlainDates(line: string): string {
  return line
    .replace(/;TZID=(\([^)"]{1,20}\)[^:;"]{0,100})/i, ';TZID="$1"')
    .replace(/(?<=[:,])(\d{4})-(\d\d)-(\d\d)/g, '$1$2$3')
    .replace(
      /(?<=\d{8})[T ](\d\d):?(\d\d)(?::?(\d\d)(?:\.\d+)?)?/g,
      (_, hour, minute, second = '00') => `T${hour}${minute}${second}`,
    )
    .replace(/^([A-Z-]+)(?:;TZID=[^:;]*)?(?=:\d{8}(?:,\d{8})*$)/i, '$1;VALUE=DATE');
}

function isValid(line: string): boolean {
  if (/^(?:BEGIN|END):/i.test(line)) return true;
  try {
    const property = ICAL.Property.fromString(line);
    property.getValues();
    // ical.js reads the 45th of a month as a day of the next, and ignores an offset.
    const isDate = (value: string): boolean => {
      const [, year, month, day] =
        /^(\d{4})(\d\d)(\d\d)(?:T(?:[01]\d|2[0-4])[0-5]\d\d\dZ?)?(?:\/|$)/.exec(value) ?? [];
      return isCalendarDate(`${year}-${month}-${day}`);
    };
    const values = DATED.test(line) ? line.slice(line.lastIndexOf(':') + 1).split(',') : [];
    return values.every(isDate);
  } catch {
    return false;
  }
}
