// The one place where a merge may hide a character that nobody deleted, and the only maker of overlaps. There are two
// reasons: the character is in a version of a conflict, or it repeats a correction.

import { keyOf } from '../char-ids.ts';
import type { Char, Overlap, Version } from '../model.ts';
import { areLive, areTyped, isDeletedTwice } from './history.ts';
import { withWholeWords } from './purged-words.ts';
import { type Range, type Sequence, say, sumOf } from './sequence.ts';
import { virtual } from './versions.ts';
import { wordsOf } from './words.ts';

declare const CHECKED: unique symbol;

export interface Placed extends Overlap {
  readonly range: Range;
  readonly [CHECKED]: true;
}

/** What each person saw of a stretch, and what all had before they parted. */
export interface Known {
  readonly all: readonly Version[];
  readonly base: readonly Char[];
}

/** Shows a stretch without a conflict; `null` if that hides anything but a repeat. */
export function agreed(
  sequence: Sequence,
  range: Range,
  shown: readonly Char[] | null,
  known: Known,
): Placed[] | null {
  if (!shown || unaccounted(sequence, range, [shown], known).length > 0) return null;
  const sum = sumOf(sequence, range, sequence.scope);
  const isSum = sum.length === shown.length && sum.every((char, i) => char === shown[i]);
  return isSum ? [] : place(sequence, range, shown, []);
}

/** A conflict. Whoever typed something that none of `rivals` has gets a version too. */
export function disputed(
  sequence: Sequence,
  range: Range,
  rivals: readonly Version[],
  known: Known = { all: rivals, base: [] },
): Placed[] {
  const others = unaccounted(
    sequence,
    range,
    rivals.map(({ chars }) => chars),
    known,
  );
  const versions = [...rivals, ...others].map(({ client, chars }) => ({
    client,
    chars: withWholeWords(sequence, range, chars),
  }));
  return place(sequence, range, versions[0]?.chars ?? [], versions);
}

function place(
  { chars }: Sequence,
  range: Range,
  shown: readonly Char[],
  versions: readonly Version[],
): Placed[] {
  return [{ range, chars: chars.slice(...range) as readonly Char[], shown, versions } as Placed];
}

/** The versions that have characters which are neither on screen nor a repeat. */
function unaccounted(
  sequence: Sequence,
  range: Range,
  onScreen: readonly (readonly Char[])[],
  { all, base }: Known,
): Version[] {
  const ids = new Set(
    onScreen.flat().map((char) => keyOf(char.ghost === 'virtual' ? virtual(char) : char) + char.text),
  );
  const hidden = sumOf(sequence, range, sequence.scope).filter(
    (char) => !char.marker && !char.ghost && !ids.has(keyOf(char) + char.text),
  );
  const versions: Version[] = [];
  for (const char of hidden) {
    const has = ({ chars }: Version): boolean => chars.includes(char);
    if (versions.some(has)) continue;
    const view = sequence.history.viewOf(char);
    const saw = (one: Char): boolean => one === char || sequence.history.shows(one, view);
    versions.push(
      all.find(has) ?? { client: char.client, chars: sequence.chars.slice(...range).filter(saw) },
    );
  }
  return versions.filter(
    ({ chars }) => !isRepeat(sequence, range, chars, new Set(hidden), base, onScreen.map(say)),
  );
}

/**
 * A repeat spells only words that are on screen, or that it replaces. It has no new word that was typed live, and at most
 * a lone one typed offline: a missing "not" that two people put in is a correction too.
 */
function isRepeat(
  { history, chars, hasPhrase }: Sequence,
  range: Range,
  version: readonly Char[],
  hidden: ReadonlySet<Char>,
  base: readonly Char[],
  onScreen: readonly string[],
): boolean {
  const own = version.filter((char) => hidden.has(char));
  const view = history.viewOf(own[0] as Char);
  const stretch = chars.slice(...range);
  const [words, rest] = [wordsOf(say(version)), wordsOf(say(version.filter((char) => !hidden.has(char))))];
  // Characters that all had before replace nothing.
  const replaced = own.some((char) => base.includes(char)) ? '' : say(base);
  const readable = new Set([...wordsOf([...onScreen, replaced].join('\n')), ...rest]);
  if (!words.every((word) => readable.has(word))) return false;
  const isReplacement =
    stretch.some(isDeletedTwice) || base.some((char) => char.text.trim() !== '' && !version.includes(char));
  const views = stretch.flatMap((char) => (hidden.has(char) || !view.sees(char) ? history.viewOf(char) : []));
  const isTyped = areTyped(views);
  if (isTyped && say(own).trim() === '') return words.length > 1 || onScreen.length > 1;
  return isReplacement || !isTyped || words.length - rest.length <= Number(!areLive(views) && !hasPhrase);
}
