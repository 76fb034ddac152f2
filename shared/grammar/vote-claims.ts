// What words say of a vote besides its figures: that it was unanimous, and who voted which way.

import { clausesOf } from './result.ts';
import { isStated, kindsOf } from './vote-clause.ts';
import { anyOf, type Word, words } from './words.ts';

/** In "2 for the hall", the word is no side. */
export const SIDE_ENDS: string = `(?=$|[,.;)]| ${anyOf('and')},? | ${anyOf('carried', 'lost')}(?:$|[,.]))`;

const EXCEPTION = words(`(?!${anyOf('abstaining')}|enthalt)${anyOf('exception')}`);
/** "All in favour: 4" labels a figure. */
const CALL = /\ball (?:in favou?r|ayes?)\W*\d+\b(?! ?(?:[–:/-]|to) ?\d)/i;
const NOBODY =
  /^(?:no|nil|zero|without|any|those|niemand|kein|ohne|personne|aucun|sans|nadie|ning[uú]n|sin)(?:body|o?ne|e[rn]?|[ao])?$/i;
const NAME = "\\p{Lu}[\\p{L}'’-]{1,30}(?: \\p{Lu}[\\p{L}'’-]{1,30}){0,2}";
/** The clauses of a vote are joined by commas, also after "and". */
const PAIR = new RegExp(
  `(?:^|, | ${anyOf('with')} )((?:${NAME}, ){0,20}${NAME}) ${anyOf('and')},? ${NAME}$`,
  'u',
);
const TITLE = /^(?:Mrs?|Ms|Dr|Prof|Cllrs?|Mme|Sra?|Jr|Hr|Fr|Rev|Hon|St)$/;

/** Whether the words call the vote unanimous, or deny that; `null` where they do neither. */
export function unanimityIn(text: string): boolean | null {
  if (EXCEPTION.test(text) || CALL.test(text)) return null;
  for (const kinds of clausesOf(text).map(kindsOf)) {
    const at = kinds.indexOf('unanimous');
    if (at < 0 || kinds.includes('unreal')) continue;
    // "A unanimous vote was needed" says nothing of how it went.
    if (kinds.includes('other') && ![kinds[at - 1], kinds[at + 1]].some(isStated)) continue;
    return !kinds
      .slice(0, at)
      .some((kind, i) => kind === 'hardly' || (kind === 'not' && kinds[i - 1] !== 'figure'));
  }
  return null;
}

const isName = (name: string): boolean =>
  kindsOf(name)[0] === 'other' && !NOBODY.test(name) && !TITLE.test(name);

/** Makes a function that tells how many people a text names on one side, at least: two in "Bob and Cy against". */
export function namedOn(side: Word): (text: string) => number {
  const named = new RegExp(`(\\p{Lu}\\p{Ll}+) (?:voted |voting )?${anyOf(side)}${SIDE_ENDS}`, 'u');
  return (text) => {
    const match = named.exec(text);
    const last = match?.[1] ?? '';
    if (!match || !isName(last)) return 0;
    const pair = PAIR.exec(text.slice(0, match.index + last.length));
    const others = pair?.[1]?.split(', ').filter(isName).length ?? 0;
    // After other words, the first names may end another list.
    return 1 + (kindsOf(text.slice(0, pair?.index)).at(-1) === 'other' ? Math.min(others, 1) : others);
  };
}
