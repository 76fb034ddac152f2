// Words that contradict a motion's recorded result, or their own figures.

import { plainText } from '../domain/registers/registers.ts';
import { type Count, countOf, type MotionResult } from '../domain/voting/result.ts';
import { outcomeOf } from '../domain/voting/tally.ts';
import type { MotionNode, Paragraph } from '../text/rich-text.ts';
import { ABSTAINS, COUNTS, SCORE } from './counts.ts';
import { resultOf, type Vote } from './result.ts';
import { namedOn, SIDE_ENDS, unanimityIn } from './vote-claims.ts';
import { isStated, kindsOf } from './vote-clause.ts';
import { anyOf, NUMBERS, words } from './words.ts';
import { hasMark, splitAtVote, writtenVotes } from './written-votes.ts';

const NUMBER = `(?<![\\d–:/-])(?:${NUMBERS.map((number) => `(${anyOf(number)})`).join('|')}|(\\d+))`;
const SIDES = (
  [
    ['yes', 'for'],
    ['no', 'against'],
    ['abstain', 'abstaining'],
  ] as const
).map(([side, word]) => ({
  side,
  /** "With one abstention" */
  counted: words(`${NUMBER} (?:${anyOf('votes')} )?${anyOf(word)}${SIDE_ENDS}`),
  /** "Bob against" */
  named: namedOn(word),
}));
const namedAgainst = namedOn('against');

/** The first words of a motion or of the paragraphs below it that contradict its result; otherwise ''. */
export function disagreeingWords(motion: MotionNode, below: readonly Paragraph[]): string {
  const { result } = motion.attrs;
  if (!result || !outcomeOf(result)) return '';
  const found = writtenVotes(motion, below).find(
    (vote) =>
      vote.isSure && !hasMark(vote, 'strike') && !hasMark(vote, 'disputed') && disagrees(vote, result),
  );
  return found ? plainText(splitAtVote(found)[1]) : '';
}

/** Words that only say less than the result do not disagree with it. */
export function disagrees(vote: Vote, result: MotionResult): boolean {
  if (hasOtherOutcome(vote, result)) return true;
  if (result.count === 'unanimous')
    return (
      vote.outcome !== 'lost' &&
      Boolean(figuresIn(vote).no || namedAgainst(vote.text) || unanimityIn(vote.text) === false)
    );
  const recorded = countOf(result);
  return recorded !== null && hasOtherCount(vote, recorded);
}

/** Whether a result would lose some of these words: "carried unanimously 4-1", "carried, not unanimously". */
export function saysMoreThanResult(vote: Vote): boolean {
  const count = resultOf([vote])?.count;
  return count && count !== 'unanimous' ? hasOtherCount(vote, count) : unanimityIn(vote.text) === false;
}

function hasOtherCount(vote: Vote, recorded: Count): boolean {
  const isDivided = recorded.yes > 0 && recorded.no > 0;
  const isUnanimous = unanimityIn(vote.text);
  // With abstentions only, some call a vote unanimous and some do not.
  if (isDivided ? isUnanimous : isUnanimous === false && recorded.abstain === 0) return true;
  const written = figuresIn(vote);
  const beside = SCORE.test(vote.text) ? sidesIn(vote.text.replace(SCORE, ',').replace(' ,', ',')) : {};
  // "Defeated 4-1" puts the majority first.
  const isReversed =
    vote.outcome === 'lost' &&
    SCORE.test(vote.text) &&
    written.yes === recorded.no &&
    written.no === recorded.yes;
  return SIDES.some(({ side, named }) => {
    const figures = [beside[side], isReversed && side !== 'abstain' ? undefined : written[side]];
    return (
      figures.some((figure) => figure !== undefined && figure !== recorded[side]) ||
      named(vote.text) > recorded[side]
    );
  });
}

function hasOtherOutcome({ outcome, text }: Vote, result: MotionResult): boolean {
  // "All in favour" only implies an outcome.
  if (!outcome || outcome === 'unclear' || !kindsOf(text).some(isStated)) return false;
  const recorded = outcomeOf(result);
  return recorded === 'no-quorum' ? outcome === 'carried' : outcome !== recorded;
}

/** Only the sides that the words count: "4-1" says nothing of abstentions. */
function figuresIn(vote: Vote): Partial<Count> {
  const { text, outcome } = vote;
  const figures = sidesIn(text);
  // Abstentions that are only named would hide the other figures.
  const count = resultOf([{ outcome, text: text.replace(ABSTAINS, '') }])?.count;
  if (!count) return figures;
  if (count === 'unanimous') return { [outcome === 'lost' ? 'yes' : 'no']: 0, ...figures };
  return SCORE.exec(text)?.[3] ? count : { ...figures, yes: count.yes, no: count.no };
}

/** The figures that stand beside the word for their side. */
function sidesIn(text: string): Partial<Count> {
  const figures: Partial<Record<'yes' | 'no' | 'abstain', number>> = {};
  for (const [i, { side, counted }] of SIDES.entries()) {
    const groups = counted.exec(text.replace(/\b(?:no[ -]one|nobody|niemand|nadie)\b/gi, 'none'))?.slice(1);
    const figure = Number(groups ? (groups.at(-1) ?? groups.findIndex(Boolean)) : labelledIn(text, i));
    if (!Number.isNaN(figure)) figures[side] = figure;
  }
  return figures;
}

/** The figure of "Against: 2". Without the colon, "for 2" may begin "for 2 years". */
function labelledIn(text: string, side: number): string | undefined {
  const [all, figure] = COUNTS[1]?.[side]?.exec(text) ?? [];
  return all?.includes(':') ? figure : undefined;
}
