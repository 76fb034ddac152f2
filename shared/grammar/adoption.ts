// Whether a line that is labelled as a decision was adopted. In doubt it was not.

import { countIn } from './counts.ts';
import { AMENDMENT } from './motion-text.ts';
import { clausesOf, readVote, resultOf } from './result.ts';
import { isAll, kindsOf, SUBJECTS, statedIn } from './vote-clause.ts';
import { anyOf, words } from './words.ts';

const [SHELVING, SET_ASIDE] = [words(anyOf('shelving')), words(anyOf('setAside'))];
const [PROPOSAL, NEXT_MOTION] = [words(anyOf('motion', 'resolution', 'draft')), words(anyOf('nextMotion'))];
/** "The proposed route" and "a draft letter" are what was discussed. They are no motion, unless they are its wording. */
const SUBJECT_MATTER =
  /\b(?:the|an?) (?:proposed|draft|suggested|recommended) (?!text|wording|language)(?=\p{L}.*[^:]$)/giu;
const SCORED = words(`${anyOf('vote')}(?=\\P{L}\\D{0,11}\\d)`);

export interface Surroundings {
  /** The titles that it stands under. */
  readonly headings: readonly string[];
  /** The line before it, or before the run of decisions that it is in. */
  readonly lead: string;
  /** The lines up to the next decision or heading. */
  readonly after: readonly string[];
}

/** `text` is the line without its label. */
export function isAdopted(text: string, { headings, lead, after }: Surroundings): boolean {
  const [own = '', ...remarks] = clausesOf(text);
  if (isFailure(own) || /\?\s*$/.test(text) || isOutvoted(text)) return false;
  if (headings.flatMap(clausesOf).some((clause) => isFailure(clause))) return false;
  const introduction = clausesOf(lead);
  // A verdict that ends the line above belongs to an earlier motion.
  const isIntroduced = /:$/.test(lead) || !introduction.some((clause) => mayFail(clause) || mayCarry(clause));
  if (isIntroduced && introduction.slice(-1).some(mayFail)) return false;
  let isCarried = isIntroduced && (introduction.some(mayCarry) || /\bit was\b/i.test(lead));
  const isMoved =
    (isIntroduced && PROPOSAL.test(lead.slice(-2000).replace(SUBJECT_MATTER, ''))) ||
    headings.some(isDraftTitle);
  for (const line of [remarks.join('; '), ...after]) {
    if (isCarried && NEXT_MOTION.test(line)) break;
    const clauses = clausesOf(line).filter((clause) => !AMENDMENT.test(clause));
    if (clauses.some(mayFail) || (isOutvoted(line) && !AMENDMENT.test(line))) return false;
    isCarried ||= clauses.some(mayCarry) || isOutvoted(line) === false;
  }
  return isCarried || !isMoved;
}

/** Whether a line is nothing but the result of a vote that did not carry. */
export function isFailedVote(line: string): boolean {
  const vote = readVote(line, 'near');
  const result = vote?.at === 0 && resultOf([vote]);
  return Boolean(result && (result.stated ? result.stated !== 'carried' : isOutvoted(line)));
}

const isFailure = (clause: string, ofAnything = false): boolean =>
  (statedIn(kindsOf(clause), ofAnything) ?? 'carried') !== 'carried' || SHELVING.test(clause);

/** Beside a decision, "Dues rejected" is enough. */
const mayFail = (clause: string): boolean =>
  isFailure(clause, SET_ASIDE.test(clause) || /^\S+ \S+$/.test(clause));

const mayCarry = (clause: string): boolean =>
  kindsOf(clause).some((kind) => kind === 'carried' || kind === 'resolved' || isAll(kind));

const isDraftTitle = (title: string): boolean =>
  /^(?:proposed|draft) /i.test(title) && kindsOf(title).some((kind) => SUBJECTS.includes(kind));

/** `null` without a count of votes. */
function isOutvoted(line: string): boolean | null {
  const count = countIn(line, SCORED.test(line));
  return count && count.yes <= count.no;
}
