// The figures of a vote in running text.

import { type Count, toCount } from '../domain/voting/result.ts';
import { anyOf, NUMBERS, words } from './words.ts';

const SIDES = [anyOf('for'), anyOf('against'), anyOf('abstaining')];
/** "2 for, 5 against" and "For: 2, against: 5" put the number on different sides. */
export const COUNTS = [
  SIDES.map((side) =>
    words(`(?<!\\d)(\\d{1,6}|none|nil|keine) (?:${anyOf('votes')} )?(?:${side})(?:-stimmen?)?`),
  ),
  SIDES.map((side) => words(`(?:${side})(?:-stimmen)? ?[:=–-]? ?(\\d{1,6}|none|nil)(?!\\d)`)),
];
export const ABSTAINS = words(anyOf('abstaining'));
export const SCORE = new RegExp(
  `(?<![\\d$£€.:/-]|\\bat )(?!2/3|3/4|\\d+/\\d+ (?:voting |${anyOf('votes')} )?${anyOf('for')})(\\d{1,3}) ?(?:[–:/-]|${anyOf('versus')}) ?(\\d{1,3})(?: ?[–:/-] ?(\\d{1,3}))?(?![\\d/-]| ?[ap]\\.?m)`,
  'i',
);

/** `hasScore`: "5-2" is a count here. */
export function countIn(text: string, hasScore: boolean): Count | null {
  const sides = COUNTS.toSorted(([a], [b]) => text.search(a ?? '') - text.search(b ?? ''))
    .map((form) => form.map((side) => side.exec(text)?.[1]))
    .find(([yes, no]) => yes && no);
  const figures = sides ?? (hasScore ? SCORE.exec(text)?.slice(1) : undefined);
  const inWords = NUMBERS.findIndex((number) => words(`${anyOf(number)} ${SIDES[2]}`).test(text));
  const abstained = figures?.[2] ?? COUNTS[0]?.[2]?.exec(text)?.[1] ?? (inWords < 0 ? undefined : inWords);
  // Abstentions that are only named would be counted as none.
  return figures && (abstained !== undefined || !ABSTAINS.test(text))
    ? toCount(
        Number(figures[0]) || 0,
        Number(figures[1]) || 0,
        abstained === undefined ? undefined : Number(abstained) || 0,
      )
    : null;
}

const BEFORE_DATE = words(`${anyOf('beforeDate')}$`);
/** It heeds case: "Plan A" ends in no article. */
const BEFORE_NAME = new RegExp(`(?:^|\\s)${anyOf('beforeName')}$`);

/** Whether figures after these words complete them, as in "pay by 12-11-27", "play a 4-4-2" and "order part 10-20-30". */
export const needsFigures = (text: string): boolean => BEFORE_DATE.test(text) || BEFORE_NAME.test(text);
