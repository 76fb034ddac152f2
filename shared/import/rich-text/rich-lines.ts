// Lines of running text to blocks: a line that begins with a tick or label is an action item or a decision of its own, the
// others are one paragraph with breaks.

import type { DecisionId } from '../../domain/ids.ts';
import { simpleLine } from '../../text/line-nodes.ts';
import type { RichBlock, RichInline } from '../../text/rich-text.ts';
import { IMPLIED_DECISION, markerOf } from '../recognise/outcomes/text-markers.ts';
import { actionNode, type TextContext } from './action-node.ts';
import { sourceOf } from './doubtful-decisions.ts';
import { inlineText, sliceInline, tidyInline } from './rich-inline.ts';

export function lineBlocks(
  lines: readonly (readonly RichInline[])[],
  at: number,
  context: TextContext,
): RichBlock[] {
  const blocks: RichBlock[] = [];
  let paragraph: RichInline[] = [];
  const flush = (): void => {
    const content = tidyInline(paragraph);
    if (content.length > 0) blocks.push({ type: 'paragraph', content });
    paragraph = [];
  };
  for (const line of lines) {
    const marker = markerOf(inlineText(line));
    const isQuotedBox = context.isQuoted && !/\p{L}{2}/u.test(marker?.label ?? '');
    if (!marker || isQuotedBox || marker.length === inlineText(line).length) {
      if (paragraph.length > 0) paragraph.push({ type: 'hardBreak' });
      paragraph.push(...line);
      continue;
    }
    flush();
    const words = sliceInline(line, marker.length);
    context.report.read(at, marker.label, marker.kind);
    if (marker.kind === 'action') blocks.push(actionNode(words, marker.done, at, context));
    else if (marker.kind !== 'decision') blocks.push(simpleLine(marker.kind, context.newId(), words));
    else {
      const attrs = { id: context.newId() as DecisionId, replaces: null };
      const decision: RichBlock = { type: 'decision', attrs, ...(words.length > 0 && { content: words }) };
      const content = marker.label === IMPLIED_DECISION ? words : line;
      sourceOf.set(decision, { line: at, text: { type: 'paragraph', content } });
      blocks.push(decision);
    }
  }
  flush();
  return blocks;
}
