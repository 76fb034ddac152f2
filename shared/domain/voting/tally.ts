// The one place where votes are counted, on integers only. Every screen and export asks here.

import {
  ballotsFor,
  type Conditions,
  countOf,
  figuresOf,
  isVerdict,
  isVote,
  type MotionResult,
  type Outcome,
} from './result.ts';
import type { Share } from './rules.ts';

export interface Tally {
  /** `tied` waits for the casting vote. */
  readonly outcome: 'carried' | 'lost' | 'tied' | 'no-quorum';
  /** Votes in favour; without a quorum, members present. */
  readonly needed: number;
  readonly isTie: boolean;
  /** The chair's vote, where it decided. */
  readonly casting: MotionResult['casting'];
  /** There are more votes than people who could vote. */
  readonly excess: { readonly votes: number; readonly voters: number } | null;
}

export interface Quorum {
  /** It is `missed` only where the number present is known. */
  readonly verdict: 'met' | 'missed' | 'unchecked';
  /** `null` for a share of an unknown number. */
  readonly needed: number | null;
  readonly conditions: Conditions;
  /** How many count, where it is missed only because the recused do not. */
  readonly withoutRecused?: number;
}

const FRACTIONS = {
  third: [1, 3],
  half: [1, 2],
  'two-thirds': [2, 3],
  'three-quarters': [3, 4],
  all: [1, 1],
} as const;

/** Never 0: nothing passes without a vote for it. */
function neededOf(share: Share, total: number): number {
  if (share === 'majority') return Math.floor(total / 2) + 1;
  const [part, whole] = FRACTIONS[share];
  return Math.max(1, Math.floor((total * part + whole - 1) / whole));
}

/** Decides the quorum, for the head of the minutes, for Run and for each vote. `null` without a quorum rule. */
export function quorumOf(conditions: Conditions, recused = 0): Quorum | null {
  const { rules, members, present } = conditions;
  if (rules.quorum === 'none') return null;
  const needed =
    typeof rules.quorum === 'number'
      ? rules.quorum
      : members === null
        ? null
        : neededOf(rules.quorum, members);
  const counted = countedPresent(conditions, recused);
  if (needed !== null && counted >= needed) return { conditions, needed, verdict: 'met' };
  if (needed === null || present === null) return { conditions, needed, verdict: 'unchecked' };
  return {
    conditions,
    needed,
    verdict: 'missed',
    ...(present >= needed && { withoutRecused: Math.max(0, counted) }),
  };
}

function countedPresent({ rules, present, atLeast = 0 }: Conditions, recused: number): number {
  return (present ?? atLeast) - (rules.countsRecused ? 0 : recused);
}

/** Release 0.3 knew neither `atLeast` nor `proxies`, and took the votes for the number present. Its results keep their outcomes. */
function isPresentInferred({ rules, present, atLeast, proxies }: Conditions): boolean {
  return atLeast === undefined && (present === null || (rules.proxies && proxies === undefined));
}

function conditionsOf(result: MotionResult): Conditions {
  const count = countOf(result);
  if (!count || !isPresentInferred(result)) return result;
  const votes = count.yes + count.no + count.abstain + ballotsFor(result, 'recused').length;
  return { ...result, present: Math.max(result.present ?? 0, votes) };
}

/** `null` without a quorum rule or a vote. */
export function quorumAtVote(result: MotionResult | null): Quorum | null {
  if (!result || !isVote(result)) return null;
  const quorum = quorumOf(conditionsOf(result), ballotsFor(result, 'recused').length);
  return quorum?.verdict === 'unchecked' && isPresentInferred(result) ? null : quorum;
}

/** `null` where there are no figures, or no rule to judge them by. */
export function tallyOf(result: MotionResult): Tally | null {
  const count = countOf(result);
  if (!count || result.thresholdUnknown) return null;
  const { yes, no, abstain } = count;
  const { rules, members, present } = result;
  const recused = ballotsFor(result, 'recused').length;
  const votes = yes + no + abstain;
  const most = isPresentInferred(result) ? members : (present ?? members);
  const voters = most === null ? votes : Math.max(0, most - recused);
  const excess = votes > voters ? { votes, voters } : null;
  const quorum = quorumAtVote(result);
  if (quorum?.verdict === 'missed')
    return { outcome: 'no-quorum', needed: quorum.needed ?? 0, isTie: false, casting: null, excess };

  const conditions = conditionsOf(result);
  // Whoever voted was there.
  const known = { ...conditions, atLeast: Math.max(conditions.atLeast ?? 0, votes + recused) };
  const counted = countedPresent(known, recused);
  const base = { cast: yes + no, present: counted, members: members ?? counted }[rules.base];
  const needed = neededOf(rules.threshold, Math.max(base, yes + no));
  const isTie = yes === no && yes > 0;
  const isOpen = isTie && rules.castingVote && rules.threshold === 'majority' && yes + 1 === needed;
  const casting = isOpen ? result.casting : null;
  const isCarried = yes >= needed || casting === 'yes';
  return {
    outcome: isCarried ? 'carried' : isOpen && !casting ? 'tied' : 'lost',
    needed,
    isTie,
    casting,
    excess,
  };
}

function lacksQuorum(result: MotionResult): boolean {
  return (
    result.needsQuorum === true && isVerdict(result.declared) && quorumAtVote(result)?.verdict === 'missed'
  );
}

/** Whether somebody stated an outcome without a quorum, and nobody has given the chair's reason for it. */
export function awaitsRuling(result: MotionResult): boolean {
  return lacksQuorum(result) && result.reason.trim() === '';
}

/** What the count and the quorum alone give; `null` where nobody counted, or the threshold is unknown. */
export function countedOutcome(result: MotionResult): Tally['outcome'] | null {
  if (lacksQuorum(result)) return 'no-quorum';
  return tallyOf(result)?.outcome ?? (result.count === 'unanimous' ? 'carried' : null);
}

/** `null` until something is recorded. */
export function outcomeOf(result: MotionResult | null): Outcome | Tally['outcome'] | null {
  return result && ((awaitsRuling(result) ? null : result.declared) ?? countedOutcome(result));
}

/** Whether the chair declared something else than the count gives. */
export function isRuling(result: MotionResult): boolean {
  const counted = countedOutcome(result);
  return counted !== null && isVerdict(result.declared) && outcomeOf(result) !== counted;
}

/** Two people who record the same vote agree, even if their devices saw other words or people. */
export function isSameResult(a: MotionResult | null, b: MotionResult | null): boolean {
  const said = (result: MotionResult | null): string => {
    if (!result) return '';
    const { count, ballots, casting, reason, rules, ownThreshold } = result;
    const answers = ballots.map(({ id, answer }) => `${id} ${answer}`).sort();
    const own = ownThreshold && [rules.threshold, rules.base];
    return JSON.stringify([figuresOf(count), answers, casting, reason, own, outcomeOf(result)]);
  };
  return said(a) === said(b);
}
