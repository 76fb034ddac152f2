import type * as Y from 'yjs';
import type { ActionId, ItemId, NewId } from '../../domain/ids.ts';
import { readRichText } from '../../text/crdt/read/read-rich-text.ts';
import type { ActionItemNode, RichBlock } from '../../text/rich-text.ts';
import { closedItems } from '../closed/closed-items.ts';
import { findItem } from '../locate.ts';
import { readMeeting } from '../read-meeting.ts';
import { itemText, writeRichText } from '../texts.ts';

export interface NewAction extends Pick<ActionItemNode['attrs'], 'assignees' | 'due'> {
  readonly text: string;
}

/** Adds an action item at the end of an item's minutes; false when the item is gone or closed. */
export function appendAction(doc: Y.Doc, newId: NewId, item: ItemId, { text, ...attrs }: NewAction): boolean {
  const action: ActionItemNode = {
    type: 'actionItem',
    attrs: {
      ...attrs,
      id: newId() as ActionId,
      helpers: [],
      status: 'open',
      deferredTo: null,
      carriedFrom: null,
    },
    content: [{ type: 'paragraph', content: [{ type: 'text', text }] }],
  };
  return appendBlocks(doc, item, [action]);
}

export function appendBlocks(doc: Y.Doc, item: ItemId, blocks: readonly RichBlock[]): boolean {
  const minutes = itemText(doc, item, 'minutes');
  const meeting = readMeeting(doc);
  if (!minutes || !findItem(meeting, item) || closedItems(meeting).includes(item)) return false;
  const { content } = readRichText(minutes).doc;
  // Above a final empty line, where somebody may be about to type.
  const last = content.at(-1);
  const at = last?.type === 'paragraph' && !last.content?.length ? -1 : content.length;
  writeRichText(minutes, { type: 'doc', content: content.toSpliced(at, 0, ...blocks) });
  return true;
}
