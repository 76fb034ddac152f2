// Changes the words of an action item, or removes it, without an editor.

import type * as Y from 'yjs';
import { withoutLabels } from '../../domain/disputes.ts';
import type { ActionId, ItemId } from '../../domain/ids.ts';
import { progressNotes } from '../../domain/registers/registers.ts';
import { readRichText } from '../../text/crdt/read/read-rich-text.ts';
import { mapBlocks } from '../../text/map-blocks.ts';
import type { ActionItemNode, RichInline, TextNode } from '../../text/rich-text.ts';
import { joinTexts, orderMarks } from '../../text/rich-text-check.ts';
import { isStruck, readStruck } from '../../text/struck.ts';
import { noteCutsSeen } from '../cut-lines.ts';
import { textsListedUnder } from '../moved-lines.ts';
import { itemText, writeRichText } from '../texts.ts';

/** Returns the words that it had, with their formatting; `null` where it is gone. Words that stay keep their formatting. */
export function rewordAction(
  doc: Y.Doc,
  item: ItemId,
  id: ActionId,
  words: string | readonly RichInline[],
): readonly RichInline[] | null {
  for (const text of textsListedUnder(doc, item)) {
    let before: readonly RichInline[] | null = null;
    const next = mapBlocks(readRichText(text).doc, (block) => {
      if (block.type !== 'actionItem' || block.attrs.id !== id || before) return block;
      before = block.content.flatMap((part) => (part.type === 'paragraph' && part.content) || []);
      const content = typeof words === 'string' ? keepingMarks(before, withoutLabels(words, before)) : words;
      return { ...block, content: [{ type: 'paragraph', content }, ...progressNotes(block)] };
    });
    if (!before) continue;
    noteCutsSeen(text);
    writeRichText(text, next);
    return before;
  }
  return null;
}

function keepingMarks(before: readonly RichInline[], words: string): readonly RichInline[] {
  const old = before.flatMap((node): TextNode[] =>
    node.type === 'text' ? [...node.text].map((text) => ({ ...node, text })) : [{ type: 'text', text: ' ' }],
  );
  const now = readStruck(words, before).flatMap(({ text, strike }) =>
    [...text].map((text) => ({ text, strike })),
  );
  const most = Math.min(old.length, now.length);
  let [head, tail] = [0, 0];
  while (head < most && old[head]?.text === now[head]?.text) head += 1;
  while (head + tail < most && old.at(-1 - tail)?.text === now.at(-1 - tail)?.text) tail += 1;
  const changed = now.slice(head, now.length - tail).map(({ text }): TextNode => ({ type: 'text', text }));
  const all = [...old.slice(0, head), ...changed, ...old.slice(old.length - tail)];
  return joinTexts(all.map((node, at) => withStrike(node, now[at]?.strike === true)));
}

function withStrike(node: TextNode, strike: boolean): TextNode {
  if (isStruck(node) === strike) return node;
  const { marks: old = [], ...bare } = node;
  const marks = strike
    ? orderMarks([...old, { type: 'strike' }])
    : old.filter(({ type }) => type !== 'strike');
  return marks.length > 0 ? { ...bare, marks } : bare;
}

export interface RemovedAction {
  readonly action: ActionItemNode;
  readonly index: number;
}

/** Of a task list, whose lines are all at the top level of an item's minutes. `null` where it is gone. */
export function removeAction(doc: Y.Doc, item: ItemId, id: ActionId): RemovedAction | null {
  const text = itemText(doc, item, 'minutes');
  if (!text) return null;
  const { content } = readRichText(text).doc;
  const index = content.findIndex((block) => block.type === 'actionItem' && block.attrs.id === id);
  const action = content[index];
  if (action?.type !== 'actionItem') return null;
  const left = content.toSpliced(index, 1);
  writeRichText(text, { type: 'doc', content: left.length > 0 ? left : [{ type: 'paragraph' }] });
  return { action, index };
}

export function restoreAction(doc: Y.Doc, item: ItemId, { action, index }: RemovedAction): boolean {
  const text = itemText(doc, item, 'minutes');
  if (!text) return false;
  const { content } = readRichText(text).doc;
  if (!content.some((block) => block.type === 'actionItem' && block.attrs.id === action.attrs.id))
    writeRichText(text, { type: 'doc', content: content.toSpliced(index, 0, action) });
  return true;
}
