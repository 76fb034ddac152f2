// Finds words in what is on the screen, in an editor as in a text that is only read: what is marked `data-findable`. Works on
// the page's own text, so that nothing has to be wrapped or drawn anew to show what was found.

import type { Finder } from '../../../shared/domain/search/find-words.ts';

// i18n-ignore: a selector for what is beside the text and no part of it
const ASIDE = 'button, svg, [aria-hidden="true"], [hidden], [data-disputed-label]';
// i18n-ignore: a selector
const BLOCK = 'p, h1, h2, h3, h4, h5, h6, li, pre, td, th, div';

export interface Line {
  readonly block: Element | null;
  words: string;
  readonly parts: { readonly node: Text; readonly start: number }[];
}

/** In the order of reading. Items far from the viewport are left out. */
export function findHits(root: Element, find: Finder): readonly Range[] {
  return [...root.querySelectorAll('[data-findable]:not([data-distance="far"] *)')]
    .flatMap((text) => linesOf(text))
    .flatMap((line) => {
      return find(line.words).map(({ from, to }) => rangeOf(line, from, to));
    });
}

/** `skipped` selects what else is left out. */
export function linesOf(text: Element, skipped = ASIDE): readonly Line[] {
  const aside = `${ASIDE}, ${skipped}`;
  const lines: Line[] = [];
  const walker = document.createTreeWalker(text, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT, (node) =>
    node instanceof Element && node.matches(aside) ? NodeFilter.FILTER_REJECT : NodeFilter.FILTER_ACCEPT,
  );
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    let line = lines.at(-1);
    if (node instanceof HTMLBRElement && line) line.words += '\n';
    if (!(node instanceof Text)) continue;
    const block = node.parentElement?.closest(BLOCK) ?? null;
    if (!line || line.block !== block) {
      line = { block, words: '', parts: [] };
      lines.push(line);
    }
    line.parts.push({ node, start: line.words.length });
    line.words += node.data;
  }
  return lines;
}

export function rangeOf({ parts }: Line, from: number, to: number): Range {
  const range = document.createRange();
  const first = parts.findLast(({ start }) => start <= from);
  const last = parts.findLast(({ start }) => start < to);
  if (first) range.setStart(first.node, Math.min(from - first.start, first.node.length));
  if (last) range.setEnd(last.node, Math.min(to - last.start, last.node.length));
  return range;
}
