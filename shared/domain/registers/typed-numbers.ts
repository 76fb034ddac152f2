// Items whose titles were typed with a number of their own, such as "1a) Gutters". Exports print that in place of Quorum's.

import type { ItemId } from '../ids.ts';
import type { AgendaItem } from '../meeting.ts';

export interface TypedNumber {
  /** "1a". */
  readonly number: string;
  /** The number as it was typed: "1a)". */
  readonly label: string;
  /** The rest of the title. */
  readonly title: string;
}

const DIGITS = String.raw`\d{1,2}(?:\.\d{1,2}){0,2}`;
const startingWith = (...labels: readonly string[]): RegExp =>
  new RegExp(String.raw`^(${labels.join('|')})\s+(\S.*)$`, 'su');

const SURE = startingWith(
  // "1a)", "(2)", "b)", "(iv)"
  String.raw`\(?(?:${DIGITS}\.?[a-zA-Z]?|[a-zA-Z]|[ivx]{2,4}|[IVX]{2,4})\)`,
  // "4(b)", "1a."
  String.raw`${DIGITS}\.? ?\([a-z]\)|${DIGITS}\.?[a-z][.:]`,
  // "Item 4:", "TOP 4"
  `(?:Item|Point|Punto|Punkt) ${DIGITS}[a-z]?[.:]|TOP ${DIGITS}[a-z]?[.:]?`,
);
/** A title can begin like this too: "3. Quartal", "1.2 release", "3d printing", "A. Smith's report". */
const LIKELY = startingWith(
  String.raw`${DIGITS}\.|\d{1,2}(?:\.\d{1,2}){1,2}|${DIGITS}[a-h]|(?:[A-Za-z]|[IVX]{2,4})\.`,
);

function read(title: string, pattern: RegExp): TypedNumber | null {
  const [, label, rest] = pattern.exec(title.trim()) ?? [];
  if (label === undefined || rest === undefined) return null;
  return { number: label.replace(/^\((.*)\)$|^([^(]*)[.:)]$/u, '$1$2'), label, title: rest };
}

/** A doubtful number counts where it is the item's place in `numbers`, or where most items have a typed one. */
export function typedNumbers(
  items: readonly Pick<AgendaItem, 'id' | 'title'>[],
  numbers: ReadonlyMap<ItemId, string>,
): ReadonlyMap<ItemId, TypedNumber> {
  const numbered = items.filter(({ id }) => numbers.has(id));
  const found = numbered.flatMap(({ id, title }) => {
    const sure = read(title, SURE);
    const typed = sure ?? read(title, LIKELY);
    return typed ? { id, typed, isSure: sure !== null || typed.number === numbers.get(id) } : [];
  });
  const isHabit = found.length > 1 && found.length * 2 > numbered.length;
  return new Map(found.filter(({ isSure }) => isSure || isHabit).map(({ id, typed }) => [id, typed]));
}
