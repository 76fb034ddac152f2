// One person as mail programs write them: with an address, in quotation marks, or with the surname first.

import { addressParser } from 'postal-mime';
import { oneLine } from '../base/one-line.ts';
import { foldName } from '../domain/people/person-search.ts';
import { isUsualReason } from './absent-people.ts';
import { BODY, looksLikeName, PARTICLES, ROLE } from './names.ts';

const LABEL = '[\\p{L}\\p{M}\\p{N}_-]+';
/** An address in running text. Whether mail can be sent to it is for `headerAddress` to say. */
export const ADDRESS: string = `(?<![^\\s<([,;:|'"“‘–—])[\\p{L}\\p{N}_][^\\s<>()[\\],;:|"@]{0,63}(?<!/)@${LABEL}(?:\\.${LABEL})+(?!@|\\.?${LABEL})`;
const ADDRESSES = new RegExp(ADDRESS, 'gu');
const WRAPPED = new RegExp(`(?:[<(['] ?)?(?:mailto:)?(${ADDRESS})(?: ?[>)\\]'])?`, 'iu');
/** What stands before the recipients of a copied message. */
export const MAIL_LABEL: RegExp =
  /^ *(?:to|b?cc|from|required|optional|an|von|para|de|cco|à|cci)(?: attendees)? ?: */i;
const SURNAME_FIRST = /^"?([^,(<"@]{2,40}), ([^,(<"]{2,40}?)"?( ?[(<].*| \S*@.*)?$/u;
/** A Dutch directory puts them after the given name: "Berg, Jan van den". */
export const TRAILING_PARTICLES: RegExp = /(?: (?:v[ao]n|de[nr]?|te[nr]?|op|['’]t)){1,3}$/;

export const countAddresses = (text: string): number =>
  text.includes('@') ? (text.match(ADDRESSES)?.length ?? 0) : 0;

/** Outlook shows an address again as the name, or after it: `'ann@x.org' <ann@x.org>`, `Ann Lee (ann@x.org) <ann@x.org>`. */
const SHOWN_ADDRESS = new RegExp(
  `(?:(?<=^|[\\s,;:])['"‘“]{1,2}${ADDRESS}['"’”]{1,2}| ?\\(${ADDRESS}\\))(?=['"’”]? ?<(?:mailto:)?${ADDRESS}>)`,
  'gu',
);
/** A group of RFC 5322, such as `Team: ann@x.org, bo@x.org;`. Its semicolon is often left out. */
const GROUP = /(?<=^|[,;])([^,;:<>@()\t|]{1,80})(?<!mailto):((?:mailto:|[^:;\t|])*)(;|$)/gi;

export function withoutShownAddresses(line: string): string {
  return line.replace(SHOWN_ADDRESS, '');
}

/** Takes the names of groups out of a line of recipients. In "Ann Lee: ann@x.org", the label is a person and stays. */
export function withoutGroupNames(line: string): string {
  return line.replace(GROUP, (group, label: string, members: string, end: string) => {
    const count = countAddresses(withoutShownAddresses(members));
    if (members.trim() === '') return end ? '' : group;
    const isBody = BODY.test(label);
    const isPerson = !isBody && (count === 1 || spells(takeAddress(members).email, label));
    return count === 0 || isPerson || (count === 1 && !end) ? group : members + end;
  });
}

/** The first address of an entry, and the `words` that are left without it. */
export function takeAddress(entry: string): { readonly words: string; readonly email: string } {
  const [found, email] = (entry.includes('@') && WRAPPED.exec(entry)) || [];
  if (!found || !email) return { words: oneLine(entry), email: '' };
  // In "(chair, ann@example.org)" the bracket belongs to the remark.
  const isPair = /^[<(['].*[>)\]']$/.test(found);
  const left = isPair ? ' ' : found.replace(email, ' ').replace(/mailto:|[<>]/gi, '');
  return { words: oneLine(entry.replace(found, left)), email };
}

/** "Hugo Brandt" for hugo.brandt@example.org. */
export function nameFromAddress(email: string): string {
  return (email.split('@', 1)[0] ?? '')
    .split(/[._-]+/)
    .filter(Boolean)
    .map((part) => part.charAt(0).toUpperCase() + part.slice(1))
    .join(' ');
}

/** Whether the address spells a word of the name. */
export function spells(email: string, name: string): boolean {
  const local = foldName(email.split('@', 1)[0] ?? '');
  const parts = local.split(/\P{L}+/u);
  return foldName(name)
    .split(/\P{L}+/u)
    .some((word) => (word.length > 2 ? local.includes(word) : word.length === 2 && parts.includes(word)));
}

/**
 * "Oltman, Mira (chair)" is "Mira Oltman (chair)"; any other text stays as it is. "García López, María" has the form of a name and
 * an organisation, so it is turned only where its address agrees, or where that `isUsual` in its list.
 */
export function givenNameFirst(text: string, isUsual = false): string {
  const [, family = '', given = '', tail = ''] = SURNAME_FIRST.exec(text) ?? [];
  if (
    !looksLikeName(given.replace(TRAILING_PARTICLES, ''), true) ||
    ROLE.test(given) ||
    BODY.test(given) ||
    isUsualReason(given)
  )
    return text;
  const [first = '', ...more] = family
    .split(' ')
    .filter((word, at, all) => at === all.length - 1 || !isParticle(word));
  const { email } = takeAddress(tail);
  const agrees = foldName(email)[0] === foldName(given)[0] && spells(email, more.length > 0 ? family : '');
  const isDouble =
    looksLikeName(family) && (isUsual || (agrees && !foldName(email).startsWith(foldName(first))));
  const isSurname = more.length > 0 ? isDouble : /^(?:d['’]|[ae]l-)?\p{Lu}./u.test(first);
  return isSurname ? `${given} ${family}${tail}` : text;
}

const isParticle = (word: string): boolean =>
  /^\p{Ll}{2,3}$/u.test(word) ||
  (PARTICLES.has(word.toLowerCase()) && !/^(?:Al|Di|Bin|Del|Della)$/.test(word));

/** Rewrites a mailbox whose name is quoted or encoded, such as `"Lee, Dana" <dana@example.org>`, as "Dana Lee <dana@example.org>". */
export function plainMailbox(written: string, email: string): string {
  const [mailbox] = addressParser(`${written.replace(/^['“](.*)['”]$/, '"$1"')} <${email}>`);
  const name = (mailbox?.name ?? '').replace(/^'(.*)'$/, '$1');
  return givenNameFirst(`${name === email ? '' : name} <${email}>`.trim());
}
