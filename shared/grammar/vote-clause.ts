// One clause of a sentence as the kinds of its words, and the outcome that they state. The rules know no language.

import { OUTCOMES, type Outcome } from '../domain/voting/result.ts';
import { anyOf, type Word } from './words.ts';

/** `unclear`: it did not simply carry, but the words do not say what happened. */
export type Stated = Outcome | 'unclear';

/** Of two that fit, the first is taken. */
const KINDS = [
  ...(['resolved', 'lacking', 'unreal', ...OUTCOMES, 'unclear', 'unanimous', 'allOf', 'aside'] as const),
  ...(['motion', 'amendment', 'resolution', 'vote', 'result', 'matter', 'hardly', 'about', 'not'] as const),
  ...(['for', 'against', 'abstaining', 'votes', 'was', 'article', 'with', 'manner', 'reason'] as const),
  ...(['and', 'zero', 'one', 'two'] as const),
] satisfies Word[];

export type Kind = (typeof KINDS)[number] | 'figure' | 'other';

const unaccented = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '');
const TOKEN = new RegExp(
  `(?:${KINDS.map((kind) => `(${unaccented(anyOf(kind))})`).join('|')})(?:(?<=['’])|(?!\\p{L}))|(\\d+)|[\\p{L}$£€%]+`,
  'gu',
);
const LONGEST_CLAUSE = 500;

export const SUBJECTS: readonly Kind[] = ['motion', 'amendment', 'resolution', 'vote', 'result', 'matter'];
export const FILLERS: readonly Kind[] = ['article', 'was', 'aside', 'unanimous', 'allOf'];
/** What may follow any outcome, and what may follow only a failure. */
const HOW: readonly Kind[] = ['figure', 'with', 'manner', 'and', 'lacking'];
const WHY: readonly Kind[] = ['reason', 'for', 'unreal'];

export function kindsOf(text: string): Kind[] {
  const folded = unaccented(text.slice(0, LONGEST_CLAUSE).toLowerCase()).replace(
    /^[\s\p{P}]+|[\s\p{P}]+$/gu,
    '',
  );
  return [...folded.matchAll(TOKEN)].map((match) => {
    const index = match.findIndex((group, i) => i > 0 && group !== undefined);
    return index < 0 ? 'other' : (KINDS[index - 1] ?? 'figure');
  });
}

export const isStated = (kind?: Kind): kind is Stated => [...OUTCOMES, 'unclear'].includes(kind ?? '');

export const isAll = (kind: Kind): boolean => kind === 'unanimous' || kind === 'allOf';

export const without = (kinds: readonly Kind[], ...lists: (readonly Kind[])[]): Kind[] =>
  kinds.filter((kind) => !lists.some((list) => list.includes(kind)));

/** The outcome that is said of a motion, or with `ofAnything` of whatever the clause is about. */
export function statedIn(kinds: readonly Kind[], ofAnything = false): Stated | null {
  const at = kinds.findIndex(
    (kind, i) => kind === 'resolved' || (isStated(kind) && isPredicate(kind, kinds.slice(i + 1))),
  );
  const before = at < 0 ? kinds : kinds.slice(0, at);
  const outcome = kinds[at] === 'resolved' ? 'carried' : kinds[at];
  if (before.includes('unreal')) return null;
  if (!isStated(outcome)) return kinds.includes('lacking') ? 'unclear' : null;
  if (kinds[at] === 'carried' && kinds.includes('unreal')) return null;
  if (!ofAnything && !isOfMotion(outcome, before, kinds.slice(at + 1))) return null;
  const denials = before.filter(
    (kind, i) => kind === 'hardly' || (kind === 'not' && before[i - 1] !== 'figure'),
  );
  if (denials.length === 0) return outcome;
  if (outcome !== 'carried') return null;
  // With any other word in between, as in "not unanimously approved", it is unclear what is denied.
  return !denials.includes('hardly') && without(before, ['was']).at(-1) === 'not' ? 'lost' : 'unclear';
}

/** "Failed for want of a majority" is an outcome. "Failed to address costs" and "approved 5 members" are none. */
function isPredicate(outcome: Stated, after: readonly Kind[]): boolean {
  const [next, second] = without(after, FILLERS, SUBJECTS);
  if (next === undefined || isAll(after[0] ?? 'other')) return true;
  if (HOW.includes(next)) return next !== 'figure' || second !== 'other';
  return outcome !== 'carried' && (WHY.includes(next) || (next === 'about' && outcome !== 'lost'));
}

/** "It failed", "the motion to wait failed" and "Ann withdrew the motion", but not "the motion sensor failed". */
function isOfMotion(outcome: Stated, before: readonly Kind[], after: readonly Kind[]): boolean {
  const subject = before.findLastIndex((kind) => SUBJECTS.includes(kind));
  const between = without(before.slice(subject + 1), FILLERS, ['not', 'hardly', 'figure', 'and']);
  if (between.length === 0 || (after[0] === 'article' && SUBJECTS.includes(after[1] ?? 'other'))) return true;
  if (subject < 0) return !between.includes('other') && before.includes('figure');
  const isLinked = between[0] !== 'other' || ['was', 'figure'].includes(before[subject + 1] ?? '');
  return isLinked || outcome === 'unclear';
}

/** "All in favour", "The vote was unanimous". */
export const isAllAlone = (kinds: readonly Kind[]): boolean =>
  kinds.some(isAll) && without(kinds, FILLERS, SUBJECTS, ['and']).length === 0;
