// The quick way for typing: replaces a stretch of one line.

import { type Run, textOf } from '../../runs.ts';
import { type CharId, sameId } from '../char-ids.ts';
import { isSeparator } from '../merge/words.ts';
import {
  type Char,
  charsOf,
  isDeleted,
  isVisible,
  type Line,
  type Overlap,
  offsetOf,
  type Segment,
  type Strand,
} from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';
import { eraseChars, type InsertionPoint, insertAfter, insertRuns } from './chars.ts';
import { arePrivate } from './context.ts';
import { hideChars } from './deletions.ts';
import { storeGhosts, writing } from './settle.ts';

/** Whether removed characters are a slip of the finger, which is erased at once instead of being hidden. */
export type IsTypo = (chars: readonly Char[]) => boolean;

export interface Typed {
  /** The last character that was inserted. */
  readonly last: CharId | null;
  /** The line may now read differently from what the editor shows. */
  readonly isMerged: boolean;
}

/**
 * `line` may be from an earlier layout. `typed` is the character typed last, if the caret has not moved since. Gives `null`,
 * with nothing written, if the characters around the stretch are gone.
 */
export function replaceInLine(
  index: TextIndex,
  line: Line,
  [from, to]: readonly [number, number],
  runs: readonly Run[],
  isTypo: IsTypo,
  typed: CharId | null = null,
): Typed | null {
  const exists = (char: Char): boolean =>
    !char.ghost && index.find(char.strand)?.segments.some(({ spans }) => offsetOf(spans, char) >= 0) === true;
  const previous =
    charsOf(line.spans, from - 1, from).find(exists) ?? charsOf(line.spans, 0, from).findLast(exists);
  // At a seam, the start of a word goes with the rest of it.
  const [replaced, rest] = [from, to].map((at) => charsOf(line.spans, at, at + 1)[0]);
  const startedBy = (char: Char | undefined): Segment | undefined =>
    char && line.segments.find(({ spans }) => offsetOf(spans.filter(isVisible), char) === 0);
  const following =
    isSeparator(previous?.text ?? '') && line.segments.length > 1
      ? (startedBy(isSeparator(rest?.text ?? '') ? undefined : rest) ?? startedBy(replaced))
      : undefined;
  const point = following ?? previous ?? line.segments[0];
  if (!point || !index.find(point.strand)) return null;
  const strands = [...new Set(line.segments.map(({ strand }) => strand))].flatMap(
    (id) => index.find(id) ?? [],
  );
  const overlaps = strands.flatMap((strand) => strand.overlaps);
  const interrupted = from === to && typed && typeOn(index, overlaps, typed, runs);
  if (interrupted) {
    // What began alike may have become two words.
    const { lines, lineOf } = index.layout();
    storeGhosts(index, lines.slice(lineOf.get(line.segments[0]?.id ?? '')).slice(0, 1));
    return { last: interrupted, isMerged: true };
  }
  const last = writing(index, strands, () => {
    removeChars(index, charsOf(line.spans, from, to).filter(exists), isTypo);
    const isBeyond = from === to && isSeparator(textOf(runs).charAt(0));
    return insertRuns(
      index,
      isBeyond ? pastOverlap(index.strand(point.strand), point) : point,
      runs,
      overlaps.length === 0,
    );
  });
  return {
    last,
    isMerged: overlaps.length > 0 || line.segments.some((one) => isDeleted(one) || one.conflicts.length > 0),
  };
}

export function removeChars(index: TextIndex, chars: readonly Char[], isTypo: IsTypo, isCut = false): void {
  if (chars.length === 0) return;
  if (isTypo(chars) && arePrivate(index, chars)) eraseChars(index, chars);
  else hideChars(index, chars, isCut ? 'cut' : 'delete');
}

/**
 * A merge arrived in the middle of a word. The rest of the word belongs to the typist's own version, and settles nothing.
 * But where two people only added letters to one word, they are typing side by side, and all of their letters stay.
 */
function typeOn(
  index: TextIndex,
  overlaps: readonly Overlap[],
  last: CharId,
  runs: readonly Run[],
): CharId | null {
  const overlap = overlaps.find(({ chars }) => chars.some((char) => sameId(char, last)));
  const point = overlap?.chars.find((char) => sameId(char, last));
  if (!overlap || !point || point.ghost || point.client !== index.doc.clientID) return null;
  // The typist has taken it out since, as by restoring a version.
  if (point.hiddenBy.some(({ client }) => client === point.client)) return null;
  const isNextWord = isSeparator(point.text) !== isSeparator(textOf(runs).charAt(0));
  if (isNextWord && overlap.shown.includes(point)) return null;
  const isRace =
    overlap.versions.length > 0 &&
    overlap.chars.every(({ edits, ghost, text }) => !edits && !ghost && !/\d/.test(text));
  return isRace ? insertRuns(index, point, runs) : insertAfter(index, point, runs);
}

/** What is typed after a merged word comes after all of its versions. */
function pastOverlap({ overlaps }: Strand, point: InsertionPoint): InsertionPoint {
  const overlap = overlaps.find(
    ({ shown }) => !('spans' in point) && sameId(shown.at(-1) ?? point, point) && shown.length > 0,
  );
  const last = overlap?.chars.findLast(({ ghost }) => !ghost);
  return last && !overlap?.chars.some(({ marker }) => marker) ? last : point;
}
