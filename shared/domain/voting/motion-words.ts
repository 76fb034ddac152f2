// How minutes word a motion, in each language. The screen and every export take it from here, so that they agree.

import type { MotionNode } from '../../text/rich-text.ts';
import type { PersonId } from '../ids.ts';
import { inLanguage, type Language, type Translations } from '../language.ts';
import { changedFrom } from './motions.ts';
import { ANSWERS, ballotsFor, countOf, type MotionResult } from './result.ts';
import { awaitsRuling, countedOutcome, isRuling, outcomeOf, quorumAtVote, tallyOf } from './tally.ts';
import { VOTING_WORDS } from './voting-words.ts';

export type Say = (words: keyof typeof VOTING_WORDS, ...values: readonly (string | number)[]) => string;

export function sayIn(language: Language): Say {
  return (key, ...values) =>
    inLanguage(VOTING_WORDS[key] as Translations, language).replace(/\{(\d)\}/g, (_, at) =>
      String(values[Number(at)]),
    );
}

export interface MotionWords {
  /** "Motion" or "Amendment". */
  readonly kind: string;
  /** "Moved by Ada, seconded by Ben". */
  readonly movers: string;
  /** "Carried"; '' until something is recorded. */
  readonly outcome: string;
  /** "Carried: 5 for, 2 against, 1 abstention"; only the figures where they give no outcome. */
  readonly result: string;
  /** A ruling, the roll call, who was recused. */
  readonly details: readonly string[];
  /** Why the count cannot be right; otherwise ''. */
  readonly warning: string;
  /** "Wording at the vote: …", if it has changed since; otherwise ''. */
  readonly reworded: string;
}

/**
 * `nameOf` gives '' for somebody who is not on the list. `wording` is how the motion now reads. "5-2" is stored as 5-2-0, so
 * `checksZero` states that nobody abstained only where the zero was given, after a roll call, or where everybody present has
 * voted. Otherwise it says that no abstention was recorded.
 */
export function motionWords(
  { amendment, mover, seconder, result }: Omit<MotionNode['attrs'], 'id' | 'amends'>,
  language: Language,
  nameOf: (id: PersonId) => string,
  wording?: string,
  checksZero = false,
): MotionWords {
  const say = sayIn(language);
  const [moved = '', seconded = ''] = [mover, seconder].map((id) => (id ? nameOf(id) : ''));
  const movers = [moved && say('movedBy', moved), seconded && say('secondedBy', seconded)];
  const outcome = outcomeOf(result);
  const word = outcome ? say(outcome) : '';
  // In French a motion is feminine, and an amendment masculine.
  const named = amendment && language === 'fr' ? word.replace(/ée$/, 'é') : word;
  const voted = wording === undefined ? '' : changedFrom(result, wording);
  return {
    kind: say(amendment ? 'amendment' : 'motion'),
    movers: movers
      .filter(Boolean)
      .join(', ')
      .replace(/^./u, (first) => first.toUpperCase()),
    outcome: named,
    result:
      result && (outcome || countOf(result))
        ? resultWords(result, named, language, checksZero) + remarksOn(result, say)
        : '',
    details: result ? detailsOf(result, say, nameOf) : [],
    warning: result ? warningOn(result, say, nameOf) : '',
    reworded: voted && say('labelled', say('votedOn'), voted),
  };
}

function resultWords(result: MotionResult, outcome: string, language: Language, checksZero: boolean): string {
  const say = sayIn(language);
  const isOne = (number: number): boolean => number === 1 || (number === 0 && language === 'fr');
  const count = countOf(result);
  if (isUnanimous(result)) return say('unanimously', outcome);
  if (!count) return result.count === 'unanimous' ? say('labelled', outcome, say('unanimous')) : outcome;
  // Imported minutes that say "Carried 3-1" do not say that nobody abstained.
  const isReported =
    result.members === null && (result.thresholdUnknown || (result.declared !== null && !isRuling(result)));
  const isComplete =
    count.statedZero ||
    (result.count === 'roll-call' && result.present === null) ||
    count.yes + count.no + ballotsFor(result, 'recused').length >=
      (result.present ?? result.members ?? Infinity);
  const abstentions =
    count.abstain === 0 && checksZero && !isComplete
      ? say('noneRecorded')
      : say(isOne(count.abstain) ? 'oneAbstention' : 'abstentions', count.abstain);
  const figures = [
    say(isOne(count.yes) ? 'oneFor' : 'for', count.yes),
    say(isOne(count.no) ? 'oneAgainst' : 'against', count.no),
    ...(count.abstain === 0 && isReported && !count.statedZero ? [] : [abstentions]),
  ].join(', ');
  return outcome ? say('labelled', outcome, figures) : figures;
}

