// Where Markdown's own rules would change a figure: it renumbers lists, takes the sign of "- 500" for a bullet, and reads "2*3*4" as emphasis.

import type { MarkdownIt, Token } from 'markdown-it';
import { findSigns } from '../../text/list-lines.ts';
import { findDates, LIST_LABEL } from '../../text/list-numbers.ts';

export function keepFigures(markdown: MarkdownIt, isPlain: boolean): void {
  markdown.inline.ruler.before('emphasis', 'arithmetic', (state, silent) => {
    if (state.src[state.pos] !== '*') return false;
    const around = state.src.slice(Math.max(state.pos - 1, 0), state.pos + 3);
    const stars = /^(?:[\da-z)](\*)[\da-z(]|\d(\*\*)\d)/i.exec(around);
    const sign = stars?.[1] ?? stars?.[2];
    if (state.pos === 0 || sign === undefined) return false;
    if (!silent) state.pending += sign;
    state.pos += sign.length;
    return true;
  });
  markdown.core.ruler.after('block', 'list-numbers', ({ tokens, src }) => {
    const signs = findSigns(src.split('\n'));
    const open: Entry[][] = [];
    tokens.forEach((token, index) => {
      if (/_list_open$/.test(token.type)) open.push([]);
      else if (token.type === 'list_item_open' && signs.has(token.map?.[0] ?? -1))
        token.attrSet(LIST_LABEL, token.markup);
      else if (token.type === 'list_item_open' && token.info !== '') {
        const text = tokens[index + 1]?.type === 'paragraph_open' ? tokens[index + 2] : undefined;
        open.at(-1)?.push({ item: token, text, number: Number(token.info), words: text?.content ?? '' });
      } else if (/_list_close$/.test(token.type)) labelEntries(open.pop() ?? [], isPlain);
    });
  });
}

interface Entry {
  readonly item: Token;
  readonly text: Token | undefined;
  readonly number: number;
  readonly words: string;
}

function labelEntries(entries: readonly Entry[], isPlain: boolean): void {
  const dates = findDates(entries);
  // "1." before every entry is how Markdown asks for counting.
  if (!isPlain && entries.every(({ number }) => number === 1) && dates.includes(false)) return;
  entries.forEach(({ item, text }, index) => {
    const label = item.info + item.markup;
    const isDate = text && dates[index] && item.markup === '.';
    if (isDate) text.content = `${label} ${text.content}`;
    item.attrSet(LIST_LABEL, isDate ? '' : label);
  });
}
