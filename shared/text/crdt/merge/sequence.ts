// A strand as a row of characters and split markers, which can be read as anybody saw it.

import type { Formats } from '../../runs.ts';
import { type Script, scriptText } from '../../scripts.ts';
import type { Char } from '../model.ts';
import type { History, View } from './history.ts';
import { isInWord, REACH } from './words.ts';

export interface Sequence {
  readonly history: History;
  /** Outside the stretches that are merged, these may be longer spans. */
  readonly chars: readonly Char[];
  /** The operations that count. */
  readonly scope: View;
  /** How many readings of a version this one is nested in. */
  readonly depth: number;
  /** Somebody added several words here. That is taking notes, also offline, and no rival answer or missing word. */
  readonly hasPhrase?: boolean;
}

export type Range = readonly [from: number, to: number];

/** Raising or lowering a character changes what it says, unlike other formats. */
export function scriptOf({ superscript, subscript }: Formats): Script | null {
  return superscript ? 'superscript' : subscript ? 'subscript' : null;
}

/** A split marker reads as a line break. */
export function say(chars: readonly Char[]): string {
  let text = '';
  for (const { marker, formats, text: own } of chars) {
    const script = scriptOf(formats);
    text += marker ? '\n' : script ? scriptText(own, script) : own;
  }
  return text;
}

/** The plain sum of the operations in a view. */
export function sumOf({ history, chars }: Sequence, [from, to]: Range, view: View): Char[] {
  return chars.slice(from, to).filter((char) => history.shows(char, view));
}

/** `placed` are in order. */
export function withOverlaps(
  sequence: Sequence,
  [from, to]: Range,
  placed: readonly { readonly range: Range; readonly shown: readonly Char[] }[],
): Char[] {
  let at = from;
  const parts = placed.flatMap(({ range, shown }) => {
    const before = sumOf(sequence, [at, range[0]], sequence.scope);
    at = range[1];
    return [before, shown];
  });
  return [...parts, sumOf(sequence, [at, to], sequence.scope)].flat();
}

/** The few characters that a view shows on one side of a place. */
export function beside({ history, chars }: Sequence, at: number, step: 1 | -1, view: View): string {
  const found: Char[] = [];
  for (let i = step > 0 ? at : at - 1; chars[i] && found.length < REACH; i += step)
    if (history.shows(chars[i] as Char, view)) found.push(chars[i] as Char);
  return say(step > 0 ? found : found.reverse());
}

export function splitsWord(sequence: Sequence, at: number, view: View): boolean {
  const left = beside(sequence, at, -1, view);
  return !/\D\s$/.test(left) && isInWord(left, beside(sequence, at, 1, view));
}