function remarksOn(result: MotionResult, say: Say): string {
  const isUnchecked = quorumAtVote(result)?.verdict === 'unchecked';
  const remarks = [remarkOn(result, say), isUnchecked ? say('notChecked') : ''].filter(Boolean);
  return remarks.length > 0 ? ` (${remarks.join('; ')})` : '';
}

const isUnanimous = (result: MotionResult): boolean =>
  result.count === 'unanimous' && outcomeOf(result) === 'carried' && !isRuling(result);

/** What the figures alone would not tell a reader. */
function remarkOn(result: MotionResult, say: Say): string {
  const tally = tallyOf(result);
  if (countedOutcome(result) === 'no-quorum') return whyNoQuorum(result, say);
  if (!tally || isUnanimous(result)) return '';
  const { threshold, base } = result.rules;
  if (tally.casting) return say(tally.casting === 'yes' ? 'castingFor' : 'castingAgainst');
  if (tally.outcome === 'tied') return say('castingOpen');
  if (threshold === 'majority' && base === 'cast') return tally.isTie ? say('tie') : '';
  return say('needed', tally.needed, `${say(threshold)} ${say(base)}`);
}

function whyNoQuorum(result: MotionResult, say: Say): string {
  const { needed, withoutRecused } = quorumAtVote(result) ?? {};
  return withoutRecused === undefined
    ? say('quorumNeeded', needed ?? 0)
    : say('withoutRecused', withoutRecused, needed ?? 0);
}

function warningOn(result: MotionResult, say: Say, nameOf: (id: PersonId) => string): string {
  const seen = new Set<PersonId>();
  // Two entries that both answered were merged since.
  const twice = result.ballots.find(({ id }) => seen.has(id) || !seen.add(id));
  if (twice) return say('labelled', say('twice'), nameOf(twice.id) || twice.name);
  const tally = tallyOf(result);
  if (tally) return tally.excess ? say('excess', tally.excess.votes, tally.excess.voters) : '';
  // Nobody counted, so only attendance can speak against the outcome.
  if (result.needsQuorum || quorumAtVote(result)?.verdict !== 'missed') return '';
  return say('labelled', say('no-quorum'), whyNoQuorum(result, say));
}

function detailsOf(result: MotionResult, say: Say, nameOf: (id: PersonId) => string): readonly string[] {
  const ruled = isRuling(result) ? 'ruling' : 'reason';
  const reason =
    result.declared && result.reason && !awaitsRuling(result)
      ? say('labelled', say(ruled), result.reason)
      : '';
  const roll = ANSWERS.map((answer) => {
    const names = ballotsFor(result, answer).map(({ id, name }) => nameOf(id) || name);
    return names.length > 0 ? say('labelled', say(answer), names.join(', ')) : '';
  });
  const { threshold, base } = result.rules;
  // With figures, the result says what was needed.
  const own =
    result.ownThreshold &&
    !countOf(result) &&
    say('labelled', say('needs'), `${say(threshold)} ${say(base)}`);
  return [own || '', reason || (ruled === 'ruling' ? say('ruling') : ''), ...roll].filter(Boolean);
}

/** All of it in a line, for a cell or a list. */
export function motionFacts({ movers, result, details, warning, reworded }: MotionWords): string {
  return [movers, result, ...details, warning, reworded].filter(Boolean).join(' · ');
}
