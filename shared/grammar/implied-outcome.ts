// The outcome of a vote whose words state none. "Unanimous" means carried only if nothing beside it says no.

import { FILLERS, isAllAlone, kindsOf, type Stated, SUBJECTS, statedIn, without } from './vote-clause.ts';
import { anyOf, words } from './words.ts';

const IN_FAVOUR = words(anyOf('for'));
const PROCEEDINGS = words(`${anyOf('moves', 'vote', 'motion', 'debate')}|second\\w*|objections?|dissent`);

/** "No", "all opposed" and "5 votes no", but not "none opposed", "0 against" or "no objections". */
export function isAgainst(clause: string): boolean {
  const kinds = kindsOf(clause.replace(/\b[1-9]\d*\b/g, ''));
  const [word = '', more] = without(kinds, FILLERS, SUBJECTS, ['votes', 'and']);
  return !more && ['not', 'against'].includes(word);
}

/** "Vote: no". With a figure, it may be the minority. */
export function isVoteAgainst(sentence: string): boolean {
  return isAgainst(sentence) && !/\d/.test(sentence) && kindsOf(sentence).includes('vote');
}

/** `isOwn`: the first clause is the motion's wording. */
export function impliedBy(clauses: readonly string[], isOwn: boolean): Stated | null {
  const all = clauses.filter((clause) => isAllAlone(kindsOf(clause)));
  const fails = (clause: string): boolean => (statedIn(kindsOf(clause), true) ?? 'carried') !== 'carried';
  if (all.length === 0 || clauses.some(fails)) return null;
  if (all.some((clause) => IN_FAVOUR.test(clause))) return 'carried';
  if (clauses.some(isAgainst)) return 'unclear';
  // "Bo thanked the cook (unanimous)" is about the thanks.
  const isAside = (clause: string): boolean => kindsOf(clause).includes('other') && !PROCEEDINGS.test(clause);
  return !isOwn && clauses.some(isAside) ? null : 'carried';
}
