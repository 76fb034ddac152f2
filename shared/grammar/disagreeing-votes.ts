// Words that contradict a motion's recorded result, usually because its count was corrected after they were typed.

import { plainText } from '../domain/registers/registers.ts';
import { type Count, countOf, type MotionResult } from '../domain/voting/result.ts';
import { outcomeOf } from '../domain/voting/tally.ts';
import type { MotionNode, Paragraph } from '../text/rich-text.ts';
import { ABSTAINS, COUNTS, SCORE } from './counts.ts';
import { resultOf, type Vote } from './result.ts';
import { isStated, kindsOf } from './vote-clause.ts';
import { anyOf, NUMBERS, words } from './words.ts';
import { hasMark, splitAtVote, writtenVotes } from './written-votes.ts';

const NUMBER = `(?<![\\d–:/-])(?:${NUMBERS.map((number) => `(${anyOf(number)})`).join('|')}|(\\d+))`;
/** In "2 for the hall", the word is no side. */
const ENDS = `(?=$|[,.;)]| ${anyOf('and')} )`;
const NOBODY =
  /^(?:no|nil|zero|without|niemand|kein|ohne|personne|aucun|sans|nadie|ning[uú]n|sin)(?:body|ne|e[rn]?|[ao])?$/i;
const SIDES = (
  [
    ['yes', 'for'],
    ['no', 'against'],
    ['abstain', 'abstaining'],
  ] as const
).map(([side, word]) => ({
  side,
  /** "With one abstention" */
  counted: words(`${NUMBER} (?:${anyOf('votes')} )?${anyOf(word)}${ENDS}`),
  /** "Bob against" */
  named: new RegExp(`(\\p{Lu}\\p{Ll}+) ${anyOf(word)}${ENDS}`, 'u'),
}));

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
  const written = figuresIn(vote);
  if (result.count === 'unanimous') return vote.outcome !== 'lost' && Boolean(written.no);
  const recorded = countOf(result);
  if (!recorded) return false;
  // "Defeated 4-1" puts the majority first.
  const isReversed =
    vote.outcome === 'lost' &&
    SCORE.test(vote.text) &&
    written.yes === recorded.no &&
    written.no === recorded.yes;
  return SIDES.some(({ side, named }) => {
    if (isReversed && side !== 'abstain') return false;
    if (written[side] !== undefined) return written[side] !== recorded[side];
    const name = named.exec(vote.text)?.[1] ?? '';
    return recorded[side] === 0 && kindsOf(name)[0] === 'other' && !NOBODY.test(name);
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
  const figures: Partial<Record<keyof Count, number>> = {};
  for (const [i, { side, counted }] of SIDES.entries()) {
    const groups = counted.exec(text)?.slice(1);
    const figure = Number(groups ? (groups.at(-1) ?? groups.findIndex(Boolean)) : labelledIn(text, i));
    if (!Number.isNaN(figure)) figures[side] = figure;
  }
  // Abstentions that are only named would hide the other figures.
  const count = resultOf([{ outcome, text: text.replace(ABSTAINS, '') }])?.count;
  if (!count) return figures;
  if (count === 'unanimous') return { [outcome === 'lost' ? 'yes' : 'no']: 0, ...figures };
  return SCORE.exec(text)?.[3] ? count : { ...figures, yes: count.yes, no: count.no };
}

/** The figure of "Against: 2". Without the colon, "for 2" may begin "for 2 years". */
function labelledIn(text: string, side: number): string | undefined {
  const [all, figure] = COUNTS[1]?.[side]?.exec(text) ?? [];
  return all?.includes(':') ? figure : undefined;
}
