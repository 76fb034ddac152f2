// An agenda without a page around it: lines with times or lengths, as they stand in a mail.

import { pastedParts, type TextLine } from '../../paste/paste-rows.ts';
import { LONGEST_PASTE } from '../../paste/paste-text.ts';
import { firstLine } from '../../tree/first-line.ts';
import { linesOf } from '../../tree/html-text.ts';
import type { Page, PagePart } from '../../tree/page.ts';
import { numberedLines, textPart } from '../../tree/sections.ts';
import { isPlanned } from './item-line.ts';

export interface AgendaText {
  /** What stands above the first planned line. */
  readonly head: readonly PagePart[];
  readonly lines: readonly TextLine[];
}

/** One such line may stand in any letter, and a few in any long text. */
const FEWEST = 2;
const SMALLEST_SHARE = 1 / 3;
const SENTENCE = /\p{L}{3}\.$|^.{100}/u;

/** `null` for a text that is no agenda. */
export function findAgendaText(text: string): AgendaText | null {
  const parts = text.length > LONGEST_PASTE ? null : pastedParts(text);
  if (parts?.kind !== 'lines') return null;
  const start = parts.lines.findIndex((line) => isPlanned(line.text));
  const lines = parts.lines.slice(start);
  const planned = lines.filter((line) => isPlanned(line.text));
  if (
    planned.length < FEWEST ||
    planned.length < lines.filter(({ isInner }) => !isInner).length * SMALLEST_SHARE
  )
    return null;
  // Where the planned lines are no list, the lists and sentences between them are their text.
  const isList = planned.some(({ isListed }) => isListed);
  const indented = lines.map((line) => ({
    ...line,
    isInner: lines[0]?.isInner
      ? !isPlanned(line.text)
      : line.isInner || (!isList && (line.isListed || (SENTENCE.test(line.text) && !isPlanned(line.text)))),
  }));
  return { head: parts.lines.slice(0, start).map(({ text, line }) => textPart(text, line)), lines: indented };
}

/** The words of a page, each in its line as far as there is room, and what is nested below a line further in. */
export function textOfPage({ parts }: Page): string {
  const lines: string[] = [];
  for (const { nodes, line } of parts.flatMap(numberedLines)) {
    const { first, rest } = firstLine(nodes);
    while (lines.length < line - 1) lines.push('');
    lines.push(first.text, ...linesOf(rest).map((inner) => `  ${inner}`));
  }
  return lines.join('\n');
}
