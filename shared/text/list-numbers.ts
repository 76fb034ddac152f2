// The numbers of lists from elsewhere. Ours count up by one from their start, so a list that skips is split, and a label
// that is no plain number ("b)", "2.1") stays in the text.

import type { ListItem, RichBlock } from './rich-text.ts';

/** On an `<li>` while HTML is read: the label that its source shows. */
export const LIST_LABEL = 'data-list-label';

type Attributes = Readonly<Record<string, string | undefined>>;

const CSS_TYPES: Readonly<Record<string, string>> = {
  'lower-alpha': 'a',
  'lower-latin': 'a',
  'upper-alpha': 'A',
  'upper-latin': 'A',
  'lower-roman': 'i',
  'upper-roman': 'I',
};

/** What a browser shows before each item of an `<ol>`; `null` where it shows no number. */
export function listLabels(list: Attributes, items: readonly Attributes[]): (string | null)[] {
  const step = list.reversed === undefined ? 1 : -1;
  let number = (integerOf(list.start) ?? (step > 0 ? 1 : items.length)) - step;
  return items.map((item) => {
    number = integerOf(item.value) ?? number + step;
    const style = /list-style(?:-type)?\s*:\s*([\w-]+)/i.exec(`${item.style};${list.style}`)?.[1] ?? '';
    if (/^(?:none|disc|circle|square)$/.test(style)) return null;
    return `${formatNumber(number, CSS_TYPES[style] ?? item.type ?? list.type ?? '1')}.`;
  });
}

function integerOf(text = ''): number | undefined {
  const number = Number.parseInt(text, 10);
  return Math.abs(number) < 2 ** 31 ? number : undefined;
}

const ROMAN = Object.entries({
  m: 1000,
  cm: 900,
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
});

/** `type` as in HTML: `a`, `A`, `i` or `I`; anything else is decimal. */
export function formatNumber(number: number, type: string): string {
  if (!/^[ai]$/i.test(type) || number < 1 || number > 3999) return String(number);
  let text = '';
  let left = number;
  if (type.toLowerCase() === 'a')
    for (; left > 0; left = Math.floor((left - 1) / 26))
      text = String.fromCharCode(97 + ((left - 1) % 26)) + text;
  else for (const [letters, value] of ROMAN) for (; left >= value; left -= value) text += letters;
  return type === type.toLowerCase() ? text : text.toUpperCase();
}

/** The number of a label that one of our lists can show. */
export function numberOfLabel(label: string): number | null {
  return /^(?:0|[1-9]\d{0,8})[.)]?$/.test(label) ? Number.parseInt(label, 10) : null;
}

/** Adds the item to the last of `blocks` if that list would give it this number, else as a new list. `null` is a bullet. */
export function appendItem(blocks: RichBlock[], item: ListItem, number: number | null): void {
  const last = blocks.at(-1);
  const continues =
    number === null
      ? last?.type === 'bulletList'
      : last?.type === 'orderedList' && last.attrs.start + last.content.length === number;
  // In place, because copying the list for each item takes quadratic time.
  if (continues) (last as { content: readonly ListItem[] } as { content: ListItem[] }).content.push(item);
  else if (number === null) blocks.push({ type: 'bulletList', content: [item] });
  else blocks.push({ type: 'orderedList', attrs: { start: number }, content: [item] });
}

const MONTH =
  /^(?:j[aä]n(?:uary?|ner)?|feb(?:ruary?)?|m(?:ä|ae)rz?|mrz|mar(?:ch)?|apr(?:il)?|ma[iy]|jun[ei]?|jul[iy]?|aug(?:ust)?|sep(?:t|tember)?|o[ck]t(?:ober)?|nov(?:ember)?|de[cz](?:ember)?|\d\d?\. ?\d{4})(?![\p{L}\d'’-])/iu;

/** Whether "3. " before these words may be the day of a date: "3. März", "3. 10. 2026". */
export function isDayBefore(number: number, words: string): boolean {
  return number >= 1 && number <= 31 && MONTH.test(words);
}

/** Which of the numbered lines of one list are dates. "2. May minutes" between a first and a third entry is an entry. */
export function findDates(lines: readonly { readonly number: number; readonly words: string }[]): boolean[] {
  const mayBe = lines.map(({ number, words }) => isDayBefore(number, words));
  const entry = mayBe.indexOf(false);
  const first = lines[entry]?.number;
  return lines.map(
    ({ number }, index) => mayBe[index] === true && (first === undefined || number - first !== index - entry),
  );
}
