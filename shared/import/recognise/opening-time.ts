// The times at which a document says, in passing, that its meeting began: "The chair called the meeting to order at 7:05 pm."

import type { TimeOfDay } from '../../domain/time.ts';
import { readTime, type WrittenTime } from '../../grammar/times.ts';
import { linesOfParts } from '../report/written-lines.ts';
import type { Page } from '../tree/page.ts';
import { OTHER_MEETING } from './dates/date-candidates.ts';
import { fold } from './label-key.ts';

const OPENING =
  /\b(?:call(?:ed|s)? (?:\S+ ){0,5}to order|(?:meeting|session) (?:was |is )?(?:declared )?(?:open|start|beg[au]n|commenc|conven)|opened the meeting)|^(?:start(?:ed| time)?|open(?:ed|ing)?|beginn|debut|inicio)(?: ?:| at| um)/;
const FIRST_LINES = 80;
/** Without "am" or "pm", an earlier time may be in the evening. */
const EARLIEST_SURE = 9 * 60;

/** "10.03" is more often a date or a section than a time, unless it has "am" or "pm". */
export function timesIn(text: string): WrittenTime[] {
  const starts = text.matchAll(
    /(?<![\w:./+#])\d\d?(?:[:h]\d\d|(?:\.\d\d)? ?(?:[ap]\.?m\b|Uhr\b))|(?<![\w:./+#-])\d\d?(?= ?[–-] ?\d\d?(?::\d\d| ?[ap]m))/gi,
  );
  return [...starts].flatMap(
    ({ index }) => readTime(text.slice(index).replace(/^(\d\d?)\.(?=\d)/, '$1:')) ?? [],
  );
}

/** The first lines that say when the meeting was opened, each with that time. */
export function openingLines({ parts }: Page): { line: number; text: string; time: WrittenTime }[] {
  return linesOfParts(parts.slice(0, FIRST_LINES).filter((part) => !part.corrected))
    .slice(0, FIRST_LINES)
    .flatMap(({ line, text }) => {
      const words = fold(text.slice(0, 400));
      const at = OTHER_MEETING.test(words) ? -1 : words.search(OPENING);
      const [time] = at < 0 ? [] : timesIn(words.slice(at).split(/(?<=[a-z]{3})\. /, 1)[0] ?? '');
      return time ? [{ line, text, time }] : [];
    });
}

/** `null` unless exactly one line says it, and the half of the day is plain. */
export function openingTime(page: Page): TimeOfDay | null {
  const [only, other] = openingLines(page);
  if (!only || other) return null;
  const { start, halfless } = only.time;
  return start >= EARLIEST_SURE || !halfless?.includes(start) ? start : null;
}
