// Decides which matches a replacement changes, and to what. The rule: it changes what the user would point at.
//
// Find shows every match until Replace is open. Each has a *doubt*, a reason why it may not be meant. Replacing many changes only the least doubtful
// ones, so "Ann" leaves "Annual" alone, while "isation" changes the words that end in it. Replacing one changes the one on show.

import { showsAddress } from '../../text/link-address.ts';
import { type Run, sliceRuns, textOf } from '../../text/runs.ts';
import {
  asTyped,
  EMPTY_QUERY,
  type Finder,
  type FindQuery,
  type Found,
  finderOf,
  foldText,
  holdsAt,
  isWithinNumber,
  isWithinWord,
} from './find-words.ts';

/** From the least doubtful to the most. Replacing many never changes the last three. `name` is a part of a word, looked for with a capital: "Jo" in "Joshua". */
const DOUBTS = ['none', 'spelling', 'part', 'code', 'name', 'address', 'number'] as const;
type Doubt = (typeof DOUBTS)[number];

export interface Match extends Found {
  readonly doubt: Doubt;
  /** What takes its place, or `null` if it reads so already, as "Ann" does in "Anne". */
  readonly words: string | null;
}

/** How many matches were replaced, and how many were skipped for each reason. */
export type Replaced = Record<'replaced' | (typeof SKIPPED)[number], number>;
export const SKIPPED = ['similar', 'code', 'linked', 'disputed', 'withheld', 'newer'] as const;
export const NONE_REPLACED: Readonly<Replaced> = {
  replaced: 0,
  similar: 0,
  code: 0,
  linked: 0,
  disputed: 0,
  withheld: 0,
  newer: 0,
};

/** The matches in one line. `isCode`: the line is a block of code. */
export function matchesIn(runs: readonly Run[], isCode: boolean, find: Finder, words: string): Match[] {
  const line = textOf(runs);
  const all = find(line);
  if (all.length === 0) return [];
  const { query } = find;
  const results = finderOf({ ...query, words, wholeWord: false, matchAccents: true })(line);
  const addresses = JOINED_WORDS.test(query.words) ? [] : [...line.matchAll(ADDRESS)];
  return all.map((found): Match => {
    const { from, to } = found;
    const [old, own] = [line.slice(from, to), sliceRuns(runs, from, to)];
    const around = results.find(
      (result) => result.from <= from && to <= result.to && result.to - result.from > to - from,
    );
    if (around && isWhole(line, around)) return { ...found, doubt: 'none', words: null };
    const doubts: Record<Doubt, boolean> = {
      none: true,
      spelling: !isSpelledAs(old, query.words),
      part: isPart(line, found),
      name: isPart(line, found) && hasCapital(query.words),
      code: isCode || own.some(({ formats }) => 'code' in formats),
      address:
        breaksLink(runs, own) ||
        addresses.some(({ 0: address, index }) => index < to && from < index + address.length),
      number: isWithinNumber(line, from) || isWithinNumber(line, to),
    };
    const next = isSame(words, query.words) ? words : withSigns(withCase(words, old, query), old, query);
    const isDone = next === old || (around !== undefined && doubts.part);
    return {
      ...found,
      doubt: DOUBTS.findLast((each) => doubts[each]) ?? 'none',
      words: isDone ? null : next,
    };
  });
}

/** Finds only those matches of `find` that are whole words, spelled as they were looked for. */
export function exactFinder(find: Finder): Finder {
  const { query } = find;
  const exact = (line: string): readonly Found[] =>
    find(line).filter(
      (found) => isSpelledAs(line.slice(found.from, found.to), query.words) && !isPart(line, found),
    );
  return Object.assign(exact, { query });
}

/** Returns what replacing all of `matches` does with each one. */
export function outcomeAmong(matches: readonly Match[]): (match: Match) => keyof Replaced {
  const least = leastDoubt(matches);
  return ({ doubt }) => {
    if (doubt === 'address') return 'linked';
    if (doubt === least && doubt !== 'name' && doubt !== 'number') return 'replaced';
    return doubt === 'code' ? 'code' : 'similar';
  };
}

/** The match that `s/wrong/right/` changes: the last of the least doubtful, and one with the same capitals first. */
export function correctionIn(runs: readonly Run[], wrong: string, right: string): Match | undefined {
  const find = finderOf({ ...EMPTY_QUERY, words: wrong });
  const matches = matchesIn(runs, false, find, right).filter(
    ({ words, doubt }) => words !== null && doubt !== 'number',
  );
  const least = leastDoubt(matches);
  const best = matches.filter(({ doubt }) => doubt === least);
  return best.findLast(({ from }) => textOf(runs).startsWith(wrong, from)) ?? best.at(-1);
}

