// The quick way for typing: replaces a stretch of one line.

import { type Run, textOf } from '../../runs.ts';
import { type CharId, sameId, toRanges } from '../char-ids.ts';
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
import { hideChars, writeDeletion } from './deletions.ts';
import { writing } from './writing.ts';

/** Whether removed characters are a slip of the finger, which is erased at once instead of being hidden. */
export type IsTypo = (chars: readonly Char[]) => boolean;

export interface Typed {
  /** The character that the caret is now behind. */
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
  const interrupted =
    to - from === Number(runs.length === 0) && typed && typeOn(index, overlaps, typed, runs);
  if (interrupted) return interrupted;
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
    last: last ?? previous ?? null,
    isMerged:
      overlaps.length + index.originals().length > 0 ||
      line.segments.some((one) => isDeleted(one) || one.conflicts.length > 0),
  };
}

export function removeChars(index: TextIndex, chars: readonly Char[], isTypo: IsTypo, isCut = false): void {
  if (chars.length === 0) return;
  if (isTypo(chars) && arePrivate(index, chars)) eraseChars(index, chars);
  else hideChars(index, chars, isCut ? 'cut' : 'delete');
}

/**
 * A merge arrived in the middle of a word. The next keys, Backspace too, go to the typist's own version, and settle nothing.
 * But where two people only added letters to one word, they are typing side by side, and all of their letters stay.
 */
function typeOn(
  index: TextIndex,
  overlaps: readonly Overlap[],
  last: CharId,
  runs: readonly Run[],
): Typed | null {
  const { clientID } = index.doc;
  const overlap = overlaps.find(({ chars }) => chars.some((char) => sameId(char, last)));
  const point = overlap?.chars.find((char) => sameId(char, last));
  if (!overlap || !point || point.ghost) return null;
  const own = overlap.versions.find(({ client }) => client === clientID)?.chars ?? [];
  if (point.client !== clientID && !own.includes(point)) return null;
  // The typist has taken it out since, as by restoring a version.
  if (point.hiddenBy.some(({ client }) => client === clientID)) return null;
  if (runs.length === 0) {
    if (!own.includes(point) || /[\uDC00-\uDFFF]/.test(point.text)) return null;
    writeDeletion(index, point.strand, toRanges([point]), 'delete');
    return {
      last: own.slice(0, own.indexOf(point)).findLast(({ ghost, marker }) => !ghost && !marker) ?? null,
      isMerged: true,
    };
  }
  const isRace =
    !isSeparator(textOf(runs)) &&
    overlap.versions[1]?.chars.some((char) => overlap.shown.includes(char)) &&
    overlap.chars.every(({ edits, ghost, text }) => !edits && !ghost && /[^\d\s]/.test(text));
  return { last: (isRace ? insertRuns : insertAfter)(index, point, runs), isMerged: true };
}

/** What is typed after a merged word comes after all of its versions. */
function pastOverlap({ overlaps }: Strand, point: InsertionPoint): InsertionPoint {
  const overlap = overlaps.find(
    ({ shown }) => !('spans' in point) && sameId(shown.at(-1) ?? point, point) && shown.length > 0,
  );
  const last = overlap?.chars.findLast(({ ghost }) => !ghost);
  return last && !overlap?.chars.some(({ marker }) => marker) ? last : point;
}
