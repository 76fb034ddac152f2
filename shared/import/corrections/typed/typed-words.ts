// The name of a topic, or the wording of a decision or a motion, as the user typed it in the review. Pure.

import { mapItems } from '../../../domain/versions/said.ts';
import { asVoted } from '../../../domain/voting/motions.ts';
import { mapBlocks } from '../../../text/map-blocks.ts';
import type { RichBlock, RichInline } from '../../../text/rich-text.ts';
import type { ImportedMeeting } from '../../read-meetings.ts';
import type { TypedWords } from '../corrections.ts';
import type { CorrectedLine } from '../line-roles.ts';
import { targetAt } from './places.ts';

const ANSWERED = /\.(?:oddTopic|motionWording|cutShort|runsOn|\w+InTitle)$/;

/** `null` where other corrections have changed its place. */
export function withWords(
  { record, report }: ImportedMeeting,
  lines: readonly CorrectedLine[],
  { place, text }: TypedWords,
): ImportedMeeting | null {
  const target = targetAt(record, lines, place);
  if (!target) return null;
  const reword = (block: RichBlock): RichBlock => {
    if (block !== target.node || block.type === 'actionItem') return block;
    const content = reworded(block.content, text);
    if (block.type !== 'motion') return block.type === 'decision' ? { ...block, content } : block;
    // These are the words that were voted on, and no later change of them.
    const result = block.attrs.result && { ...block.attrs.result, wording: asVoted(text) };
    return { ...block, content, attrs: { ...block.attrs, result } };
  };
  const answered = report.findings.filter((one) => ANSWERED.test(one.reason.key) && one.text === place.words)[
    place.index
  ];
  return {
    record: mapItems(record, (item) => ({
      ...item,
      title: item.id === target.id ? text : item.title,
      prep: mapBlocks(item.prep, reword),
      minutes: mapBlocks(item.minutes, reword),
    })),
    report: { ...report, findings: report.findings.filter((one) => one !== answered) },
  };
}

/** Words that stay keep their links and emphasis. */
export function reworded(old: readonly RichInline[] | undefined, text: string): RichInline[] {
  let pieces: RichInline[] = [{ type: 'text', text }];
  for (const node of old ?? []) {
    if (node.type !== 'text' || !node.marks?.length) continue;
    const at = pieces.findIndex((one) => one.type === 'text' && !one.marks && one.text.includes(node.text));
    pieces = pieces.flatMap((one, i) => {
      if (i !== at || one.type !== 'text') return one;
      const [before = '', ...after] = one.text.split(node.text);
      return [{ ...one, text: before }, node, { ...one, text: after.join(node.text) }].filter(
        (piece) => piece.text !== '',
      );
    });
  }
  return pieces;
}
