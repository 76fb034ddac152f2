import type { MeetingRecord } from '../../domain/meeting.ts';
import { BODY, isPersonal, looksLikeName, ORGANISATION, splitNames } from '../../grammar/names.ts';
import { firstLine } from '../tree/first-line.ts';
import { linesWithin } from '../tree/lines.ts';
import type { Warn } from './doubt-title.ts';
import type { Line } from './doubt-topics.ts';
import * as words from './doubt-words.ts';
import { fold } from './label-key.ts';
import { OPENS_AGENDA } from './outline/label-lines.ts';
import { zoneOf } from './vocabulary.ts';

/** How far down a document its list of those present is looked for. */
const HEAD_LINES = 20;

/** How many people a line names, if it says no more than who they are: "Ann, Bo and Cy", "Ann Lee – chair". */
function countNames(text: string): number {
  if (text.length > 1000) return 0;
  const { names, rest } = splitNames(text.replace(/ [–—-] [^,;]*/g, '').replace(/ (?:und|et|y) /g, ', '));
  const people = names.filter(
    (name) => isPersonal(name) && !zoneOf(name) && !words.USUAL_TOPIC.test(fold(name)),
  );
  return people.length * 2 >= names.length + rest.length ? people.length : 0;
}

/** "Round the table (2):" and "Away [1 of 7] - Ann" without the number of people. */
const withoutCount = (text: string): string =>
  text.replace(/^([^:,([]{2,40}?) ?[([]\d{1,3}(?:[ /][^()[\]]{1,12})?[)\]](?= ?:| [–—-] |$)/u, '$1');

/** Whether a line begins with a label such as "Couldn't make it". */
export const tellsAbsence = (text: string): boolean =>
  words.ABSENCE.test(fold(/^([^:,(]{2,40}?)(?: ?:| [–—-] |$)/u.exec(withoutCount(text))?.[1] ?? ''));

/** Whether a label is one such as "Round the table". */
export const tellsPresence = (label: string): boolean => words.GATHERING.test(fold(withoutCount(label)));

/** "The gang - " before several names; otherwise ''. "Ann Lee - Oakby, Kent" and "Roof - Ann and Bo" have no label. */
export function dashedLabel(text: string): string {
  const [head = '', counted = ''] = /^([^:.,]{2,50}?) [–—-] /u.exec(text) ?? [];
  const label = withoutCount(counted);
  if (
    !/^\D{2,40}$/.test(label) ||
    looksLikeName(label) ||
    words.DETAIL.test(`${fold(label).split(' ').at(-1)}: ${text}`)
  )
    return '';
  const least = tellsAbsence(label) ? 1 : label.includes(' ') ? 2 : 3;
  return countNames(text.slice(head.length)) >= least ? head : '';
}

type Names = Line & { readonly isAbsent: boolean };

/** The names beside or below each unknown label at the head of a document. Where it lists its attendees plainly, only the absent. */
export function namesUnderLabels({ people }: MeetingRecord, lines: readonly Line[]): readonly Names[] {
  const hasAttendees = people.filter(({ kind }) => kind === 'attendee').length > 1;
  // The answer about one list leaves the others open.
  const isSettled = hasAttendees && !lines.some(({ zone, part }) => zone === 'attendees' && part.corrected);
  const found: Names[] = [];
  let items = 0;
  for (const [i, line] of lines.slice(0, HEAD_LINES).entries()) {
    if (line.role === 'item') items++;
    // The first agenda item is searched only as a last resort.
    const isInItem = items > 0 && line.role !== 'item';
    if (items > 1 || (isInItem && (hasAttendees || found.some((one) => !one.isAbsent)))) break;
    const isAbsent = tellsAbsence(line.text);
    if ((isSettled && !isAbsent) || found.some((one) => one.text === line.text)) continue;
    const list = namesAt(line, lines.slice(i + 1, i + 200), items, isAbsent && items === 0 ? 1 : 2);
    found.push(...list.map((one) => ({ ...one, isAbsent })));
    // A heading over names is no agenda item.
    if (list.length > 0 && line.role === 'item') items--;
  }
  return found;
}

const isUnread = ({ zone, part }: Line): boolean => ['other', 'agenda'].includes(zone) && !part.corrected;

/** The lines that name at least `least` people under the label of `line`. `items` counts the agenda items so far. */
function namesAt(line: Line, next: readonly Line[], items: number, least: number): readonly Line[] {
  const isListing = 'under' in line && line.label && zoneOf(line.under) === 'agenda';
  if (!isUnread(line) || isListing || OPENS_AGENDA.test(line.text)) return [];
  if (line.zone === 'other' && dashedLabel(line.text)) return [line];
  const [, label, beside = ''] = /^([^:.,\d]{2,40})(?:: ?(.*))?$/su.exec(withoutCount(line.text)) ?? [];
  if (!label || zoneOf(label)) return [];
  if (countNames(beside) >= least) return [line];
  if (beside || (items > 0 && line.role !== 'item')) return [];
  // A table below an item's title holds its figures, and "April" or "May" heads a column.
  if (line.role === 'item' && next[0]?.part.kind === 'table' && next[0].part !== line.part) return [];
  const below = line.hasList ? entriesOf(line) : next;
  const end = below.findIndex(
    (one) =>
      !isUnread(one) ||
      one.role ||
      zoneOf(one.text) ||
      one.text.includes(':') ||
      tellsAbsence(one.text) ||
      !isListed(one.text),
  );
  const list = below.slice(0, end < 0 ? undefined : end);
  const count = list.reduce((sum, { text }) => sum + countNames(text), 0);
  return count >= least && count * 2 > list.length ? list : [];
}

const entriesOf = (parent: Line): Line[] =>
  linesWithin(parent.rest ?? [], parent.line).map((one) => ({
    ...parent,
    ...one,
    ...firstLine(one.nodes).first,
  }));

/** In a list of people, "James" is one too, though it ends like a plural. */
export const isListed = (text: string): boolean => countNames(text) > 0 || looksLikeName(text, true);

export function doubtAttendees({ people }: MeetingRecord, lines: readonly Line[], warn: Warn): void {
  const names = people.flatMap(({ kind, name }) => (kind === 'attendee' ? name : []));
  if (names.length < 2) warn(names[0] ? 'import.finding.oneAttendee' : 'import.finding.noAttendees');
  for (const { kind, name, apology } of people)
    if (kind === 'attendee' && apology !== null) warn('import.finding.presentAndAbsent', name);
  const isShort = names.map((name) => !name.includes(' '));
  const hasSurnames = isShort.filter(Boolean).length * 2 < names.length;
  const isJoined = (name: string): boolean =>
    /^(?:\p{Lu}\p{Ll}+ ){3}\p{Lu}/u.test(name) &&
    names.some((one) => /^\S+ \S+$/.test(one)) &&
    !lines.some(({ text, listed }) => listed && text === name);
  const isOffice = (name: string): boolean =>
    /\d\p{Lu}/u.test(name) || people.some((one) => one.name === name && looksLikeName(one.remark));
  // "Ann & Bo Ek" may share a surname, and "Chair: Ann Lee, Oakby Links" may be one person.
  const unsure = lines.flatMap(({ text }) =>
    [
      ...text.matchAll(
        /(?:^|, )(\p{L}+) (?:&|and) \p{Lu}\p{L}+ \p{Lu}|^[\w -]{0,20}(?:[Cc]hair\w*|President|Secretary|Treasurer): [^,]+, ([^,]+)$/gu,
      ),
    ].flat(),
  );
  const lineOf = (name: string) => lines.find(({ text }) => text.includes(name))?.line;
  // "Ann, Lee" may be one person. On two lines of a list, they are two.
  const isSplit = (name: string, i: number): boolean =>
    isShort[i + 1] === true &&
    isPersonal(name) &&
    lines.some(({ text }) => text.includes(`${name}, ${names[i + 1]}`));
  for (const [i, name] of names.slice(0, 200).entries())
    if (
      isJoined(name) ||
      (hasSurnames && unsure.includes(name)) ||
      (hasSurnames && isShort[i] && (isSplit(name, i) || isOffice(name)))
    )
      warn('import.finding.oddName', name, lineOf(name));
  for (const { name, remark } of people.filter(({ kind }) => kind !== 'named').slice(0, 200)) {
    if ([words.ODD_NAME, ORGANISATION, BODY].some((odd) => odd.test(name)))
      warn('import.finding.oddName', name, lineOf(name));
    // After a missing comma, the next person is part of a remark.
    if (words.NAME_IN_REMARK.test(remark)) warn('import.finding.unreadNames', remark, lineOf(name));
  }
}
