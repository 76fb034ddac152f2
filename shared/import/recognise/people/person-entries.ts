// One line of an attendance list, taken apart into people.

import { isUsualReason, splitAbsent } from '../../../grammar/absent-people.ts';
import { nameFromAddress, takeAddress } from '../../../grammar/mailbox.ts';
import { CHECK, markerOf } from '../../../grammar/markers.ts';
import { CODE, isCompoundName, looksLikeName, ORGANISATION, ROLE } from '../../../grammar/names.ts';
import { splitOutside, splitPeople } from '../../../grammar/people-line.ts';
import { cleanNodes, DONE_MARK } from '../../tree/clean-nodes.ts';
import { firstLine } from '../../tree/first-line.ts';
import { contains, isElement, isList, linesOf, oneLine, textOf } from '../../tree/html-text.ts';
import type { HtmlNode } from '../../tree/html-tree.ts';
import { linesWithin, type NodeLine } from '../../tree/lines.ts';
import { zoneOf } from '../vocabulary.ts';
import { namesOf } from './linked-names.ts';

export interface PersonEntry {
  /** '' where the words are no name; they are the remark then. */
  readonly name: string;
  readonly remark: string;
  readonly email: string;
  /** The state of its check box; `null` without one. */
  readonly ticked: boolean | null;
  readonly isStruck: boolean;
}

