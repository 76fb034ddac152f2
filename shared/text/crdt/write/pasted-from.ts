// Notes where words came from that were cut from one text and pasted into another.

import { textOf } from '../../runs.ts';
import { type CharId, idInRanges, indexInRanges, keyOf, toRanges } from '../char-ids.ts';
import { type Char, charsOf, PASTE, type SharedText } from '../model.ts';
import { indexOf, type TextIndex } from '../read/text-index.ts';
import type { Removed } from './match.ts';
import { nextId, writableText } from './strands.ts';

/** `since` is the first id of the paste. Spaces are left out, because the clipboard may drop them. */
export function notePaste(
  index: TextIndex,
  since: CharId,
  source: SharedText,
  cut: readonly Removed[],
): void {
  const pasted = pastedChars(index, since);
  const said = textOf(pasted);
  const records = new Map<string, { into: string; place: unknown[]; from: CharId[]; to: CharId[] }>();
  let next = 0;
  for (const chars of cut.map((piece) => piece.chars.filter(hasInk))) {
    const at = said.indexOf(textOf(chars), next);
    if (at < 0) continue;
    next = at + chars.length;
    for (const [i, char] of chars.entries()) {
      const copy = pasted[at + i] as Char;
      for (const { text, strand, id } of originsOf(source, char)) {
        const record = records.get(`${copy.strand} ${strand}`) ?? {
          into: copy.strand,
          place: [text.client, text.clock, strand],
          from: [],
          to: [],
        };
        records.set(`${copy.strand} ${strand}`, record);
        append(record, id, copy);
      }
    }
  }
  for (const { into, place, from, to } of records.values())
    writableText(index, into).setAttribute(PASTE + keyOf(nextId(index)), [
      ...place,
      toRanges(from),
      toRanges(to),
    ]);
}

/** Whether what was pasted from `since` on has the words of a line that was cut. The clipboard may have changed since. */
export function isPasteOf(index: TextIndex, since: CharId, cut: readonly Removed[]): boolean {
  const said = textOf(pastedChars(index, since));
  return cut.some(({ chars }) => chars.some(hasInk) && said.includes(textOf(chars.filter(hasInk))));
}

function pastedChars(index: TextIndex, since: CharId): Char[] {
  const spans = index
    .layout()
    .lines.flatMap((line) => line.spans.filter(({ client }) => client === since.client));
  return charsOf(spans).filter((char) => char.clock >= since.clock && hasInk(char));
}

function hasInk({ text }: Char): boolean {
  return text.trim() !== '';
}

/** Takes in a space that both have, so that a line is one range. */
function append({ from, to }: { from: CharId[]; to: CharId[] }, id: CharId, copy: CharId): void {
  const skipsOne = (last: CharId | undefined, { client, clock }: CharId): boolean =>
    last?.client === client && last.clock + 2 === clock;
  for (const back of skipsOne(from.at(-1), id) && skipsOne(to.at(-1), copy) ? [1, 0] : [0]) {
    from.push({ client: id.client, clock: id.clock - back });
    to.push({ client: copy.client, clock: copy.clock - back });
  }
}

/** The character itself, and what it is a copy of in turn. */
function originsOf(source: SharedText, char: Char): { text: CharId; strand: string; id: CharId }[] {
  const own = indexOf(source).find(char.strand);
  const earlier = (own?.pastes ?? []).flatMap(({ text, strand, from, to }) => {
    const id = idInRanges(from, indexInRanges(to, char));
    return id ? { text, strand, id } : [];
  });
  // A text that is a root has no id, and is named by that of its strand.
  const named = source._item ?? own?.child;
  return named ? [{ text: named.id, strand: char.strand, id: char }, ...earlier] : [];
}
