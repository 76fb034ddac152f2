// A decision, action item or other line that was opened and never filled in is not part of the record.

import type { MeetingRecord } from '../domain/meeting.ts';
import { linesIn, plainText, type RichNode } from '../domain/registers/registers.ts';
import { mapItems } from '../domain/versions/said.ts';
import type { LineNode, RichDoc } from '../text/rich-text.ts';

/** Leaves out the lines without words, people, a vote or notes. The other lines stay the same objects. */
export function withoutBlankLines(record: MeetingRecord): MeetingRecord {
  const followedUp = new Set<string>(record.updates?.map(({ task }) => task));
  const tidy = (text: RichDoc): RichDoc => {
    const lines = linesIn(text);
    const isAmended = (id: string): boolean =>
      lines.some((line) => line.type === 'motion' && line.attrs.amends === id);
    const blank = lines.filter(
      (line) => isBlank(line) && !followedUp.has(line.attrs.id) && !isAmended(line.attrs.id),
    );
    return blank.length === 0 ? text : without(text, new Set(blank));
  };
  const { review } = record;
  const tasks = review?.tasks.filter(
    ({ text, assignees, helpers, notes = [] }) =>
      text.trim() || assignees.length + helpers.length + notes.length > 0,
  );
  return {
    ...mapItems(record, (item) => ({ ...item, prep: tidy(item.prep), minutes: tidy(item.minutes) })),
    ...(review && tasks && { review: { ...review, tasks } }),
  };
}

function isBlank(line: LineNode): boolean {
  if (plainText(line).trim() !== '') return false;
  if (line.type === 'actionItem') return line.attrs.assignees.length + line.attrs.helpers.length === 0;
  return line.type !== 'motion' || !(line.attrs.result || line.attrs.mover || line.attrs.seconder);
}

function without<T extends RichNode>(node: T, blank: ReadonlySet<RichNode>): T {
  if (!('content' in node) || !linesIn(node).some((line) => blank.has(line))) return node;
  const content = (node.content ?? []).flatMap((child): RichNode[] =>
    blank.has(child) ? [] : [without(child, blank)],
  );
  return { ...node, content: content.length > 0 ? content : [{ type: 'paragraph' }] };
}
