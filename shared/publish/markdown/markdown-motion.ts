// What follows a motion's words in Markdown, and the rules as a line. meeting-markdown-motion.ts reads both.

import { withoutAnyLabels } from '../../domain/disputes.ts';
import type { PersonId } from '../../domain/ids.ts';
import { plainText } from '../../domain/registers/registers.ts';
import { motionWords } from '../../domain/voting/motion-words.ts';
import { asVoted, type Standing } from '../../domain/voting/motions.ts';
import type { VotingMeta } from '../../domain/voting/quorum.ts';
import { ANSWERS, ballotsFor, countOf, NO_RESULT } from '../../domain/voting/result.ts';
import { type CountingRules, PLAIN_COUNTING, type VotingRules } from '../../domain/voting/rules.ts';
import { countedOutcome, quorumAtVote } from '../../domain/voting/tally.ts';
import type { MotionNode } from '../../text/rich-text.ts';
import { factText } from './markdown-text.ts';

export function motionFactList(
  { motion: node, amends, isApart }: Standing<MotionNode>,
  nameOf: (id: PersonId) => string,
  numberOf: (line: MotionNode) => number | string,
): readonly string[] {
  const { amendment, mover, seconder } = node.attrs;
  const result = node.attrs.result ?? NO_RESULT;
  const name = (text: string): string => factText(text).replaceAll(',', '&#44;');
  const count = result.count === 'unanimous' ? null : countOf(result);
  const facts = {
    'moved by': mover && name(nameOf(mover)),
    'seconded by': seconder && name(nameOf(seconder)),
    [countedOutcome(result) ?? 'count']: count ? `${count.yes}-${count.no}-${count.abstain}` : result.count,
    abstentions: count?.statedZero ? 'none' : '',
    ...Object.fromEntries(
      ANSWERS.map((answer) => [
        answer,
        ballotsFor(result, answer)
          .map((one) => name(nameOf(one.id) || one.name))
          .join(', '),
      ]),
    ),
    'casting vote': result.casting,
    declared: result.declared,
    'needs quorum': result.needsQuorum ? 'yes' : '',
    reason: factText(result.reason),
    present: result.present,
    'at least present': result.atLeast ?? null,
    proxies: result.proxies ?? null,
    members: result.members,
    quorum: quorumAtVote(result)?.verdict === 'unchecked' ? 'not checked' : '',
    rules: rulesLine(result.rules),
    'own threshold': result.ownThreshold ? 'yes' : '',
    'voted on': factText(result.wording === asVoted(withoutAnyLabels(plainText(node))) ? '' : result.wording),
    warning: factText(motionWords(node.attrs, 'en', nameOf).warning),
  };
  const given = Object.entries(facts).filter(([, value]) => value !== null && value !== '');
  const whose = isApart ? `: ${amends ? `M${numberOf(amends)}` : 'no motion'}` : '';
  return [...(amendment ? [`amendment${whose}`] : []), ...given.map(([key, value]) => `${key}: ${value}`)];
}

/** For the head. */
export function votingFields({ voting, membersPresent, proxies }: VotingMeta): readonly [string, string][] {
  return [
    ['Voting rules', voting ? votingLine(voting) : ''],
    ['Members present', String(membersPresent ?? '')],
    ['Proxies', String(proxies ?? '')],
  ];
}

/** It always names the quorum, so that plain rules differ from none. */
function votingLine(rules: VotingRules): string {
  const members = rules.members === null ? '' : `members ${rules.members}`;
  return [rules.quorum === 'none' ? 'quorum none' : '', rulesLine(rules), members].filter(Boolean).join(', ');
}

/** What differs from the plain rules: "quorum 3, threshold two-thirds, proxies true". */
function rulesLine(rules: CountingRules): string {
  return (Object.keys(PLAIN_COUNTING) as (keyof CountingRules)[])
    .flatMap((name) => (rules[name] === PLAIN_COUNTING[name] ? [] : `${name} ${rules[name]}`))
    .join(', ');
}
