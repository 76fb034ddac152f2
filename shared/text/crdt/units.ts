// Between spans and single characters, with split markers among them.

import { type Char, charsOf, type Span } from './model.ts';

/** Characters and split markers. */
export function unitsOf(spans: readonly Span[]): Char[] {
  return spans.flatMap((span) => (span.marker ? span : charsOf([span])));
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
