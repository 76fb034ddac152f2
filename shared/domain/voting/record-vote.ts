// Changes to a motion's result, and the words that a secretary types for them.

import { halfWidth } from '../../base/half-width.ts';
import { sameValue } from '../../text/flatten.ts';
import { asVoted } from './motions.ts';
import {
  type Answer,
  type Ballot,
  type Conditions,
  type Count,
  countOf,
  figuresOf,
  isVerdict,
  isVote,
  type MotionResult,
  NO_CONDITIONS,
  NO_RESULT,
  toCount,
} from './result.ts';
import type { Threshold } from './rules.ts';
import { isRuling } from './tally.ts';

export type ResultChange = Partial<
  Pick<MotionResult, 'count' | 'ballots' | 'casting' | 'declared' | 'reason'>
>;

const UNANIMOUS = /^(?:unanimous(?:ly)?|einstimmig|(?:a l['’])?unanimite|unanime|(?:por )?unanimidad)$/;

/** "5-2-1" (for, against, abstaining), "5-2", or "unanimous" in any language. */
export function parseCount(typed: string): Count | 'unanimous' | null {
  const [, yes, no, abstain] =
    /^(\d{1,6}) ?[-–:] ?(\d{1,6})(?: ?[-–:] ?(\d{1,6}))?$/.exec(halfWidth(typed).trim()) ?? [];
  if (yes !== undefined) return toCount(Number(yes), Number(no), abstain ? Number(abstain) : undefined);
  const word = typed.trim().toLowerCase().normalize('NFD').replace(/\p{M}/gu, '');
  return UNANIMOUS.test(word) ? 'unanimous' : null;
}

/** A majority of the votes cast carries an amendment, whatever its motion needs. */
export function conditionsFor(
  { amendment }: { readonly amendment: boolean },
  conditions: Conditions,
): Conditions {
  const rules = { ...conditions.rules, threshold: 'majority', base: 'cast' } as const;
  return amendment ? { ...conditions, rules } : conditions;
}

/** The motion's own threshold stays. */
export function withConditions(result: MotionResult, conditions: Conditions): MotionResult {
  const { atLeast: _, proxies: __, thresholdUnknown: ___, ...rest } = result;
  const { threshold, base } = (result.ownThreshold ? result : conditions).rules;
  return { ...rest, ...conditions, rules: { ...conditions.rules, threshold, base } };
}

/** With the numbers of `conditions`, under the rules that it had. */
export function withNumbers(result: MotionResult, conditions: Conditions): MotionResult {
  const rules = { ...result.rules, proxies: conditions.rules.proxies };
  const isMissing = conditions.present === null && (rules.quorum !== 'none' || rules.base === 'present');
  const next = withConditions(result, { ...(isMissing && { atLeast: 0 }), ...conditions, rules });
  return result.thresholdUnknown ? { ...next, thresholdUnknown: true } : next;
}

/** Sets the motion's own threshold, or with `null` goes back to that of `conditions`. */
export function withThreshold(
  old: MotionResult | null,
  own: Threshold | null,
  conditions: Conditions,
): MotionResult | null {
  const { ownThreshold: _, thresholdUnknown: __, ...rest } = old ?? NO_RESULT;
  const { threshold, base } = own ?? conditions.rules;
  const next = {
    ...rest,
    rules: { ...rest.rules, threshold, base },
    ...(own && { ownThreshold: true as const }),
  };
  return isVote(next) ? next : beforeVote(next);
}

/** For a motion that is moved again in another meeting. */
export function withoutVote(result: MotionResult | null): MotionResult | null {
  return withThreshold(null, result?.ownThreshold ? result.rules : null, NO_CONDITIONS);
}

function beforeVote(result: MotionResult): MotionResult | null {
  const { ballots, declared, ownThreshold } = result;
  const rest = withConditions({ ...result, count: null, casting: null, wording: '' }, NO_CONDITIONS);
  return declared || ballots.length > 0 || ownThreshold ? rest : null;
}

/** A vote takes `conditions` and `wording` when it is first recorded. A correction leaves them as they were. */
export function changeResult(
  old: MotionResult | null,
  change: ResultChange,
  conditions: Conditions,
  wording: string,
): MotionResult | null {
  const { needsQuorum, ...next } = { ...(old ?? NO_RESULT), ...change };
  if (!isVote(next)) return beforeVote(next);
  const vote = isVote(old) ? next : { ...withConditions(next, conditions), wording: asVoted(wording) };
  const isNew = needsQuorum || vote.declared !== old?.declared;
  return isNew && isVerdict(vote.declared) && vote.rules.quorum !== 'none'
    ? { ...vote, needsQuorum: true }
    : vote;
}

/** A count replaces a roll call and a stated outcome. Recusals stay. A ruling that has a reason stays until its count is corrected. */
export function withCount(old: MotionResult | null, count: MotionResult['count']): ResultChange {
  const { ballots, declared, reason, count: before } = old ?? NO_RESULT;
  const isCorrected = before !== null && count !== null && !sameValue(figuresOf(before), figuresOf(count));
  const isRuled = !isCorrected && reason !== '' && isVerdict(declared);
  return {
    count,
    casting: null,
    ballots: ballots.filter(({ answer }) => answer === 'recused'),
    ...(!isRuled && { declared: null, reason: '' }),
  };
}

/** The first vote by name makes it a roll call. */
export function withAnswer(
  old: MotionResult | null,
  { id, name }: Omit<Ballot, 'answer'>,
  answer: Answer | null,
): ResultChange {
  const { count, ballots: before } = old ?? NO_RESULT;
  const ballots = [...before.filter((ballot) => ballot.id !== id), ...(answer ? [{ id, name, answer }] : [])];
  if (ballots.every((ballot) => ballot.answer === 'recused'))
    return { ballots, count: count === 'roll-call' ? null : count };
  if (count !== 'roll-call') return { ...withCount(old, 'roll-call'), ballots };
  const isCorrected = old !== null && isRuling(old) && !sameValue(countOf(old), countOf({ ...old, ballots }));
  return { ...(isCorrected && { declared: null, reason: '' }), ballots };
}
