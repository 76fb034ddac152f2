// An edit whose writer sees the resulting words, which are then theirs.

import { textOf } from '../../runs.ts';
import { keyOf, toRanges } from '../char-ids.ts';
import { wordAcross } from '../merge/seams.ts';
import { wordsOf } from '../merge/words.ts';
import {
  type Char,
  isDeleted,
  isVisible,
  type Layout,
  type Line,
  REJOINED,
  type Segment,
  type Strand,
} from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';
import { spansOf } from '../units.ts';
import { insertRuns } from './chars.ts';
import { isTyping } from './context.ts';
import { hideChars } from './deletions.ts';
import { setFields } from './fields.ts';
import { keepLine, keepOverlaps, keepVersions, settling, storedBefore } from './settle.ts';

export function writing<T>(index: TextIndex, strands: readonly Strand[], edit: () => T): T {
  const before = index.layout();
  const result = settling(index, strands, edit);
  closeSeams(index, before);
  if (isTyping(index)) keepVersions(index, before);
  for (const strand of strands) keepEditedLines(index, strand);
  return result;
}

/** Editing a line that somebody else deleted decides that it stays. `before` is its strand before the edit. */
function keepEditedLines(index: TextIndex, before: Strand): void {
  for (const old of before.segments.filter((segment) => isDeleted(segment) && !segment.isEmpty)) {
    const now = index.strand(before.id).segments.find(({ id }) => id === old.id);
    const shown = now?.spans.filter(isVisible) ?? [];
    const isEdited = shown.length > 0 && textOf(shown) !== textOf(old.spans.filter(isVisible));
    if (now && isEdited && !shown.some(({ isDisputed }) => isDisputed)) keepLine(index, now);
  }
}

/** Two whole words that meet at a seam are noted as one. Otherwise the end is typed anew, so that one strand holds the word. */
function closeSeams(index: TextIndex, before: Layout): void {
  const seamsIn = ({ lines }: Layout): (readonly [Line, Char])[] =>
    lines.flatMap((line) =>
      line.segments.length > 1
        ? line.spans.filter(({ ghost }) => ghost === 'seam').map((seam) => [line, seam] as const)
        : [],
    );
  const old = new Set(seamsIn(before).map(([, seam]) => keyOf(seam)));
  for (let pass = 0; pass < 2 * index.layout().lineOf.size; pass += 1) {
    const [line, seam] = seamsIn(index.layout()).find(([, one]) => !old.has(keyOf(one))) ?? [];
    if (!line || !seam) return;
    const left = line.spans.slice(0, line.spans.indexOf(seam));
    const next = line.spans[left.length + 1] as Char;
    const segment = line.segments.find(({ spans }) => spans.includes(next)) as Segment;
    const [start, word] = wordAcross(left, segment.spans.filter(isVisible));
    const wasWord = (part: readonly Char[]): boolean =>
      line.segments.some(({ id }) =>
        wordsOf(textOf(before.lines[before.lineOf.get(id) ?? -1]?.spans ?? [])).includes(textOf(part)),
      );
    if (segment.fields.seam !== REJOINED && wasWord(start) && wasWord(word)) {
      setFields(index, segment, { seam: toRanges([...start, ...word]) });
      continue;
    }
    const point = storedBefore(index, left.at(-1) as Char);
    const strands = [...new Set([point, ...word].map(({ strand }) => strand))].map((id) => index.strand(id));
    hideChars(index, word, 'cut');
    insertRuns(index, point, spansOf(word));
    for (const strand of strands) keepOverlaps(index, strand);
  }
}
