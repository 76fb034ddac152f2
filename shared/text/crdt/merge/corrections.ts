// Tells a correction of an existing word from new words, which are nobody's rivals.

import { keyOf } from '../char-ids.ts';
import type { Char, Edit, Version } from '../model.ts';
import { contestedDeletions } from './cuts.ts';
import { areLive, areTyped, isDeletedTwice } from './history.ts';
import { type Range, type Sequence, say } from './sequence.ts';
import { type Candidate, hasChosen } from './versions.ts';
import { isInWord, isSeparator, REACH, runsTogether, wordsOf } from './words.ts';

type BaseOf = (sequence: Sequence, range: Range, all: readonly Candidate[]) => readonly Char[];

/** People who type live, or whole phrases, are rivals only if two change one old word, or one writes in what another deletes. */
export function mayBeRivals(
  sequence: Sequence,
  range: Range,
  all: readonly Candidate[],
  baseOf: BaseOf,
): boolean {
  const views = all.map(({ head }) => head.view);
  const isLive = areLive(views);
  if (!isLive) {
    if (!sequence.hasPhrase || !areTyped(views)) return true;
    const old = wordsOf(say(baseOf(sequence, range, all)));
    // An old word may have grown, since somebody was still typing it.
    if (all.some(({ text }) => old.some((word) => !` ${wordsOf(text).join(' ')}`.includes(` ${word}`))))
      return true;
  }
  const isPassage = ({ kind, ranges }: Edit): boolean =>
    kind !== 'undo' && (!isLive || ranges.length > 1 || ranges[0]?.[2] !== 1);
  const bothCorrect = (pair: readonly Candidate[]): boolean => {
    const base = baseOf(sequence, range, pair);
    const [first = [], second] = pair.map((one) => correctedWords(sequence, range, one, base, all));
    return (
      [...first].some((word) => second?.has(word)) ||
      pair.some((one) => hasChosen(sequence, range, one, pair))
    );
  };
  const hasConflict = ({ chars, head }: Candidate): boolean =>
    chars.some((char) => !char.ghost && !sequence.history.shows(char, head.view));
  return (
    all.some(hasConflict) ||
    sequence.chars.slice(...range).some(isDeletedTwice) ||
    all.some((one, i) => all.slice(0, i).some((other) => bothCorrect([one, other]))) ||
    contestedDeletions(sequence, range).some((part) =>
      sequence.chars.slice(...part).some(({ hiddenBy }) => hiddenBy.some(isPassage)),
    )
  );
}

/**
 * The words of `base` that a version changes, by number. A line break changes none, and letters in front of a word may be a
 * new word without its space yet.
 */
export function correctedWords(
  sequence: Sequence,
  range: Range,
  { chars, client }: Version,
  base: readonly Char[],
  all: readonly Version[],
): Set<number> {
  const { history } = sequence;
  const hasReplaced = (who: number): boolean =>
    sequence.chars
      .slice(...range)
      .some(
        (char) => char.client !== who && char.text.trim() && char.edits?.some((edit) => edit.client === who),
      );
  const places = new Map(chars.map((char, i) => [keyOf(char), i]));
  const old = new Set(base.map(keyOf));
  const corrected = new Set<number>();
  const sayBefore = (row: readonly Char[], at: number): string => say(row.slice(Math.max(0, at - REACH), at));
  const isInFront = (at: number): boolean => {
    let [from, to] = [at, at + 1];
    while (base[from - 1]?.text.trim()) from -= 1;
    while (base[to]?.text.trim()) to += 1;
    const isOlder = (other: Char): boolean =>
      base
        .slice(from, at + 1)
        .every((one) =>
          one.client === other.client ? one.clock > other.clock : !history.viewOf(other).sees(one),
        );
    return (
      all.some((typist) => typist.client === base[at]?.client && !hasReplaced(typist.client)) &&
      base.slice(at + 1, to).some((one) => !/\d/.test(one.text) && isOlder(one))
    );
  };
  let [word, next] = [0, 0];
  for (const [i, char] of [...base, null].entries()) {
    const at = char ? places.get(keyOf(char)) : chars.length;
    const [left, right] = [sayBefore(base, i), say(base.slice(i, i + REACH))];
    const isSpace =
      char?.text.trim() === '' && !(isInWord(left, right) && base[i - 1]?.client === base[i + 1]?.client);
    let end = at ?? next;
    while (chars[end] && !old.has(keyOf(chars[end] as Char))) end += 1;
    const added = say(chars.slice(next, end));
    const isEnding =
      (!isSeparator(left.slice(-1)) || /^\d.\d/.test(left.slice(-2) + added)) && runsTogether(left, added);
    const isInFigure = /(?:^|\s)[^\s\p{L}]+$/u.test(added) && /^\d/.test(right);
    if (/^[^\n]/.test(added) && (runsTogether(left, right) || isEnding || isInFigure) && !isInFront(i - 1))
      corrected.add(word);
    if (at === undefined && !isSpace && !(char?.client === client && isInFront(i))) corrected.add(word);
    if (
      at === undefined &&
      isSpace &&
      !char?.marker &&
      runsTogether(sayBefore(chars, end), say(chars.slice(end, end + REACH)))
    )
      corrected.add(word).add(word + 1);
    next = at === undefined ? end : at + 1;
    word += Number(isSpace && left.slice(-1).trim() !== '');
  }
  return corrected;
}

/** Whether `shown` leaves what a version added to the end of a word with that word. */
export function keepsEndings(shown: readonly Char[], { chars }: Version, base: readonly Char[]): boolean {
  return chars.every((char, i) => {
    const [previous, at] = [chars[i - 1], shown.indexOf(char)];
    const isEnding =
      previous &&
      !base.includes(char) &&
      runsTogether(say(chars.slice(Math.max(0, i - REACH), i)), say(chars.slice(i, i + REACH)));
    return !isEnding || at < 0 || shown[at - 1] === previous;
  });
}
