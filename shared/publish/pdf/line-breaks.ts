// Where a line of the PDF may break, and how wide its words are.

import type { Span } from '../layout/model.ts';

/** The width of a text in the regular face of the text font, in em. */
export type Measure = (text: string) => number;

const BOLD_WIDTH = 1.07;
/** The width of every character of code, in em of the text around it. */
export const CODE_WIDTH = 0.6 * 0.92;
/** A checkbox and the gap after it, in em. */
const TICK_WIDTH = 1.05;

/** A character of a script that has no spaces: a line may break beside any of them. */
export const UNSPACED =
  /[\p{Ideographic}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}\p{sc=Tibetan}]/u;
const AFTER_HYPHEN = /(?<=[/-])(?=\p{L})/u;
const BREAK = new RegExp(`[ \\n]|${AFTER_HYPHEN.source}|${UNSPACED.source}`, 'u');
/** No line holds more characters than this. */
const LONGEST_LINE = 300;

/** The width of a span in em. */
export function spanWidth({ text, bold, code, tick }: Span, measure: Measure): number {
  if (tick) return TICK_WIDTH;
  return code ? text.length * CODE_WIDTH : measure(text) * (bold ? BOLD_WIDTH : 1);
}

/**
 * Puts no-break spaces around each "·", so that none ends or starts a line. Where the words so joined would be wider than
 * the line, it may still break after the dot.
 */
export function bindDots(spans: readonly Span[], fits: (words: string) => boolean): readonly Span[] {
  if (!spans.some(({ text }) => text.includes('·'))) return spans;
  const [first = '', ...others] = spans
    .map(({ text }) => text)
    .join('')
    .split(' · ');
  const lastWord = (text: string): string => text.slice(-LONGEST_LINE).split(BREAK).at(-1) ?? '';
  let [whole, unbroken] = [first, lastWord(first)];
  for (const part of others) {
    const [next] = part.slice(0, LONGEST_LINE).split(BREAK, 1);
    const bound = `\u00a0·${fits(`${unbroken} · ${next}`) ? '\u00a0' : ' '}${part}`;
    whole += bound;
    unbroken = lastWord(unbroken + bound);
  }
  let end = 0;
  return spans.map((span) => {
    end += span.text.length;
    return { ...span, text: whole.slice(end - span.text.length, end) };
  });
}

/** Typst lets a word run out of its column. This cuts the text inside the words that do not fit, except in numbers. */
export function breakLongWords(text: string, fits: (word: string) => boolean): string | readonly string[] {
  const pieces: string[] = [];
  let start = 0;
  for (const { 0: word, index } of text.matchAll(/[!-~\u00a1-\u02ff\u0370-\u052f]{13,}/gu)) {
    if (fits(word) || (word.length < 40 && !/\p{L}/u.test(word))) continue;
    if (word.split(AFTER_HYPHEN).every(fits)) continue;
    for (let cut = index + 8; cut < index + word.length - 2; cut += 8) {
      pieces.push(text.slice(start, cut));
      start = cut;
    }
  }
  return start === 0 ? text : [...pieces, text.slice(start)];
}

/** `text` on one line of at most `width` em, ending in "…" if it was longer. */
export function cutTo(width: number, text: string, measure: Measure): string {
  const line = text.replace(/\s+/gu, ' ');
  let used = 0;
  for (const { segment, index } of new Intl.Segmenter().segment(line)) {
    used += measure(segment);
    if (used > width) return `${line.slice(0, index).trimEnd()}…`;
  }
  return line;
}