function leastDoubt(matches: readonly Match[]): Doubt | undefined {
  return DOUBTS.find((least) => matches.some(({ doubt }) => doubt === least));
}

/** An address or a path that is no link, as in a title. */
const ADDRESS = /(?<![\w.+-])(?:https?:\/\/|www\.|\/[\w.-]+\/|[\w.+-]+@(?=[\w-]+\.\w))\S+/gi;
/** Somebody who looks for "example.org" means addresses. */
const JOINED_WORDS = /\w[.@/]\w/;
/** A place where one word goes on in another: "Ann-Marie", "ann.pdf", "can't", or "@Ann", which names a person. */
const IN_COMPOUND =
  /(?<=[\p{L}\p{N}])(?=[-\u2010\u2011.@][\p{L}\p{N}]|['’]t\b)|(?<=[\p{L}\p{N}][-\u2010\u2011.]|@)(?=[\p{L}\p{N}])/uy;
const BEFORE_PLURAL = /(?<=\p{L}{4})s(?![\p{L}\p{N}])/iuy;

const isEdge = (line: string, place: number): boolean =>
  !isWithinWord(line, place) && !holdsAt(IN_COMPOUND, line, place);
const isWhole = (line: string, { from, to }: Found): boolean => isEdge(line, from) && isEdge(line, to);
/** "harbors" is a form of "harbor". Shorter words become others, as "new" does, and so do names: "Andreas". */
const isPlural = (line: string, { from, to }: Found): boolean =>
  !hasCapital(line.slice(from, to)) &&
  holdsAt(BEFORE_PLURAL, line, to) &&
  isWhole(line, { from, to: to + 1 });
const isPart = (line: string, found: Found): boolean => !isWhole(line, found) && !isPlural(line, found);

const isSame = (a: string, b: string): boolean =>
  foldText(a, { matchCase: false, matchAccents: true }) ===
  foldText(b, { matchCase: false, matchAccents: true });
const hasCapital = (text: string): boolean => text !== text.toLowerCase();
const isCapitals = (text: string): boolean => /\p{Lu}.*\p{Lu}/u.test(text) && !/\p{Ll}/u.test(text);

/** "schön" is not "schon", "will" is not "Will", and "It" is not "IT". But "Harbor" is "harbor" at the start of a sentence. */
function isSpelledAs(old: string, sought: string): boolean {
  return (
    isSame(old, sought) &&
    (hasCapital(old) || !hasCapital(sought)) &&
    (isCapitals(old) || !isCapitals(sought))
  );
}

/** Whether a match, with its `own` runs, is part of an address that a link shows, or lies across the edge of a link. */
function breaksLink(runs: readonly Run[], own: readonly Run[]): boolean {
  const hrefOf = ({ formats }: Run): string => Object(formats.link).href ?? '';
  const [href = '', ...others] = new Set(own.map(hrefOf));
  return (
    others.length > 0 ||
    (href !== '' && showsAddress(textOf(runs.filter((run) => hrefOf(run) === href)), href))
  );
}

/** Gives `words` the capitals that the `old` text has beyond those of the search. "iPhone" keeps its own. */
function withCase(words: string, old: string, { words: sought }: FindQuery): string {
  if (isCapitals(old) && !isCapitals(sought)) return words.toUpperCase();
  if (!/^\P{L}*\p{Lu}/u.test(old) || /^\P{L}*\p{Lu}/u.test(sought)) return words;
  const isTitle = /\s\p{Lu}/u.test(old) && !/\s\p{Ll}/u.test(old) && !hasCapital(sought);
  return words.replace(isTitle ? /\p{L}\S*/gu : /\p{L}\S*/u, (word) =>
    hasCapital(word) ? word : word.replace(/^./u, (first) => first.toUpperCase()),
  );
}

/** Keeps the curly apostrophe or non-breaking space of the `old` text, where `words` and the search have plain ones. */
function withSigns(words: string, old: string, { words: sought }: FindQuery): string {
  return [' ', "'", '"', '-'].reduce((text, plain) => {
    const signs = [...old].filter((sign) => asTyped(sign) === plain);
    const isParallel = [text, sought].every((each) => each.split(plain).length === signs.length + 1);
    return isParallel ? text.replaceAll(plain, () => signs.shift() ?? plain) : text;
  }, words);
}
