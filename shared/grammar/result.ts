// What a sentence says of a vote, whether it is typed, pasted or imported. What could be mistaken is not read, and stays words.

import { parseCount } from '../domain/voting/record-vote.ts';
import type { Count, Outcome } from '../domain/voting/result.ts';
import { ABSTAINS, COUNTS, countIn, needsFigures, SCORE } from './counts.ts';
import { impliedBy, isAgainst, isVoteAgainst } from './implied-outcome.ts';
import { MOTION_LABEL } from './motion-text.ts';
import { isAll, isAllAlone, isStated, type Kind, kindsOf, type Stated, statedIn } from './vote-clause.ts';
import { anyOf, words } from './words.ts';

export interface Vote {
  readonly outcome: Stated | null;
  /** The words that tell of the vote. */
  readonly text: string;
  /** Where they can be cut off, because a result holds all that they say: the length of what is left. */
  readonly at?: number;
}

export interface Result {
  readonly count: Count | 'unanimous' | null;
  /** The outcome that the words state. */
  readonly stated: Outcome | null;
  /** What the words name as their subject. */
  readonly of: 'motion' | 'amendment' | undefined;
}

/** Where a sentence stands: it states the motion, follows it, or follows a discussion. */
export type Place = 'own' | 'near' | 'far';

/** "And" stays with the clause before it, and does not divide "be read and approved". */
const CLAUSE_END =
  /[.!](?:\s|$)|[;()[\]|\n]|\s[–—-]\s|, (?:and |but |which )?| (?:which|but) |(?<=(?<!\bbe (?:\S+ ){0,2}\S+d) and) /i;
