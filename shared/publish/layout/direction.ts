// Right-to-left text among left-to-right text.

export const RIGHT_TO_LEFT_LETTER = /(?=\p{L})[\p{Script=Arabic}\p{Script=Hebrew}\p{Script=Thaana}]/u;

const LEFT_TO_RIGHT_MARK = '\u200e';

/**
 * What goes between two separate facts. After a right-to-left name, the number that starts a date would be drawn into the
 * name and parted from its month; an invisible mark keeps it out.
 */
export function separatorBetween(before: string, separator: string, after: string): string {
  if (!/^\d/.test(after) || !RIGHT_TO_LEFT_LETTER.test(before)) return separator;
  const lastLetter = before.match(/\p{L}/gu)?.at(-1) ?? '';
  return RIGHT_TO_LEFT_LETTER.test(lastLetter) ? separator + LEFT_TO_RIGHT_MARK : separator;
}
