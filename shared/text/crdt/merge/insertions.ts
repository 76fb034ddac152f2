// Whole words that two people inserted at one place while apart. Side by side, they can say something else.

import type { Char } from '../model.ts';
import { agreed, disputed, type Placed } from './hiding.ts';
import { areLive, areTyped } from './history.ts';
import { beside, type Range, type Sequence, say, sumOf } from './sequence.ts';
import { startsWithWords } from './versions.ts';
import { isInWord, wordsOf } from './words.ts';

interface Insertion {
  readonly range: Range;
  readonly chars: readonly Char[];
  readonly text: string;
}

/** Adds to `placed`: a word that both inserted counts once, and two single answers are a conflict. */
export function withRivalInsertions(
  sequence: Sequence,
  range: Range,
  cuts: ReadonlySet<number>,
  placed: readonly Placed[],
): Placed[] {
  const all = [...placed];
  const isCut = (at: number): boolean => cuts.has(at) || range.includes(at);
  for (const [first, second] of neighbours(sequence, range)) {
    const [from, to] = [first.range[0], second.range[1]];
    if (all.some((other) => other.range[0] < to && other.range[1] > from)) continue;
    const [short, long] = first.text.length < second.text.length ? [first, second] : [second, first];
    const [left, right] = [
      beside(sequence, short.range[0], -1, sequence.scope),
      beside(sequence, short.range[1], 1, sequence.scope),
    ];
    if (!short.range.every(isCut) || isInWord(left, right)) continue;
    const versions = [long, short].map(({ chars }) => ({ client: chars[0]?.client ?? 0, chars }));
    if (startsWithWords(long.text.trim(), short.text.trim())) {
      all.push(...(agreed(sequence, [from, to], long.chars, { all: versions, base: [] }) ?? []));
    } else if (
      long.range.every(isCut) &&
      areAnswers([long, short], beside(sequence, to, 1, sequence.scope))
    ) {
      all.push(...disputed(sequence, [from, to], versions));
    }
  }
  return all.sort((a, b) => a.range[0] - b.range[0]);
}

/** Two figures, or two words that each complete the line. A single letter is a word that was only just begun. */
function areAnswers(insertions: readonly Insertion[], following: string): boolean {
  if (insertions.some(({ text }) => wordsOf(text).length !== 1)) return false;
  const areFigures = insertions.every(({ text }) => /\d/.test(text) && !/\p{L}/u.test(text));
  return (
    areFigures || (/^(?:\n|$)/.test(following) && insertions.every(({ text }) => /^ \S{2,}$/.test(text)))
  );
}

/** Pairs of insertions that stand side by side, neither writer knowing of the other's. */
function* neighbours(sequence: Sequence, [from, to]: Range): Generator<readonly [Insertion, Insertion]> {
  const { history, chars, scope } = sequence;
  const shown: number[] = [];
  for (let at = from; at < to; at += 1) if (history.shows(chars[at] as Char, scope)) shown.push(at);
  const charAt = (i: number): Char | undefined => chars[shown[i] ?? -1];
  const reach = (start: number, step: 1 | -1, rival: Char): Insertion => {
    const belongs = (char: Char | undefined): boolean =>
      char?.client === charAt(start)?.client &&
      char !== undefined &&
      !char.marker &&
      history.areConcurrent(char, rival);
    let end = start;
    while (belongs(charAt(end + step))) end += step;
    const range: Range = [shown[Math.min(start, end)] ?? 0, (shown[Math.max(start, end)] ?? 0) + 1];
    const own = sumOf(sequence, range, scope);
    return { range, chars: own, text: say(own) };
  };
  for (let i = 1; i < shown.length; i += 1) {
    const [left, right] = [charAt(i - 1) as Char, charAt(i) as Char];
    if (left.client === right.client || left.marker || right.marker || !history.areConcurrent(left, right))
      continue;
    if ((sequence.hasPhrase ? areTyped : areLive)([history.viewOf(left), history.viewOf(right)])) continue;
    // Somebody has kept both.
    if (
      left.edits?.some(
        (edit) => edit.kind === 'settle' && right.edits?.includes(edit) && history.isLive(edit, scope),
      )
    )
      continue;
    const [first, second] = [reach(i - 1, -1, right), reach(i, 1, left)];
    // Somebody who went on typing after seeing the other has only just begun.
    const goesOn =
      charAt(i + second.chars.length)?.client === right.client &&
      !history.viewOf(left).sees(charAt(i + second.chars.length) as Char);
    if (!goesOn) yield [first, second];
  }
}
