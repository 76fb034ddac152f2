// What is recorded of a motion's fate. It is one value, so that two accounts of it never mix.

import type { PersonId } from '../ids.ts';
import { type CountingRules, PLAIN_COUNTING } from './rules.ts';

export const OUTCOMES = ['carried', 'lost', 'withdrawn', 'postponed'] as const;
export const ANSWERS = ['yes', 'no', 'abstain', 'recused'] as const;

export type Outcome = (typeof OUTCOMES)[number];
export type Answer = (typeof ANSWERS)[number];

export interface Count {
  readonly yes: number;
  readonly no: number;
  readonly abstain: number;
  /** Somebody gave the abstentions as 0. Without it, 0 only means that none were given, as in "5-2". */
  readonly statedZero?: true;
}

/** `abstain` is `undefined` where the abstentions were not given. */
export function toCount(yes: number, no: number, abstain: number | undefined): Count {
  return { yes, no, abstain: abstain ?? 0, ...(abstain === 0 && { statedZero: true }) };
}

/** For comparing counts, whether or not a zero was stated. */
export function figuresOf(count: MotionResult['count']): readonly number[] | string | null {
  return typeof count === 'object' && count ? [count.yes, count.no, count.abstain] : count;
}

export interface Ballot {
  readonly id: PersonId;
  /** As it was then. It is shown once the person is no longer on the list. */
  readonly name: string;
  readonly answer: Answer;
}

/** What a vote was taken under. */
export interface Conditions {
  readonly rules: CountingRules;
  /** Of voting members; `null` where it is not known. */
  readonly members: number | null;
  /** Voting members in person or by proxy, the recused included; `null` where that is not known. */
  readonly present: number | null;
  /** Where `present` is not known, and the rules depend on it: how many are known to be there. */
  readonly atLeast?: number;
  /** How many of them are represented by proxy, where that is allowed and known. */
  readonly proxies?: number;
}

export interface MotionResult extends Conditions {
  /** `null` where nobody counted. */
  readonly count: Count | 'unanimous' | 'roll-call' | null;
  /** Who was recused, and for a roll call how the others voted. */
  readonly ballots: readonly Ballot[];
  readonly casting: 'yes' | 'no' | null;
  /** The outcome as somebody stated it. It overrules the count. */
  readonly declared: Outcome | null;
  /** For `declared`. */
  readonly reason: string;
  /** What was voted on; '' where that is not known. */
  readonly wording: string;
  /** The threshold and base in `rules` were set on this motion, perhaps before its vote. */
  readonly ownThreshold?: true;
  /** Nobody said which majority was needed, so the count gives no outcome. Only an import sets it. */
  readonly thresholdUnknown?: true;
  /** Without a quorum, `declared` stands only as a ruling, which has a reason. Releases up to 0.10 did not set it. */
  readonly needsQuorum?: true;
}

export const NO_CONDITIONS: Conditions = { rules: PLAIN_COUNTING, members: null, present: null };

/** Spread it to make a result: `{ ...NO_RESULT, declared: 'carried' }`. */
export const NO_RESULT: MotionResult = {
  count: null,
  ballots: [],
  casting: null,
  declared: null,
  reason: '',
  wording: '',
  ...NO_CONDITIONS,
};

export function isVote(result: MotionResult | null): boolean {
  return result !== null && (result.count !== null || isVerdict(result.declared));
}

/** Whether the outcome is one that a vote gives. */
export function isVerdict(outcome: Outcome | null): boolean {
  return outcome === 'carried' || outcome === 'lost';
}

export function ballotsFor({ ballots }: MotionResult, answer: Answer): readonly Ballot[] {
  return ballots.filter((ballot) => ballot.answer === answer);
}

/** `null` where there are no figures. */
export function countOf(result: MotionResult): Count | null {
  const { count, present } = result;
  const answered = (answer: Answer): number => ballotsFor(result, answer).length;
  if (count === 'roll-call')
    return { yes: answered('yes'), no: answered('no'), abstain: answered('abstain') };
  if (count !== 'unanimous') return count;
  return present === null ? null : { yes: Math.max(0, present - answered('recused')), no: 0, abstain: 0 };
}
