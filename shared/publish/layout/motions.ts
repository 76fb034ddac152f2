// A motion or amendment in print.

import { plainText } from '../../domain/registers/registers.ts';
import { motionFacts, sayIn } from '../../domain/voting/motion-words.ts';
import type { Standing } from '../../domain/voting/motions.ts';
import type { WrittenVote } from '../../grammar/written-votes.ts';
import { LINE_KINDS } from '../../text/line-kinds.ts';
import type { MotionNode } from '../../text/rich-text.ts';
import { bold, dim, joined, paragraph } from './blocks.ts';
import type { Context } from './context.ts';
import type { Line } from './line.ts';
import type { Span } from './model.ts';
import { moverSentences, statedMotion } from './stated-motion.ts';
import { unwrittenResult } from './written-results.ts';

export function describeMotion(
  { motion, amends, worded, isDecision }: Standing<MotionNode>,
  context: Context,
  inline: (nodes: MotionNode['content']) => readonly Span[],
  votes: readonly WrittenVote[] = [],
): Line {
  const say = sayIn(context.language);
  const numberOf = (line: MotionNode): string => LINE_KINDS.motion.letter + context.lineNumber(line);
  const words = statedMotion(motion, plainText(worded), context);
  const { movers } = statedMotion(motion, plainText(motion), context, moverSentences(motion, context));
  const wording = inline(worded.content);
  const amended = worded === motion ? [] : joined('', [dim(say('labelled', say('asAmended'), '')), wording]);
  const [result, remarks] = unwrittenResult(motion, words, votes, say);
  // A list of decisions has the wording without the paragraphs below it.
  const inWording = votes.filter(({ line }) => line === motion);
  const listed = unwrittenResult(motion, words, inWording, say).join(' ').trim();
  const facts = motionFacts({ ...words, result: listed });
  const decided = joined(' ', [wording, dim(facts && `· ${facts}`)]);
  const alone = motion.attrs.amendment && !amends ? say('noMotion') : '';
  const notes = [remarks, ...words.details, words.warning, words.reworded, alone].map(dim);
  return {
    number: numberOf(motion),
    slug: 'motion',
    style: isDecision ? 'strong' : 'dotted',
    lead: bold(words.kind),
    content: joined(' ', [dim(amends ? say('toRead', numberOf(amends)) : ''), inline(motion.content)]),
    details: paragraph(joined('\n', [dim(movers), amended, bold(result), ...notes])),
    people: [],
    register: isDecision ? 'decisions' : null,
    cells: [joined('\n', [wording, ...[listed, words.warning, words.reworded].map(dim)])],
    summary: decided,
  };
}
