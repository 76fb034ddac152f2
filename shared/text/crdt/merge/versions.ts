// Each person's version of a stretch, and what to show for them.

import { type Char, type Edit, LOST, type Overlap, type Version, VISIBLE } from '../model.ts';
import type { Head } from './history.ts';
import { beside, type Range, type Sequence, say, sumOf } from './sequence.ts';
import { isInWord, REACH, runsTogether, wordsOf } from './words.ts';

export interface Candidate extends Version {
  readonly head: Head;
  readonly text: string;
}

type Shown = Overlap['shown'];

/** Those that differ from `base`, which all had before, and from each other. The one to show comes first. */
export function rivalsAmong(
  sequence: Sequence,
  range: Range,
  all: readonly Candidate[],
  base: string,
): Candidate[] {
  const sum = say(sumOf(sequence, range, sequence.scope));
  const splits = sumOf(sequence, range, sequence.scope).filter(({ marker }) => marker);
  // Words added to a line that was deleted and erased meanwhile would be hidden with that line, conflict and all.
  const isAllThatIsLeft = (chars: readonly Char[]): boolean =>
    chars.some(({ ghost }) => ghost === 'erased') &&
    chars.some(({ ghost, text }) => !ghost && text.trim() !== '') &&
    all.every((other) => other.chars === chars || wordsOf(other.text).length === 0);
  // Then a whole version before a damaged one, then the one that hides the least of anybody's work.
  const rank = ({ text, chars }: Candidate): number[] => [
    Number(isAllThatIsLeft(chars)),
    Number(!text.includes(LOST)),
    Number(splits.every((split) => chars.includes(split))),
    Number(!chars.some(({ ghost }) => ghost)),
    text.length,
  ];
  const ranked = all.toSorted((a, b) => {
    const [first, second] = [rank(a), rank(b)];
    return second.map((value, i) => value - (first[i] ?? 0)).find((difference) => difference !== 0) ?? 0;
  });
  // Undoing what somebody else has replaced since changes nothing.
  const isMoot = ({ head }: Candidate): boolean =>
    head.isUndo && all.some((other) => !other.head.isUndo && other.text === sum);
  const changed = ranked.filter(
    (one) => (one.text !== base || hasChosen(sequence, range, one, all)) && !isMoot(one),
  );
  const rivals = changed.length > 0 ? changed : ranked.filter((one) => !isMoot(one));
  return rivals.filter((one, i) => rivals.findIndex(({ text }) => text === one.text) === i);
}

/** Choosing the version that was shown is a decision too. */
export function hasChosen(
  { history, chars }: Sequence,
  range: Range,
  { head }: Candidate,
  all: readonly Candidate[],
): boolean {
  const isChoice = (edit: Edit): boolean =>
    edit.kind === 'settle' &&
    history.isLive(edit, head.view) &&
    all.some((other) => !other.head.view.sees(edit));
  return chars.slice(...range).some(({ edits }) => edits?.some(isChoice));
}

/** The version that makes every other's change and only goes on with further words. */
export function extending(sequence: Sequence, rivals: readonly Candidate[]): Shown | null {
  const [longest, ...others] = rivals;
  const isStart = ({ text, chars, client, head }: Candidate): boolean =>
    longest !== undefined &&
    startsWithWords(longest.text, text) &&
    !head.isUndo &&
    chars.some((char) => char.client === client && !longest.head.view.sees(char)) &&
    !sequence.chars.some((char) => char.marker && longest.chars.includes(char));
  return longest && others.every(isStart) ? longest.chars : null;
}

/** One correction that all made to a word that is still there, followed by everybody's further words. */
export function continuing(
  sequence: Sequence,
  range: Range,
  rivals: readonly Candidate[],
  base: Shown,
): Shown | null {
  const fixes = rivals.map(({ chars }) => {
    const last = chars.findLastIndex((char) => base.includes(char));
    const end = chars.findIndex(({ text }, i) => i >= last && text.trim() === '');
    return last < 0 || end === last ? [] : chars.slice(0, end < 0 ? undefined : end);
  });
  const endOf = (fix: Shown): number => sequence.chars.indexOf(fix.at(-1) as Char);
  const [first = []] = fixes.toSorted((a, b) => endOf(a) - endOf(b));
  if (endOf(first) < 0 || fixes.some((fix) => say(fix) !== say(first))) return null;
  const further = new Set(rivals.flatMap(({ chars }, i) => chars.slice(fixes[i]?.length)));
  return [
    ...first,
    ...sumOf(sequence, [endOf(first) + 1, range[1]], sequence.scope).filter((char) => further.has(char)),
  ];
}

