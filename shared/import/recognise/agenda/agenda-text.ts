// An agenda without a page around it: lines with times or lengths, as they stand in a mail.

import { markerOf } from '../../../grammar/markers.ts';
import { isBox } from '../../../grammar/read-line.ts';
import { pastedParts, type TextLine } from '../../paste/paste-rows.ts';
import { LONGEST_PASTE } from '../../paste/paste-text.ts';
import { firstLine } from '../../tree/first-line.ts';
import type { HtmlNode } from '../../tree/html-tree.ts';
import { continues } from '../../tree/line-ends.ts';
import { textFor } from '../../tree/line-ids.ts';
import { linesWithin, type NodeLine } from '../../tree/lines.ts';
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
const BOX = /^\s*(?:(?:[-*•◦▪–]|\d{1,3}[.)])\s+)?(\[[ xX]\] )/;
const SENTENCE = /\p{L}{3}\.$|^.{100}/u;

/** `null` for a text that is no agenda. */
export function findAgendaText(page: Page): AgendaText | null {
  const { text, nodesAt } = textOfPage(page);
  const parts = text.length > LONGEST_PASTE ? null : pastedParts(text);
  if (parts?.kind !== 'lines') return null;
  const start = parts.lines.findIndex((line) => isPlanned(line.text));
  const lines = withOutcomes(parts.lines.slice(start), text);
  const planned = lines.filter((line) => !line.isOutcome && isPlanned(line.text));
  if (
    planned.length < FEWEST ||
    planned.length < lines.filter(({ isInner }) => !isInner).length * SMALLEST_SHARE
  )
    return null;
  // Where the planned lines are no list, the lists and sentences between them are their text.
  const isList = planned.some(({ isListed }) => isListed);
  const indented = lines.map((line) => ({
    ...line,
    nodes: [textFor(nodesAt(line.line), line.text)],
    isInner:
      line.isOutcome ||
      (lines[0]?.isInner
        ? !isPlanned(line.text)
        : line.isInner ||
          (!isList && (line.isListed || (SENTENCE.test(line.text) && !isPlanned(line.text))))),
  }));
  return {
    head: parts.lines.slice(0, start).map(({ text, line }) => textPart(text, line, nodesAt(line))),
    lines: indented,
  };
}

/** Marks the action items and decisions, which belong to the item above. Each gets back its check box and its wrapped lines. */
function withOutcomes(lines: readonly TextLine[], text: string): (TextLine & { isOutcome?: true })[] {
  const written = text.split(/\r\n?|\n/);
  const boxOf = ({ line }: TextLine): string => BOX.exec(written[line - 1] ?? '')?.[1] ?? '';
  // In an agenda with check boxes, they mark items.
  const hasBoxes = lines.some((line) => !line.isInner && boxOf(line) !== '' && isPlanned(line.text));
  const marked: (TextLine & { isOutcome?: true })[] = [];
  let end = 0;
  for (const line of lines) {
    const above = marked.at(-1);
    const words = hasBoxes && !line.isInner ? line.text : boxOf(line) + line.text;
    const marker = markerOf(words);
    const isWrapped = above?.isOutcome && line.line === end + 1 && !line.isListed && !isPlanned(line.text);
    if (marker && !(isBox(marker) && !line.isInner && isPlanned(line.text)) && marked.length > 0)
      marked.push({ ...line, text: words, isInner: true, isOutcome: true });
    else if (isWrapped && continues(above.text, line.text, 'soft') && !/^\p{Lu}[^.]*$/u.test(line.text))
      marked[marked.length - 1] = { ...above, text: `${above.text} ${line.text}` };
    else marked.push(line);
    end = line.line;
  }
  return marked;
}

/** The source, or else the words of a page, each in its line as far as there is room, and what is nested below a line further in. */
function textOfPage({ parts, source }: Page): { text: string; nodesAt(line: number): readonly HtmlNode[] } {
  const lines: string[] = [];
  const written = new Map<number, readonly HtmlNode[]>();
  const add = ({ nodes, line }: NodeLine, indent: string): void => {
    const { first, rest } = firstLine(nodes);
    while (indent === '' && lines.length < line - 1) lines.push('');
    lines.push(indent + first.text);
    written.set(source === undefined ? lines.length : line, first.nodes);
    for (const inner of linesWithin(rest, line)) add(inner, '  ');
  };
  for (const line of parts.flatMap(numberedLines)) add(line, '');
  return { text: source ?? lines.join('\n'), nodesAt: (line) => written.get(line) ?? [] };
}
