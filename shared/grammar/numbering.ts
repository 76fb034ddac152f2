// What stands before an agenda's line: a bullet, a check box, a number. "1." and "TOP 1" always number it. "Top 10", "A." and
// "2.10" may as well begin a title or be a time, so the list decides: they number its lines if they count up in it.

import { oneLine } from '../base/one-line.ts';
import { isDayBefore } from '../text/list-numbers.ts';

/** Which of the doubtful forms number a list. */
export interface Numbering {
  /** "Top 1", "Point 2" */
  readonly words: boolean;
  readonly letters: boolean;
  /** "2.1" */
  readonly sections: boolean;
  /** The plain numbers that begin lines of the list, except those that could be the day of a date. */
  readonly entries: ReadonlySet<number>;
  /** What "9.10" is, if the list shows it. */
  readonly dotted: 'number' | 'time' | null;
}

/** The numbering of a list, worked out when a line first needs it. */
export type List = () => Numbering;

export const ANY_NUMBERING: List = () => ({
  words: true,
  letters: true,
  sections: true,
  entries: new Set(),
  dotted: 'number',
});

export const BULLET: RegExp = /^(?:[-*+•◦▪●·–] |(?:-|\d\d?[.)])(?=\p{Lu}\p{Ll}))?(?:\[[ xX]?\] )?/u;
const NUMBER =
  /^(?:\d{3}[.)]|\d\d?\.?[ºª°]\.?(?! \p{Ll})|\(?(?:\d\d?|[a-h]|[IVX]{2,4})(?:\.| ?\))|\(?[A-HIVX] ?\)|\d{1,3}(?= M(?:inutes|INUTES) (?:of |OF |from |[–-] \d))|(?:TOP|Top|Item|Point|Punto) ?\d\d?(?:\.\d)?(?: ?[.:)–-]|(?<!Top.*)(?= \p{Lu})|(?<=TOP.*))|(?:Topic|TOPIC|Subtopic|Agenda [Ii]tem)(?: #?\d+)? ?:) /u;
const DOUBTFUL = /^(?:(Top|Item|Point|Punto) ?(\d\d?)(?:\.\d)?|([A-Z])\.|((?:\d\d?\.)+)(\d\d?)\.?) /;
const PLAIN = /^(\d\d?)\. (.*)/;
const DATE_OR_AMOUNT = /^\d\d?\.(?:(?:0[1-9]|1[0-2])\. |\d\d ?(?:[€$£%]|(?:Euros?|EUR|USD|CHF|GBP)\b))/;
const CLOCK = /^(?:[01]?\d|2[0-3])\.[0-5]\d(?![.\d])/;
/** Times that a section is unlikely to have as its number. */
const USUAL_TIME = /^(?:(?:[7-9]|[012]\d)\.[0-5]\d|\d\.(?:[2-5][05]|15|00))(?![.\d])/;
/** A range, or "am" or "pm". */
const SURE_TIME = /^\S+? ?(?:[ap]\.?m\b|(?:[-–—]|to|till|until) ?\d\d?[.:]\d\d)/i;

export function listOf(lines: () => readonly string[]): List {
  let numbering: Numbering | undefined;
  return () => {
    numbering ??= numberingOf(lines().map((line) => oneLine(line).replace(BULLET, '')));
    return numbering;
  };
}

function numberingOf(lines: readonly string[]): Numbering {
  const places = lines.flatMap((line) => {
    const [all, word, count, letter, section, part] = DOUBTFUL.exec(line) ?? [];
    const number = letter ? letter.charCodeAt(0) - 64 : Number(count ?? part);
    return all
      ? { line, number, kind: word ? 'word' : letter ? 'letter' : 'section', head: word ?? section }
      : [];
  });
  const seen = new Set(places.map(({ head, number }) => `${head}${number}`));
  const has = (head: string | undefined, number: number): boolean => seen.has(`${head}${number}`);
  // Two initials may well be neighbours in the alphabet, so a list counts from one, or three times in a row.
  const counts = (form: string): boolean =>
    places.some(
      ({ kind, head, number }) =>
        kind === form && has(head, number + 1) && (number === 1 || has(head, number + 2)),
    );
  const isMinuteApart = places.some(({ line, head, number }) => CLOCK.test(line) && has(head, number - 1));
  return {
    words: counts('word'),
    // Roman numbers that are typed one by one have no siblings.
    letters:
      counts('letter') ||
      lines.some((line) => (lines.length > 1 ? /^[IVX]{2,4}\. / : /^[IVX]\. /).test(line)),
    sections: counts('section'),
    entries: new Set(
      lines.flatMap((line) => {
        const [, number, words = ''] = PLAIN.exec(line) ?? [];
        return number && !isDayBefore(Number(number), words) ? Number(number) : [];
      }),
    ),
    dotted: isMinuteApart ? 'number' : lines.some((line) => USUAL_TIME.test(line)) ? 'time' : null,
  };
}

/** Whether `text` begins with a time that is written with a dot. */
export function isDottedTime(text: string, list: List): boolean {
  if (!CLOCK.test(text) || DATE_OR_AMOUNT.test(text)) return false;
  return SURE_TIME.test(text) || (list().dotted ? list().dotted === 'time' : USUAL_TIME.test(text));
}

/** The length of the number before `text`, which has no bullet any more; 0 without one. */
export function numberLength(text: string, list: List, hadBullet = false): number {
  const [, day, words = ''] = PLAIN.exec(text) ?? [];
  const isEntry = (): boolean =>
    /^\p{L}+ \p{Ll}|^(?:\w+y|March|June|October|December) \p{L}/u.test(words) ||
    [-1, 1].some((step) => list().entries.has(Number(day) + step));
  // "3. März Abgabe" has a date, unlike "2. May Day": English writes no dot after the day.
  if (isDayBefore(Number(day), words) && !isEntry()) return 0;
  const sure = NUMBER.exec(text)?.[0];
  const [doubtful, word, , letter] = DOUBTFUL.exec(text) ?? [];
  if (sure || !doubtful) return sure?.length ?? 0;
  if (word || letter)
    return list()[word ? 'words' : 'letters'] || /^\S+ \d\d?:\d\d/.test(text) ? doubtful.length : 0;
  // After a bullet, a lone "3.1" is a version, and so is "2.0" anywhere.
  const isSection =
    !hadBullet &&
    !DATE_OR_AMOUNT.test(text) &&
    (doubtful.endsWith('. ') || /^\S+(?<!\.0) \p{Lu}/u.test(text));
  const isNumber = isSection || list().sections || list().dotted === 'number';
  return isNumber && !isDottedTime(text, list) ? doubtful.length : 0;
}