/** The sum of what all were shown, with a space wherever the end of somebody's word meets a character that they had not put there. */
export function spaced(sequence: Sequence, range: Range, all: readonly Candidate[]): Shown {
  const goesOn = (chars: Shown, at: number): boolean =>
    runsTogether(say(chars.slice(Math.max(0, at - REACH), at)), say(chars.slice(at, at + REACH)));
  const isKept = (char: Char): boolean =>
    all.every(({ chars, head }) => chars.includes(char) || !sequence.history.shows(char, head.view));
  return sumOf(sequence, range, sequence.scope)
    .filter(isKept)
    .flatMap((char, at, sum) => {
      const places = all
        .map(({ chars }) => ({ chars, next: chars.indexOf(sum[at - 1] as Char) + 1 }))
        .filter(({ next }) => next > 0);
      const isGap =
        places.every(({ chars, next }) => chars[next] !== char) &&
        places.some(({ chars, next }) => !goesOn(chars, next));
      return isGap && goesOn(sum, at) ? [{ ...virtual(char), text: ' ' }, char] : char;
    });
}

export function startsWithWords(text: string, start: string): boolean {
  return wordsOf(start).length > 0 && text.startsWith(start) && !isInWord(start, text.slice(start.length));
}

/**
 * Two insertions at one place that ran into each other, arranged so that the words of both stay whole: with a space
 * between them, or the other way round. Two single words are rival answers instead, unless one was only just begun.
 */
export function arranged(
  sequence: Sequence,
  range: Range,
  rivals: readonly Candidate[],
  base: Shown,
): Shown | null {
  const sum = sumOf(sequence, range, sequence.scope);
  const sets = rivals.map(({ chars }) => new Set(chars));
  const owners = sum.map((char) => sets.map((chars) => Number(chars.has(char))).join(''));
  const order = owners.filter((owner, i) => owner !== owners[i - 1]).join(' ');
  const areReplacements = base.some((char) => sets.every((chars) => !chars.has(char)));
  const isUndo = rivals.some(({ head }) => head.isUndo);
  if (areReplacements || isUndo || !/^(?:11 )?(?:10 01|01 10)(?: 11)?$/.test(order)) return null;
  const start = owners.findIndex((owner) => owner !== '11');
  const middle = owners.lastIndexOf(owners[start] ?? '') + 1;
  const end = owners.findLastIndex((owner) => owner !== '11') + 1;
  const [before, first, second, after] = [[0, start], [start, middle], [middle, end], [end]].map((part) =>
    sum.slice(...part),
  ) as [Char[], Char[], Char[], Char[]];
  if ([...first, ...second].some(({ marker }) => marker)) return null;

  const [left, right] = [
    beside(sequence, range[0], -1, sequence.scope),
    beside(sequence, range[1], 1, sequence.scope),
  ];
  const wordsIn = (chars: readonly Char[]): string[] => wordsOf(left + say(chars) + right);
  const old = new Set(wordsIn(base));
  const written = new Set(rivals.flatMap(({ chars }) => wordsIn(chars)));
  const keepsWords = (chars: readonly Char[]): boolean => {
    const words = wordsIn(chars);
    return (
      words.every((word) => written.has(word)) &&
      [...written].every((word) => old.has(word) || words.includes(word))
    );
  };
  const swapped =
    first.length < second.length ? [...second, ...first.map(virtual)] : [...second.map(virtual), ...first];
  const space = { ...virtual(second[0] as Char), text: ' ' };
  const areAnswers =
    [first, second].every((run) => !/\s/.test(say(run).trim())) &&
    ([first, second].every(({ length }) => length > 1) || /\d/.test(say(first) + say(second)));
  if ([first, second].every((run) => /^ \S+$/.test(say(run)) && /\d/.test(say(run)))) return null;
  const tries = areAnswers ? [swapped] : [[...first, space, ...second], swapped];
  return tries.map((run) => [...before, ...run, ...after]).find(keepsWords) ?? null;
}

/** A copy that is shown without being stored. Its id is derived from the original's. */
export function virtual({ client, clock, text, formats, strand }: Char): Char {
  return { client: -1 - client, clock, text, formats, strand, hiddenBy: VISIBLE, ghost: 'virtual' };
}