const [FORMAL, EXCEPTION] = [words(anyOf('formal')), words(anyOf('exception'))];
const [CASTING_VOTE, SUPERMAJORITY] = [words(anyOf('castingVote')), words(anyOf('supermajority'))];
const UNANIMOUS = words(`(?<!${anyOf('not', 'hardly')} )${anyOf('unanimous', 'allOf')}`);
const OF_THE_PAST = new RegExp(`^(?:${anyOf('earlier')}|in (?:19|20)\\d\\d)\\b`, 'iu');
const MAJORITY = words(anyOf('majorityFor'));
const FIGURE = '(?:0|[1-9]\\d{0,2})';
/** None looks like a part of a date. */
const THREE_FIGURES = new RegExp(`^${FIGURE}(?:[-–:]${FIGURE}){2}$`);
const TIME = /^\d+:\d+$|^\d+:\d\d:\d\d$/;
const SET_OFF = /(?:[,;:.(–—]|\s-)\s*$/;
/** "Must be approved unanimously" is a part of the motion. */
const IN_SENTENCE = words(`${anyOf('unreal', 'was', 'not', 'onlyIf')}$`);
/** "Resolved, that we sell" is the wording of a motion, whatever becomes of it. */
const ENACTING = /^(?:motion )?\P{L}*(?:be it |further )*resolved$/iu;
/** "The board may, by a resolution adopted by all, …" is a rule. */
const MAY = /\b(?:may|shall|must|can|should|will)$/i;
/** Words that a result cannot hold. */
const MORE: readonly Kind[] = [
  'other',
  'aside',
  'allOf',
  'matter',
  'reason',
  'unreal',
  'resolved',
  'lacking',
];
/** No result alone is longer. */
const LONGEST = 100;

export const clausesOf = (text: string): string[] =>
  text.split(CLAUSE_END).flatMap((clause) => clause.trim() || []);

const trimmed = (text: string): string =>
  text
    .trim()
    .replace(/[.!]$/, '')
    .replace(/^\((.*)\)$/, '$1');

/** `present` is the number of voters, where it is known. */
export function readVote(sentence: string, place: Place, present: number | null = null): Vote | null {
  if (/\?\s*$/.test(sentence)) return null;
  if (place !== 'own' && OF_THE_PAST.test(sentence)) return null;
  if (place === 'own')
    return readEnding(sentence, present) ?? readClauses(sentence.replace(MOTION_LABEL, ''), true);
  const vote = readAlone(sentence) ?? readClauses(sentence, false);
  if (!vote || place === 'near') return vote;
  const kinds = kindsOf(sentence);
  const isOfMotion = kinds.some((kind) => ['motion', 'amendment', 'resolution', 'vote'].includes(kind));
  if (isOfMotion || FORMAL.test(sentence) || countOf(vote.text, vote.outcome) || !vote.outcome) return vote;
  // A lone "Lost" far below may be about this motion, and then no later "Carried" is.
  return kinds.length === 1 && vote.outcome !== 'carried' ? { outcome: 'unclear', text: '' } : null;
}

function readClauses(sentence: string, isOwn: boolean): Vote | null {
  const clauses = clausesOf(sentence).map((text) => ({ text, kinds: kindsOf(text) }));
  const outcomes = clauses.map(({ text, kinds }, index): Stated | null | undefined => {
    const isCounted = hasCount(text, kinds);
    if (index === 0 && ENACTING.test(text) && clauses[1]?.kinds.includes('other')) return undefined;
    if (MAY.test(clauses[index - 1]?.text ?? '')) return undefined;
    // "Lost and found"
    if (kinds.length === 2 && kinds[1] === 'and' && !FORMAL.test(text)) return undefined;
    if (isOwn && !isBesideWording(text, kinds, index)) return isCounted && index > 0 ? null : undefined;
    const stated = statedIn(kinds);
    if (stated === 'unclear' && CASTING_VOTE.test(sentence)) return null;
    return stated ?? (isCounted || isAllAlone(kinds) ? null : undefined);
  });
  const first = outcomes.findIndex((outcome) => outcome !== undefined);
  if (first < 0) return isVoteAgainst(sentence) ? { outcome: 'unclear', text: '' } : null;
  const [
    outcome = impliedBy(
      clauses.map(({ text }) => text),
      isOwn,
    ),
    other,
  ] = new Set(outcomes.filter(Boolean));
  const told = clauses.slice(EXCEPTION.test(sentence) && !isOwn ? 0 : first).map(({ text }) => text);
  return { outcome: other ? 'unclear' : outcome, text: told.join(', ') };
}

function hasCount(clause: string, kinds: readonly Kind[]): boolean {
  const head = clause.length < 40 ? clause : clause.slice(0, 16);
  return (
    // In "gate no 5", the word is no side.
    COUNTS.flat().some((side) => side.test(head.replace(/(?<=\p{L} )no(?= \d+ \p{L})/iu, ''))) ||
    MAJORITY.test(clause) ||
    /^\d\d?-\d\d?-\d(?: |$)/.test(clause) ||
    (ABSTAINS.test(clause) && clause.length < 60) ||
    (isScored(kinds) && SCORE.test(clause))
  );
}

/** "The vote was 5-2", but not "Vote on the hours 9-5". */
function isScored(kinds: readonly Kind[]): boolean {
  const [vote, figure] = [kinds.indexOf('vote'), kinds.indexOf('figure')];
  const between = kinds.slice(Math.min(vote, figure), Math.max(vote, figure));
  return vote >= 0 && !between.includes('other') && !between.includes('reason');
}

/** In the sentence that states a motion, "approved by the auditor" is a part of what is moved. */
function isBesideWording(clause: string, kinds: readonly Kind[], index: number): boolean {
  const subject = kinds.find((kind) => kind !== 'article');
  if (!kinds.includes('other') || subject === 'resolved') return true;
  // "Motion to adjourn passes"
  if (index === 0) return subject === 'motion' && kinds[1] === 'about' && FORMAL.test(clause);
  return subject === 'motion' || FORMAL.test(clause) || kinds.some(isAll) || SCORE.test(clause);
}

/** Nothing but a count, an outcome, or both. */
export function readAlone(text: string): Vote | null {
  const bare = trimmed(text);
  // A result would lose the "all" of "all agreed".
  if (/\?$|\ball agreed/i.test(bare)) return null;
  const kinds = text.length > LONGEST || TIME.test(bare) ? [] : kindsOf(bare);
  if (kinds.some((kind) => MORE.includes(kind)) || kinds.filter(isStated).length > 1) return null;
  const outcome = kinds.length > 0 ? (readClauses(bare, false)?.outcome ?? null) : 'unclear';
  // "Amendment 2-1" is a number.
  const isScore =
    outcome !== null || ['vote', 'result', 'unanimous'].includes(kinds[0] ?? '') || parseCount(bare) !== null;
  const count = countIn(bare, isScore);
  // No figure may be left over.
  const sum = (bare.match(/\d+/g) ?? []).reduce((all, figure) => all + Number(figure), 0);
  const isHeld = count
    ? [0, count.abstain].includes(sum - count.yes - count.no)
    : outcome && !kinds.some((kind) => ['figure', 'against', 'abstaining', 'manner', 'with'].includes(kind));
  return isHeld && outcome !== 'unclear' ? { outcome, text: bare, at: 0 } : null;
}

/** The words at the end of a motion that are nothing but its result. */
export function readEnding(text: string, present: number | null): Vote | null {
  for (const { index } of text.matchAll(/(?<=\s)\S/g)) {
    const vote = text.length - index > LONGEST ? null : readAlone(text.slice(index));
    const before = vote ? text.slice(0, index) : '';
    const wording = before.replace(/[\s,;:–—-]+$/, '');
    const isSetOff = SET_OFF.test(before) || text[index] === '(';
    if (!vote || !wording || !isUnmistakable(vote, wording, isSetOff, present)) continue;
    // The outcome may stand in the wording: "Sell lost 3-1-1". But "that it be rejected" is what is moved.
    if (!kindsOf(vote.text).some(isStated) && isAgainst(clausesOf(wording).slice(1).at(-1) ?? ''))
      return null;
    const [last = [], earlier] = clausesOf(wording).map(kindsOf).reverse();
    const said = [last.at(-2) !== 'unreal' && last.at(-1), earlier && last[0]]
      .map((kind) => kind || undefined)
      .find(isStated);
    if (!said || kindsOf(vote.text).some(isStated)) return { ...vote, at: wording.length };
    // Of "was rejected, unanimously" only a part would be taken.
    return said !== 'carried' && vote.outcome ? null : { ...vote, outcome: said, at: wording.length };
  }
  return null;
}

function isUnmistakable(
  { text, outcome }: Vote,
  wording: string,
  isSetOff: boolean,
  present: number | null,
): boolean {
  if (THREE_FIGURES.test(text)) return isSetOff || !needsFigures(wording);
  const count = countOf(text, outcome);
  if (count === 'unanimous' && !isSetOff) {
    const kinds = kindsOf(text);
    return kinds.length === 2 && kinds.some(isStated) && !IN_SENTENCE.test(wording);
  }
  if (!count || count === 'unanimous' || /\p{L}/u.test(text)) return isSetOff;
  // Two figures may be hours or ages, unless they are no range and account for everybody.
  return isSetOff && count.abstain === 0 && count.yes > count.no && count.yes + count.no === present;
}

function countOf(text: string, outcome: Stated | null): Result['count'] {
  const isUnanimous = outcome !== null && UNANIMOUS.test(text) && !EXCEPTION.test(text);
  const kinds = kindsOf(text);
  // "Postponed to 3-4" is a date.
  const isScore =
    outcome === 'postponed'
      ? !kinds.some((kind) => MORE.includes(kind) || kind === 'about')
      : outcome !== null ||
        text.search(SCORE) === 0 ||
        kinds[0] === 'unanimous' ||
        kinds.some((kind) => ['vote', 'result', 'abstaining'].includes(kind));
  return countIn(text, isScore) ?? (isUnanimous ? 'unanimous' : null);
}

/** What all that is said of one vote comes to. `null` where that is no result, or two. */
export function resultOf(votes: readonly Vote[]): Result | null {
  const [stated = null, other] = new Set(votes.map(({ outcome }) => outcome).filter(Boolean));
  const text = votes.map((vote) => vote.text).join('; ');
  if (stated === 'unclear' || other || (!stated && SUPERMAJORITY.test(text))) return null;
  const count = countOf(text, stated);
  const of = kindsOf(text).find((kind) => kind === 'motion' || kind === 'amendment');
  return (stated ?? count) && { stated, count, of };
}

/** Whether the last words would be a result in a line of their own. An outcome alone is too common a word. */
export function mayEndInCount(text: string): boolean {
  const end = text.slice(-LONGEST);
  return [...end.matchAll(/(?<=\s)\S/g)].some(({ index }) => {
    const vote = readAlone(end.slice(index));
    return vote && countOf(vote.text, vote.outcome);
  });
}
