// Reads what markdown-motion.ts writes after a motion's words.

import { withoutAnyLabels } from '../../../domain/disputes.ts';
import type { DecisionId, PersonId } from '../../../domain/ids.ts';
import { asVoted } from '../../../domain/voting/motions.ts';
import type { VotingMeta } from '../../../domain/voting/quorum.ts';
import { ANSWERS, type MotionResult } from '../../../domain/voting/result.ts';
import { PLAIN_COUNTING } from '../../../domain/voting/rules.ts';
import { countedOutcome } from '../../../domain/voting/tally.ts';
import { mapBlocks } from '../../../text/map-blocks.ts';
import { isVotingRules, RESULT } from '../../../text/result-attr.ts';
import type { MotionNode, RichDoc, RichInline } from '../../../text/rich-text.ts';
import { inlineText } from '../../rich-text/rich-inline.ts';
import { unmask } from './meeting-markdown-tree.ts';

const COUNTS = ['carried', 'lost', 'tied', 'no-quorum'] as const;
const OF_RESULT: readonly string[] = [
  ...COUNTS,
  'count',
  ...ANSWERS,
  'abstentions',
  'casting vote',
  'declared',
  'needs quorum',
  'reason',
  'present',
  'at least present',
  'proxies',
  'own threshold',
  'members',
  'rules',
  'voted on',
];
const KEYS = ['amendment', 'moved by', 'seconded by', 'warning', 'quorum', ...OF_RESULT];

/** `null` where the brackets hold anything else: they are part of the words then. */
export function readMotionFacts(
  text: string,
  words: string,
  person: (name: string) => PersonId,
  motion: (number: string) => DecisionId,
): Omit<MotionNode['attrs'], 'id'> | null {
  const facts = new Map(
    text.split('; ').map((fact): [string, string] => {
      const [key = '', ...value] = fact.split(': ');
      return [key, value.join(': ')];
    }),
  );
  if (![...facts.keys()].every((key) => KEYS.includes(key))) return null;
  const fact = (key: string): string => unmask(facts.get(key) ?? '');
  const names = (key: string): readonly string[] => facts.get(key)?.split(', ').map(unmask) ?? [];
  const number = (key: string): number | null => (facts.has(key) ? Number(fact(key)) : null);
  const counted = [...COUNTS, 'count'].map(fact).join('');
  const [yes, no, abstain] = counted.split('-').map(Number);
  const isRollCall = ['yes', 'no', 'abstain'].some((answer) => facts.has(answer));
  const result = {
    count: isRollCall
      ? 'roll-call'
      : counted === 'unanimous'
        ? counted
        : counted
          ? { yes, no, abstain, ...(abstain === 0 && fact('abstentions') === 'none' && { statedZero: true }) }
          : null,
    ballots: [],
    casting: fact('casting vote') || null,
    declared: fact('declared') || null,
    reason: fact('reason'),
    wording: fact('voted on'),
    rules: readRulesLine(fact('rules')),
    members: number('members'),
    present: number('present'),
    ...(facts.has('at least present') && { atLeast: number('at least present') }),
    ...(facts.has('proxies') && { proxies: number('proxies') }),
    ...(facts.has('own threshold') && { ownThreshold: fact('own threshold') === 'yes' }),
    ...(facts.has('needs quorum') && { needsQuorum: fact('needs quorum') === 'yes' }),
    ...(facts.has('count') && { thresholdUnknown: true }),
  };
  if (!RESULT.check(result)) return null;
  const [mover = null, seconder = null] = ['moved by', 'seconded by'].map((key) =>
    fact(key) ? person(fact(key)) : null,
  );
  const ballots = ANSWERS.flatMap((answer) =>
    names(answer).map((name) => ({ id: person(name), name, answer })),
  );
  const wording = result.wording || (result.count ? asVoted(withoutAnyLabels(words)) : '');
  const read = { ...result, ballots, wording } as MotionResult;
  // Where somebody edited the file, what it says of the outcome stands.
  const stated = COUNTS.find((key) => facts.has(key) && key !== countedOutcome(read) && !read.declared);
  if (stated === 'tied' || stated === 'no-quorum') return null;
  const hasResult = OF_RESULT.some((key) => facts.has(key));
  return {
    amendment: facts.has('amendment'),
    amends: fact('amendment') ? motion(fact('amendment')) : null,
    mover,
    seconder,
    result: hasResult ? { ...read, declared: stated ?? read.declared } : null,
  };
}

/** A motion's words without the labels that an export puts after what is disputed. `report` gets them as they were. */
export function withoutDisputeLabels(
  words: readonly RichInline[],
  report: (words: string) => void,
): RichInline[] {
  const written = inlineText(words);
  if (withoutAnyLabels(written) !== written) report(written);
  return words.flatMap((node): RichInline[] => {
    if (node.type !== 'text') return [node];
    const text = withoutAnyLabels(node.text);
    return text ? [{ ...node, text }] : [];
  });
}

/** An amendment that names no motion belongs to the nearest one above it. */
export function withAmendedMotions(text: RichDoc): RichDoc {
  let above: DecisionId | null = null;
  return mapBlocks(text, (block) => {
    if (block.type !== 'motion') return block;
    const { id, amendment, amends } = block.attrs;
    if (!amendment) above = id;
    return amendment && !amends ? { ...block, attrs: { ...block.attrs, amends: above } } : block;
  });
}

/** The head's rules and numbers. `lost` gets what cannot be read. */
export function readVotingFields(
  field: (name: string) => string,
  nonVoting: readonly PersonId[],
  lost: (words: string) => void,
): VotingMeta {
  const line = field('voting rules');
  const voting = { members: null, ...readRulesLine(line), nonVoting };
  if (!isVotingRules(voting)) lost(line);
  const [membersPresent, proxies] = ['members present', 'proxies'].map(field).map((text) => {
    if (/^\d{1,6}$/.test(text)) return Number(text);
    lost(text);
    return undefined;
  });
  return {
    ...(line !== '' && isVotingRules(voting) && { voting }),
    ...(membersPresent !== undefined && { membersPresent }),
    ...(proxies !== undefined && { proxies }),
  };
}

/** Unchecked. */
function readRulesLine(line: string): object {
  const given = line
    .split(', ')
    .filter(Boolean)
    .map((rule) => {
      const [name, value = ''] = rule.split(' ');
      return [name, /^(?:true|false|0|[1-9]\d*)$/.test(value) ? JSON.parse(value) : value];
    });
  return { ...PLAIN_COUNTING, ...Object.fromEntries(given) };
}
