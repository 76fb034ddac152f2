// Between spans and single characters, with split markers among them.

import type { CharId, IdRange } from './char-ids.ts';
import { type Char, charsOf, isVisible, type Span } from './model.ts';

/** Characters and split markers. */
export function unitsOf(spans: readonly Span[]): Char[] {
  return spans.flatMap((span) => (span.marker ? span : charsOf([span])));
}

/** The units from a word before the first of `ids` to a word after the last. */
export function unitsNear(spans: readonly Span[], ids: readonly IdRange[]): Char[] {
  let [text, from, to] = ['', Number.POSITIVE_INFINITY, 0];
  for (const span of spans) {
    const { length } = span.text || ' ';
    for (const [client, clock, count] of ids) {
      const [start, end] = [Math.max(0, clock - span.clock), Math.min(length, clock + count - span.clock)];
      if (client === span.client && start < end)
        [from, to] = [Math.min(from, text.length + start), Math.max(to, text.length + end)];
    }
    text += isVisible(span) ? span.text || ' ' : '0'.repeat(length);
  }
  while (from > 0 && from < to && !/\D\s/.test(text.slice(from - 1, from + 1))) from -= 1;
  while (to < text.length && !/\s\D/.test(text.slice(to, to + 2))) to += 1;
  let at = 0;
  return spans.flatMap((span) => {
    const start = at;
    at += span.text.length || 1;
    return at <= from || start > to ? [] : span.marker ? span : charsOf([span], from - start, to + 1 - start);
  });
}

export function lastOf({ client, clock, text }: Span): CharId {
  return { client, clock: clock + Math.max(0, text.length - 1) };
}

export function sliceSpan(span: Span, from: number, to?: number): Span {
  return { ...span, clock: span.clock + from, text: span.text.slice(from, to) };
}

/** The inverse of `unitsOf`. */
export function spansOf(chars: readonly Char[]): Span[] {
  const spans: Span[] = [];
  for (const char of chars) {
    const last = spans.at(-1);
    const continues = last?.client === char.client && last.clock + last.text.length === char.clock;
    if (continues && !char.marker && SPAN_TRAITS.every((trait) => last[trait] === char[trait]))
      spans[spans.length - 1] = { ...last, text: last.text + char.text };
    else spans.push(char);
  }
  return spans;
}

const SPAN_TRAITS = ['formats', 'hiddenBy', 'edits', 'ghost', 'isDisputed'] as const;
