// The overview is the one text that belongs to the meeting as a whole. It is always public, so it has no pictures, whose files
// may be confidential. It has no line kinds either, because decisions and action items belong to an item.

import { isLine } from '../text/line-nodes.ts';
import { mapBlocks } from '../text/map-blocks.ts';
import type { RichBlock, RichDoc, RichInline } from '../text/rich-text.ts';
import { joinTexts } from '../text/rich-text-check.ts';
import type { MeetingRecord } from './meeting.ts';

/** A text as a record's overview, or nothing if it is empty. Line kinds and pictures from a file or a peer become paragraphs of their words. */
export function asOverview(text: RichDoc): Pick<MeetingRecord, 'overview'> {
  const overview = mapBlocks(text, (block): RichBlock => {
    if (block.type === 'image')
      return paragraph(block.attrs.alt ? [{ type: 'text', text: block.attrs.alt }] : []);
    if (!isLine(block)) return block;
    const parts = block.type === 'actionItem' ? block.content : [block];
    return paragraph(
      parts.flatMap(({ content = [] }, index): readonly RichInline[] =>
        index === 0 ? content : [{ type: 'hardBreak' }, ...content],
      ),
    );
  });
  return overview.content.some((block) => block.type !== 'paragraph' || block.content?.length)
    ? { overview }
    : {};
}

function paragraph(content: RichInline[]): RichBlock {
  return { type: 'paragraph', ...(content.length > 0 && { content: joinTexts(content) }) };
}