const LONGEST_LINE = 20_000;
/** The slash of "Cy Young/cy@example.org", which could also be part of an address. */
const BEFORE_ADDRESS = /\/(?<= \p{Lu}[\p{L}'’-]{1,40}\/)(?=[^\s/@]{1,64}@)/u;
const HANDLE = /^[\p{L}\p{N}_][\p{L}\p{N}_.'-]{1,38}$/u;
const NOBODY =
  /^\(?(?:none|nobody|n\/a|keine|aucun|ninguno|[-–—.…/| ]*)\)?\.?$|^(?:(?:add |your )+)?name\b(?: ?[/|(,-].*| here)?$/i;
const GROUP =
  /\b(?:members?|mitglieder|others?|team|staff|board|remote(?:ly)?|online|in[- ]person|on[- ]?site|room|phone|directors|cllrs|councill?ors|trustees|officers|voting|also)\b/i;
/** One person's, by its ending: "Convener", "Kassenwart", "Présidente". */
const OFFICE =
  /(?:chair|man|person|clerk|[eo]r(?:in)?|ère|idente?|idente?a|ary|aire|ari[oa]|wart(?:in)?|sitz(?:ende)?|dore) ?$/i;
/** Also the facts that follow a list: "Meeting closed: 9pm". */
const NO_NAME =
  /^(?:https?|all|everyone|others|tb[acd]|etc|start|end|total)$| members$|\b(?:meeting|minutes|quorum|adjourned|opened|closed|time|sitzung|séance|reunión)\b/i;
const COMES_OR_GOES = / (?:at|from|until|via|by|left|arrived|joined|ab|bis)(?: .*)?$/;
const CHECKED = new RegExp(`^${CHECK}`, 'u');
const AFTER_NAME =
  /\s-|-+\s|-(?=Chair|Clerk|Moderator|President|Secretary|Treasurer|Member)|\s@|[(,;:–—<[|/]/;

/** In what capacity or by what means people took part, or why they did not. */
const CIRCUMSTANCE =
  /\b(?:guests?|visitors?|observers?|proxy|late|zoom|teams|video|visio|sick|ill|leave|holiday|vacation|krank|urlaub|malades?|congés?|vacaciones)(?!\p{L})/iu;

/** "Staff" and "On Zoom" say something about each person under them. "Round the table" does not. */
export const describesPeople = (label: string): boolean =>
  [GROUP, ROLE, ORGANISATION, CODE, CIRCUMSTANCE].some((words) => words.test(label));

/** Whether the user said that these are names. */
const isMarkedIn = (nodes: NodeLine['nodes']): boolean =>
  nodes.some((node) => contains(node, ({ corrected }) => corrected !== undefined));

/** True for a line of names, and for one that says there are none. */
export function listsPeople(line: NodeLine): boolean {
  const text = firstLine(line.nodes).first.text;
  // "Ann: we should wait" is something that Ann said.
  if (
    !(isMarkedIn(line.nodes) && namesSeveral(text.replace(/^[^:]*: /, ''))) &&
    /^[^:(]{1,40}: (?:[^ ,;]+ ){3}/.test(text) &&
    !GROUP.test(text.split(':', 1)[0] ?? '') &&
    (!line.listed || /^\S+:/.test(text))
  )
    return false;
  const entries = personEntries(line);
  return (
    entries.filter(({ name }) => name !== '').length * 2 >=
    entries.length + (entries.length === 2 && !entries[0]?.name ? 1 : 0)
  );
}

export function personEntries({ nodes: written, line, listed }: NodeLine): PersonEntry[] {
  const { nodes } = cleanNodes(written, line);
  const { first, rest } = firstLine(nodes);
  const isMarked = isMarkedIn(written);
  if (
    rest.some(isList) &&
    (GROUP.test(first.text) || first.text.endsWith(':') || !looksLikeName(entryOf(first.text).name))
  ) {
    const inner = linesWithin(rest, line).flatMap(personEntries);
    if (inner.length > 0 && inner.every(({ name }) => name !== ''))
      return inGroup(inner, first.text.replace(/:$/, ''));
  }
  const whole = linesOf(nodes).join(' – ').replaceAll(', – ', ', ');
  // A name that is a link or in bold ends where that does.
  const marked = textOf(first.nodes.slice(0, 1).filter((node) => isElement(node, 'a', 'b', 'strong')));
  const tail = whole.slice(marked.length);
  const text =
    looksLikeName(marked.replace(/^@/, '')) && /^ (?!and )[\p{L}\p{N}]/u.test(tail)
      ? `${marked} -${tail}`
      : whole;
  if (text.length > LONGEST_LINE) return [unnamed(text)];
  if (NOBODY.test(text.replace(/^\[ \]/, ''))) return [];
  const struck = nodes.flatMap(struckTexts).join('\n');
  const [, group = '', members = ''] =
    /^(Cllrs\.?|Councill?ors|Trustees|Directors) (.+)$/.exec(text) ??
    /^([^:,(@]{2,40}): \[([^\]]+,[^\]]*)\]?$/.exec(text) ??
    /^([^:,(@]{2,40}): (?:- )?(.+)$/.exec(text) ??
    [];
  const inside = splitOutside(members, ',');
  const takesSingle = (name: string): boolean => (isMarked || inside.length > 2) && !ROLE.test(name);
  const isGroup =
    GROUP.test(group) ||
    ROLE.test(group) ||
    (isMarked && !looksLikeName(group) && namesSeveral(members)) ||
    (isMarked && /^\p{Ll}/u.test(group) && looksLikeName(entryOf(inside[0] ?? '').name)) ||
    (group !== '' &&
      (!looksLikeName(group) || (isMarked && members.includes(','))) &&
      inside.every(
        (name) => looksLikeName(name, takesSingle(name)) || (inside.length > 2 && CODE.test(name)),
      ));
  const linked = namesOf(nodes);
  const areLinks =
    nodes.filter((node) => isElement(node, 'a')).length > 1 && linked.rest.length + linked.notes.length === 0;
  // A box is one person's, whatever follows the name.
  const own = listed && /^\[[ x]\] [^,]+ [^,]+,/i.test(text) ? [text] : piecesOf(text, listed);
  const pieces = isGroup ? piecesOf(members, false) : areLinks ? linked.names : own;
  const addresses = new Map(nodes.flatMap(addressesOf));
  const entries = pieces
    .map((piece) => entryOf(piece, isMarked))
    .map((entry) => ({
      ...entry,
      email: entry.email || (addresses.get(entry.name) ?? ''),
      isStruck:
        entry.name !== '' && entry.name.split(' ').every((word) => struck.split(/[\s,;@_]+/).includes(word)),
    }));
  // In "Chair: Ann Lee, Bo Ek" there is one chair.
  const isOffice = OFFICE.test(group) && !GROUP.test(group) && zoneOf(group) !== 'attendees';
  if (isGroup && isOffice) return [...inGroup(entries.slice(0, 1), group), ...entries.slice(1)];
  return isGroup ? inGroup(entries, group) : entries;
}

/** The people of a line of apologies, where reasons stand between the names: "Ann Lee, off sick, Bo Ek is abroad". Else `null`. */
export function withLooseReasons(line: NodeLine): PersonEntry[] | null {
  const isLoose = ({ name }: PersonEntry): boolean => name === '' || isUsualReason(name);
  const [text = '', more] = linesOf(cleanNodes(line.nodes, line.line).nodes);
  if (more !== undefined || text.length > LONGEST_LINE || !personEntries(line).some(isLoose)) return null;
  const entries = splitAbsent(text, !line.listed).map((piece) => entryOf(piece));
  // "Ann Lee welcomed everybody." may follow the list, and says no absence.
  const isSentence = entries.length === 1 && /^[^,(]*\.$/.test(text);
  return !isSentence && looksLikeName(entries[0]?.name ?? '') && !entries.some(isLoose) ? entries : null;
}

function namesSeveral(text: string): boolean {
  const names = piecesOf(text, false).map((piece) => entryOf(piece).name);
  return names.length > 1 && names.every((name) => looksLikeName(name, true) && !ROLE.test(name));
}

function inGroup(entries: readonly PersonEntry[], group: string): PersonEntry[] {
  if (entries.length === 0) return [unnamed(group)];
  return entries.map((entry) => ({ ...entry, remark: [group, entry.remark].filter(Boolean).join('; ') }));
}

/** The links to an email address, with their words. */
function addressesOf(node: HtmlNode): [words: string, email: string][] {
  if (node.type === 'text') return [];
  const email = /^mailto:([^?\s]+@[^?\s]+)/i.exec(node.attrs.href ?? '')?.[1];
  return email ? [[textOf([node]), email]] : node.children.flatMap(addressesOf);
}

function struckTexts(node: HtmlNode): string[] {
  if (node.type === 'text') return [];
  return isElement(node, 's', 'del', 'strike') ? [textOf([node])] : node.children.flatMap(struckTexts);
}

function piecesOf(text: string, isRow: boolean): string[] {
  return splitPeople(text, { isRow, namesSomebody: (piece) => entryOf(piece).name !== '' });
}

function entryOf(written: string, isMarked = false): PersonEntry {
  const boxed = written.replace(CHECKED, DONE_MARK);
  const marker = markerOf(boxed);
  const tick = marker?.kind === 'action' && marker.length <= 4 ? marker : null;
  const { words, email } = takeAddress(boxed.slice(tick?.length ?? 0).replace(BEFORE_ADDRESS, ' '));
  const text = words
    .replace(/^[@*•-] ?/, '')
    .replace(/^\[name=([^\]]+)\]/, '$1')
    .replace(/(?<=\p{L}{2}|\))\.$|(?<=^[^[]*)\]$/u, '');
  const head =
    /^\w+ user \([^()]+\)/i.exec(text)?.[0] ??
    (isMarked ? text.replace(COMES_OR_GOES, '') : text).split(AFTER_NAME, 1)[0] ??
    '';
  const spaced = oneLine(head.replaceAll('_', ' '));
  const name = looksLikeName(spaced) ? spaced : head.trim();
  const remark = text
    .slice(head.length)
    .replace(/^[\s:,;<>|/–—-]+/, '')
    .replace(/^\(([^()]*)\)$|^\[([^[\]]*)\]$/, '$1$2');
  // Capitals, scripts without case, and any few words before a handle.
  const isPlain =
    name.split(' ').length <= (isMarked ? 5 : 3) &&
    /^\p{L}[\p{L}\p{M} .'’-]*$/u.test(name) &&
    (!/\p{Ll}/u.test(name) || remark.includes('@') || email !== '');
  const isName =
    (looksLikeName(name, true) ||
      isCompoundName(name, 2) ||
      (HANDLE.test(name) && /\p{L}/u.test(name)) ||
      isPlain) &&
    !NO_NAME.test(name) &&
    // "@ann chaired, and @bo wrote." is a sentence.
    !(/^@\S+ \p{Ll}/u.test(words) && /^\S+ \p{Ll}+(?:ed|ook)\b/u.test(name)) &&
    !/^\S+:(?: [Nn]one)?$|^\S+, (?:the|an?|we|it|there|no) (?:.{0,80} )?(?:is|are|was|were) /.test(text) &&
    zoneOf(name) === null &&
    !marker?.label.includes(':');
  if (!isName && (text !== '' || email === '')) return unnamed(written);
  return { name: name || nameFromAddress(email), remark, email, ticked: tick?.done ?? null, isStruck: false };
}

function unnamed(text: string): PersonEntry {
  return { name: '', remark: text, email: '', ticked: null, isStruck: false };
}
