// Edits a shared text without an editor.
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf, layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { addStrand } from '../../../shared/text/crdt/write/strands.ts';
import { replaceInLine } from '../../../shared/text/crdt/write/typing.ts';
import { draftsOf } from '../../../shared/text/crdt/write/write-rich-text.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { type Formats, textOf } from '../../../shared/text/runs.ts';

export const wordsOf = (text: SharedText) => layoutOf(text).lines.map(({ spans }) => textOf(spans));

/** Replaces `remove` characters at `at` by `words`. A negative line counts from the end; `at` may be past the line's end. */
export function splice(
  text: SharedText,
  line: number,
  at: number,
  remove: number,
  words = '',
  formats: Formats = {},
) {
  const index = indexOf(text);
  const found = index.layout().lines.at(line);
  if (!found) throw new Error(`No line ${line}`);
  const from = Math.min(at, textOf(found.spans).length);
  const runs = words === '' ? [] : [{ text: words, formats }];
  index.doc.transact(() => {
    if (!replaceInLine(index, found, [from, from + remove], runs, () => false))
      addStrand(index, null, found.fields, runs);
  });
}

export const append = (text: SharedText, line: number, words: string) =>
  splice(text, line, Infinity, 0, words);

export function addBlocks(text: SharedText, ...blocks: RichBlock[]) {
  const index = indexOf(text);
  let last = index.layout().lines.at(-1)?.segments.at(-1) ?? null;
  index.doc.transact(() => {
    for (const { fields, runs } of draftsOf(blocks)) last = addStrand(index, last, fields, runs);
  });
}
