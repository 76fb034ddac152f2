// Places in a shared text and on the page, in an editor as in a text that is only read.

import type { SharedText } from '../../../shared/text/crdt/model.ts';
import type { LineRange } from '../../../shared/text/crdt/passages.ts';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { textOf } from '../../../shared/text/runs.ts';
import { type Line, linesOf, rangeOf } from '../../editor/find/hits.ts';

// i18n-ignore: a selector for the labels, names and chips around a line's words
const LABELS = '[contenteditable="false"], bdi, svg ~ span';

/** By the number of the text's line: the line on the page, and where its words are in it. None for an empty line. */
export type ShownLines = ReadonlyMap<
  number,
  { readonly line: Line; readonly start: number; readonly length: number }
>;

export function shownLines(text: SharedText, field: Element): ShownLines {
  const onPage = linesOf(field, LABELS);
  let next = 0;
  return new Map(
    layoutOf(text).lines.flatMap(({ spans }, i) => {
      const said = textOf(spans);
      const words = said.trim();
      for (let at = next; words !== '' && at < onPage.length; at += 1) {
        const line = onPage[at] as Line;
        const shown = line.words.trimEnd();
        const before = shown.slice(0, -words.length);
        if (!shown.endsWith(words) || !/^[\s:]*$/.test(before)) continue;
        next = at + 1;
        return [[i, { line, start: before.length - said.indexOf(words), length: said.length }] as const];
      }
      return [];
    }),
  );
}

export function toPageRanges(lines: ShownLines, ranges: readonly LineRange[]): Range[] {
  return ranges.flatMap(([i, from, to]) => {
    const shown = lines.get(i);
    return shown ? rangeOf(shown.line, Math.max(0, shown.start + from), shown.start + to) : [];
  });
}

export function toLineRanges(lines: ShownLines, range: Range): LineRange[] {
  return [...lines].flatMap(([i, { line, start, length }]): LineRange[] => {
    const parts = line.parts.filter(({ node }) => range.intersectsNode(node));
    const [first, last] = [parts[0], parts.at(-1)];
    if (!first || !last) return [];
    const from = first.start + (first.node === range.startContainer ? range.startOffset : 0) - start;
    const to = last.start + (last.node === range.endContainer ? range.endOffset : last.node.length) - start;
    return Math.max(0, from) < Math.min(length, to) ? [[i, Math.max(0, from), Math.min(length, to)]] : [];
  });
}

export function fieldIn(frame: Element | null): HTMLElement | null {
  return frame?.querySelector('[data-findable]') ?? null;
}

/** The selection or the caret, if it is in this text. */
export function selectionIn(field: Element | null): Range | null {
  const selection = getSelection();
  const range = selection?.rangeCount ? selection.getRangeAt(0) : null;
  return range && field?.contains(range.startContainer) ? range : null;
}
