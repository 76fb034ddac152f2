// Takes a line that lists people apart. Plan, attendance, the recipients of a mail and an import all read their lists here.

import { oneLine } from '../base/one-line.ts';
import {
  ADDRESS,
  countAddresses,
  givenNameFirst,
  plainMailbox,
  spells,
  TRAILING_PARTICLES,
  takeAddress,
  withoutShownAddresses,
} from './mailbox.ts';
import { CODE, looksLikeName, ORGANISATION, ROLE } from './names.ts';

const AND = /(?:^| )(?:and|und|et|y|&) (?![^(]*\))/;
/** As in "Ann Lee (chair) Bo Ek". */
const AND_OR_NO_COMMA = new RegExp(`${AND.source}|(?<=\\)) (?=\\p{Lu}\\S* \\p{Lu})`, 'u');
const QUOTED = String.raw`"(?:[^"\\]|\\.){0,200}"|“[^“”]{1,200}”|'[^<>@;"]{1,200}?'(?= )|(?:=\?\S{1,200}\?= ?){1,9}`;
const QUOTED_MAILBOX = new RegExp(
  `(?<=^|[,;>] ?| (?:and|und|et|y|&) )(${QUOTED}) ?<?(${ADDRESS})>?((?: ?\\([^()]*\\))?)`,
  'u',
);
/** Outlook repeats an address as a link when it quotes a message. */
const REPEATED = /(?<![^\s<])([^\s<@]{1,64}@[\w.-]{1,255}?) ?(?:<(?:mailto:)?\1>|(?:mailto:)?\1(?![\w.-]))/g;
const AFTER_ADDRESS = /(?<=@[^\s,;]{1,255}) (?:[/|·•] )?(?=[^\s(<–—-])(?![^(]*\))/u;

export interface LineReading {
  /** The line is a bullet or a row of a column, where "Ann Lee, Oslo" is one person with a remark, and so is "Lee, Ann". */
  readonly isRow: boolean;
  /** A page may hold any words, while a field for people holds little else. */
  readonly namesSomebody: (entry: string) => boolean;
}

/** One entry for each person, with the given name first, and with their address and whatever else stands beside the name. */
export function splitPeople(line: string, reading: LineReading): string[] {
  if (countAddresses(line) === 0) return splitGroups(line, reading);
  const parts = withoutShownAddresses(oneLine(line)).replace(REPEATED, '$1').split(QUOTED_MAILBOX);
  if (parts.length === 1) return splitGroups(parts.join(''), reading);
  return parts.flatMap((part, at) => {
    if (at % 4 === 1) return plainMailbox(part, parts[at + 1] ?? '') + parts[at + 2];
    const between = part.replace(/^[ ,;.]*(?:(?:and|und|et|y|&) )?|(?:[,;]| (?:and|und|et|y|&))? ?$/g, '');
    return at % 4 === 0 && between !== '' ? splitGroups(between, { ...reading, isRow: false }) : [];
  });
}

/** True for "Okafor, Helen; Patel, Raj", beside which "Berg, Tom" is one person too. */
export function listsSurnamesFirst(line: string): boolean {
  const groups = splitOutside(line, ';');
  const turned = groups.filter((group) => givenNameFirst(group) !== group);
  return turned.length > 0 && groups.length > 1 && groups.every((one) => givenNameFirst(one, true) !== one);
}

function splitGroups(text: string, reading: LineReading): string[] {
  const groups = splitOutside(text, ';');
  if (groups.length > 1 && listsSurnamesFirst(text) && countAddresses(text) <= groups.length)
    return groups.map((group) => givenNameFirst(group, true));
  if (groups.filter((group) => reading.namesSomebody(givenNameFirst(group))).length > 1)
    return groups.flatMap((group) => splitGroup(group, { ...reading, isRow: true }));
  return splitGroup(groups.length === 1 && text.includes('@') ? groups.join('') : text, reading);
}

function splitGroup(text: string, { isRow, namesSomebody }: LineReading): string[] {
  const addresses = countAddresses(text);
  if (addresses < 2) {
    if (isRow && givenNameFirst(text) !== text) return [givenNameFirst(text)];
    if (/^@\S+(?: @\S+)+$/.test(text)) return text.split(' ');
    if (/^[^,(]*(?:[/|]| - )/.test(takeAddress(text).words) && (isRow || text.includes('@'))) return [text];
  }
  const all = splitOutside(text, isRow || addresses > 0 ? ',' : ',|·•/')
    .flatMap((one) => (endsWithRemark(one, isRow) ? one : one.split(isRow ? AND : AND_OR_NO_COMMA)))
    .flatMap((one) => (countAddresses(one) > 1 ? one.split(AFTER_ADDRESS) : one));
  const codes = all.filter((piece) => CODE.test(piece)).length;
  const pieces: string[] = [];
  for (const piece of all) {
    const last = pieces.at(-1) ?? '';
    // Among first names, a few capitals are more likely initials.
    const isCode =
      CODE.test(piece) &&
      /\p{Ll}/u.test(last) &&
      (last.includes(' ') || codes * 2 >= Math.max(all.length, 3));
    const isRemark = isCode || ROLE.test(piece) || (all.length === 2 && ORGANISATION.test(piece));
    const one =
      isRemark && !piece.includes('@') ? `${last}, ${piece}` : asOneMailbox(last, piece, pieces.at(-2));
    if (last !== '' && one) pieces[pieces.length - 1] = one;
    else if (piece !== '') pieces.push(piece);
  }
  const named = pieces.filter(namesSomebody);
  const isList = isRow
    ? named.length === pieces.length && (pieces.length > 2 || !text.includes(','))
    : named.length > 1;
  return isList || addresses > 1 || (addresses > 0 && pieces.length === 1) ? pieces : [text];
}

/** "Lee, Dana <dana@…>", "Sam Lee, Sales <sam@…>" and "Sam Lee, sam@…" are one person each, but "Ann, Bo Ek <bo.ek@…>" are two. */
function asOneMailbox(head: string, piece: string, before = '@'): string | null {
  const { words, email } = takeAddress(piece);
  if (email === '' || head.includes('@')) return null;
  const [both, name] = [
    `${head}, ${piece}`,
    words.replace(/ ?\(.*| \p{Lu}\.?$/u, '').replace(TRAILING_PARTICLES, ''),
  ];
  const isOwn = spells(email, name);
  const mayBeGiven = spells(email, head) || (before.includes('@') && !(name.includes(' ') && isOwn));
  if (mayBeGiven && givenNameFirst(both) !== both) return givenNameFirst(both);
  return ROLE.test(name) || (spells(email, head) && !isOwn && !looksLikeName(name)) ? both : null;
}

/** "Bo Lind - Salt & Pepper" is one person. In running text, a full name after the "and" is the next one. */
function endsWithRemark(text: string, isRow: boolean): boolean {
  const [name = '', remark, more] = text.replace(/ ?\([^()]*\)/g, '').split(/ [–—-] /);
  if (remark === undefined || more !== undefined || !looksLikeName(name)) return false;
  const last = remark.split(AND).slice(1).at(-1);
  return last !== undefined && (isRow || !looksLikeName(last) || ORGANISATION.test(last));
}

/** Splits at any of `separators` outside parentheses. */
export function splitOutside(text: string, separators: string): string[] {
  const pieces = [''];
  let depth = 0;
  for (const character of text) {
    if (character === '(') depth += 1;
    else if (character === ')') depth = Math.max(0, depth - 1);
    if (depth === 0 && separators.includes(character)) pieces.push('');
    else pieces[pieces.length - 1] += character;
  }
  return pieces.map(oneLine).filter((piece) => piece !== '');
}
