// A result that the minutes already give in words is set in bold there. The export adds only what those words leave out.

import { withoutAnyLabels } from '../../domain/disputes.ts';
import { motionsIn, plainText } from '../../domain/registers/registers.ts';
import type { MotionWords, Say } from '../../domain/voting/motion-words.ts';
import { changedFrom, type Standing } from '../../domain/voting/motions.ts';
import { countOf, type MotionResult, OUTCOMES } from '../../domain/voting/result.ts';
import { isRuling, outcomeOf } from '../../domain/voting/tally.ts';
import { VOTING_WORDS } from '../../domain/voting/voting-words.ts';
import { disagrees } from '../../grammar/disagreeing-votes.ts';
import { type Result, resultOf } from '../../grammar/result.ts';
import { isStated, kindsOf } from '../../grammar/vote-clause.ts';
import {
  hasMark,
  motionPassages,
  splitAtVote,
  type WrittenVote,
  writtenVotes,
} from '../../grammar/written-votes.ts';
import type { MotionNode, RichDoc, RichInline } from '../../text/rich-text.ts';
import { withoutStruckLabels } from '../../text/struck.ts';

/** The words that agree with each motion's recorded result. An amended or reworded motion has none: they may be about another wording. */
export function writtenResults(
  text: RichDoc,
  motions: readonly Standing<MotionNode>[],
  say: Say,
): ReadonlyMap<MotionNode, readonly WrittenVote[]> {
  if (motions.length === 0) return new Map();
  const passages = motionPassages(text);
  return new Map(
    motions.map(({ motion, worded }) => {
      const { result } = motion.attrs;
      if (!result || worded !== motion || changedFrom(result, plainText(motion))) return [motion, []];
      const below = passages.get(motion) ?? [];
      // In an imported export, a ruling is text.
      if (isRuling(result) || plainText(below).includes(say('ruling'))) return [motion, []];
      const all = writtenVotes(motion, below).filter(
        (vote) => !hasMark(vote, 'strike') && !hasMark(vote, 'disputed'),
      );
      const votes = all.filter(
        (vote) => (vote.isSure || hasMark(vote, 'bold')) && !isMistakable(vote, all, say),
      );
      const isSame = agrees(resultOf(all), result) && !votes.some((vote) => disagrees(vote, result));
      return [motion, isSame ? votes : []];
    }),
  );
}

/** In bold, a lone "Carried" is imported as the export's own line. So it may only stand where that line would say the same. */
function isMistakable(vote: WrittenVote, all: readonly WrittenVote[], say: Say): boolean {
  const text = plainText(vote.line);
  const outcome = OUTCOMES.find((one) => VOTING_WORDS[one].some((word) => word === text));
  if (!outcome || vote !== all.find((one) => one.outcome)) return false;
  return text !== say(outcome) || all.some((one) => one !== vote && one.outcome && one.isSure);
}

function agrees(written: Result | null, result: MotionResult): boolean {
  const outcome = outcomeOf(result);
  if (!written || !outcome || outcome === 'tied' || outcome === 'no-quorum') return false;
  if (written.stated && written.stated !== outcome) return false;
  const [{ count }, recorded] = [written, countOf(result)];
  if (!count || !result.count) return true;
  if (count === 'unanimous') return !recorded || recorded.no + recorded.abstain === 0;
  return (['yes', 'no', 'abstain'] as const).every((side) => count[side] === recorded?.[side]);
}

/** `content` with those of `votes` in bold that stand in it. */
export function withBoldVotes(
  content: readonly RichInline[],
  votes: readonly WrittenVote[],
): readonly RichInline[] {
  return votes
    .filter(({ line }) => line.content === content)
    .reduce((nodes, vote) => {
      const [before, within, after] = splitAtVote({ ...vote, line: { type: 'paragraph', content: nodes } });
      const bold = within.map(
        (node): RichInline =>
          node.type === 'text' ? { ...node, marks: [...(node.marks ?? []), { type: 'bold' }] } : node,
      );
      return [...before, ...bold, ...after];
    }, content);
}

/** What `votes` leave out of a result: its outcome or its figures, and the remarks on the rules. */
export function unwrittenResult(
  { attrs }: MotionNode,
  { outcome, result }: MotionWords,
  votes: readonly WrittenVote[],
  say: Say,
): readonly [result: string, remarks: string] {
  const { stated, count } = resultOf(votes) ?? {};
  // "All in favour" only implies an outcome.
  const hasOutcome =
    stated && votes.some(({ text }) => kindsOf(text).some((kind) => isStated(kind) || kind === 'resolved'));
  const isUnanimous = attrs.result?.count === 'unanimous';
  const hasCount = count && (count === 'unanimous') === isUnanimous;
  if (!hasOutcome && !hasCount) return [result, ''];
  const [main = '', remarks = ''] = result.split(/ (\(.*)/);
  const figures = isUnanimous
    ? say('unanimous').replace(/^./u, (first) => first.toUpperCase())
    : main.slice(say('labelled', outcome, '').length);
  return [!hasOutcome ? outcome : hasCount ? '' : figures, remarks === `(${say('tie')})` ? '' : remarks];
}

/** What a list that shows a motion's wording as plain `text` has to add about its result. */
export function resultBeside(
  text: string,
  attrs: Omit<MotionNode['attrs'], 'id' | 'amends'>,
  words: MotionWords,
  say: Say,
): string {
  if (withoutStruckLabels(withoutAnyLabels(text)) !== text) return words.result;
  const motion: MotionNode = {
    type: 'motion',
    attrs: { ...attrs, id: '' as MotionNode['attrs']['id'], amends: null },
    content: [{ type: 'text', text }],
  };
  const doc: RichDoc = { type: 'doc', content: [motion] };
  const votes = writtenResults(doc, motionsIn(doc), say).get(motion) ?? [];
  return unwrittenResult(motion, words, votes, say).join(' ').trim();
}
