// The lists of people of a page: attendees, guests, apologies and note-takers of the meeting as a whole.

import { givenNameFirst } from '../../../grammar/mailbox.ts';
import { CODE, looksLikeName, splitNames } from '../../../grammar/names.ts';
import { listsSurnamesFirst } from '../../../grammar/people-line.ts';
import { message } from '../../../i18n/message.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { cleanNodes } from '../../tree/clean-nodes.ts';
import type { Corrected } from '../../tree/corrected.ts';
import { contains, textOf } from '../../tree/html-text.ts';
import type { HtmlNode } from '../../tree/html-tree.ts';
import { hasRole, idsOf, type LineRoles } from '../../tree/line-ids.ts';
import { linesWithin } from '../../tree/lines.ts';
import { type PageRow, type PageTable, rowWords } from '../../tree/page.ts';
import { bodyLines } from '../../tree/sections.ts';
import { fold, labelKey } from '../label-key.ts';
import { ROSTER } from '../outline/non-topics.ts';
import type { Placed } from '../placed-part.ts';
import { type Column, columnOf, type Zone, zoneOf } from '../vocabulary.ts';
import type { PeopleBook, PersonFields } from './people-book.ts';
import { listsPeople, type PersonEntry, personEntries, withLooseReasons } from './person-entries.ts';

const ABSENT =
  /(?:^|[(;,–-] ?)(?:(?:sen[td]s? )?(?:apologies|regrets)|absente?|excusee?d?|declined|not (?:present|attending)|did not attend|no[- ]show|entschuldigt|abwesend|ausente|excusad[oa])\b(?! (?:from|for|until|after|before|at|on)\b)/;
const EXCUSED =
  /(?<!\b(?:not?|non|nicht|without|sans|sin)[ -])\b(?:apolog|regret|e[xs]cus|entschuldig|justifica|disculpa|declined)/;
const OFFICE =
  /(?:^|[ -])(?:chair(?:man|woman|person)?|president|secretary|treasurer|officer|director|coordinator|rep)$/i;
const YES = /^(?:x|y|yes|p|ja|oui|si|[✓✔✅☑☒]|\[x\])$/u;
const NO = /^(?:no?|nein|non|false|0|a|[-–✗✘❌☐]|\[ \])$/u;

interface Reading {
  readonly zone: Zone;
  /** The label or heading that the names stand under. */
  readonly label: string;
  readonly people: PeopleBook;
  readonly report: ReportDraft;
  /** Those of the line that is being read. */
  readonly nodes: readonly HtmlNode[];
  readonly roles: LineRoles | undefined;
  /** Names that the user has typed. */
  readonly typed: readonly string[];
}

const ZONES: readonly Zone[] = ['attendees', 'guests', 'apologies', 'note-taker'];

/** Tells whether "Lee, Ann" is one person: the page writes names like that, or Ann Lee is listed. */
export function surnameFirstIn(parts: readonly Placed[], people: PeopleBook): (text: string) => boolean {
  const isUsual = parts
    .flatMap(({ zone, part }) => (part.kind === 'text' && ZONES.includes(zone) ? bodyLines([part]) : []))
    .some(({ nodes }) => listsSurnamesFirst(textOf(nodes)));
  return (text) => givenNameFirst(text) !== text && (isUsual || people.isKnown(givenNameFirst(text)));
}

export function readPeople(
  parts: readonly Placed[],
  people: PeopleBook,
  report: ReportDraft,
  typed: readonly string[] = [],
  roles?: LineRoles,
): void {
  const isTurned = surnameFirstIn(parts, people);
  for (const zone of ZONES) {
    const reading = { zone, people, report, typed, roles, nodes: [] };
    const own = parts
      .filter((placed) => placed.zone === zone)
      .map((placed) => ({
        part: placed.part,
        label: placed.part.corrected?.label || ('under' in placed ? placed.under : ''),
      }));
    const lines = own.flatMap(({ part, label }) =>
      part.kind === 'text' ? bodyLines([part]).map((line) => ({ ...line, label })) : [],
    );
    // Where others have one person and an organisation, "Ann Lee, Oakby College" has too.
    const pairs = lines.filter(({ nodes }) => textOf(nodes).split(',').length === 2);
    const isOneEach =
      pairs.filter((line) => personEntries(line).length === 1).length * 2 >= Math.max(pairs.length, 4);
    const entries = lines.flatMap((line) => {
      if (!line.listed && /^\S+: /.test(textOf(line.nodes)) && !listsPeople(line)) {
        report.find('leftover', line.line, textOf(line.nodes), message('import.finding.notNames'));
        return [];
      }
      // A single bullet holds the whole list.
      const isWhole = lines.length === 1 && /^[^, ]+ /.test(textOf(line.nodes));
      const listed =
        isTurned(textOf(line.nodes)) || (!isWhole && (line.listed || (isOneEach && pairs.includes(line))));
      const shaped = { ...line, listed };
      const found = (zone === 'apologies' && withLooseReasons(shaped)) || personEntries(shaped);
      if (found.length === 0) report.read(line.line, textOf(line.nodes), 'placeholder');
      return found.map((entry) => ({ ...entry, line: line.line, label: line.label, nodes: line.nodes }));
    });
    for (const [name, [, again]] of Map.groupBy(entries, (entry) => entry.name))
      if (again && name !== '')
        report.find('person', again.line, name, message('import.finding.repeatedName'));
    // A list in which nobody is ticked yet is one of invitees.
    const hasTicks = entries.some(({ ticked }) => ticked);
    for (const entry of withHolders(entries))
      add(entry, hasTicks && entry.ticked === false, {}, entry.line, {
        ...reading,
        label: entry.label,
        nodes: entry.nodes,
      });
    for (const { part, label } of own) if (part.kind === 'table') readTable(part, { ...reading, label });
  }
}

/** "Treasurer - Ann" and "TX - Ann Lee" are Ann. Where several entries begin like that, their siblings do too. */
function withHolders<T extends PersonEntry>(entries: readonly T[]): T[] {
  const codes = entries.filter(
    ({ name, remark }) => CODE.test(name) && looksLikeName(remark.split(', ', 1)[0] ?? ''),
  );
  const offices = entries.filter(({ name, remark }) => OFFICE.test(name) && remark !== '');
  if (codes.length > 1) offices.push(...codes);
  return entries.flatMap((entry) => {
    const [full = '', ...more] = entry.remark.split(', ');
    // "AL - Ann Lee, Oslo"
    if (
      codes.length > 1 &&
      looksLikeName(full) &&
      full.replace(/\P{Lu}/gu, '') === entry.name.replace(/\p{Ll}$/u, '')
    )
      return { ...entry, name: full, remark: [entry.name, ...more].join(', ') };
    const { names, notes, rest } = splitNames(entry.remark);
    const isHeld = (offices.length > 1 || offices[0] === entry) && names.length > 0 && rest.length === 0;
    if (!isHeld || names.some((name) => OFFICE.test(name))) return entry;
    return names.map((name) => ({ ...entry, name, remark: [entry.name, ...notes].join('; ') }));
  });
}

function add(entry: PersonEntry, isAway: boolean, more: PersonFields, line: number, reading: Reading): void {
  const { zone, people, report, typed } = reading;
  const { remark, email } = entry;
  // "Ann Lee Bo Ek" is two people once the user has typed both.
  const split = typed.find(
    (one) => entry.name.startsWith(`${one} `) && typed.includes(entry.name.slice(one.length + 1)),
  );
  if (split) {
    add({ ...entry, name: split, remark: '', email: '' }, isAway, {}, line, reading);
    add({ ...entry, name: entry.name.slice(split.length + 1) }, isAway, more, line, reading);
    return;
  }
  if (entry.name === '') {
    report.find('leftover', line, remark, message('import.finding.noName'));
    return;
  }
  const name =
    zone === 'note-taker'
      ? people.fullName(entry.name)
      : zone === 'apologies' && CODE.test(entry.name)
        ? people.meant(entry.name)
        : entry.name;
  if (people.isKnown(name)) report.read(line, entry.name, 'person');
  const label = labelKey(reading.label);
  const invited = /^invite(?:d|es)$/.test(label) || (ROSTER.test(label) && entry.ticked === null);
  const fields = { email, ...more, invited };
  // A note-taker's nickname is probably somebody who is listed already.
  const own = name.includes(' ') ? 'attendee' : 'named';
  const isExcused = EXCUSED.test(fold(`${reading.label}; ${remark}`));
  const isGuest = zone === 'guests' || /\bguest\b/i.test(remark);
  const isAbsent =
    wasAbsent(reading) ?? (zone === 'apologies' || isAway || entry.isStruck || ABSENT.test(fold(remark)));
  if (zone !== 'note-taker' || own === 'attendee')
    report.assign(isAbsent && zone !== 'note-taker' ? 'absent' : 'attendees', idsOf(reading.nodes));
  if (zone === 'note-taker') people.list(name, own, { ...fields, remark, role: 'note-taker' }, line);
  else if (isAbsent)
    people.list(name, 'absent', { ...fields, ...(isExcused ? { apology: remark } : { remark }) }, line);
  else people.list(name, isGuest ? 'guest' : 'attendee', { ...fields, remark }, line);
}

/** By the role of their line, which stays when a tick beside it or in another line is corrected. */
function wasAbsent({ roles, nodes }: Reading): boolean | undefined {
  const isMarked = (test: (mark: Corrected) => boolean): boolean =>
    nodes.some((node) => contains(node, ({ corrected }) => corrected !== undefined && test(corrected)));
  if (isMarked(({ inPlace, by }) => inPlace === true && by === 'id'))
    return isMarked(({ role }) => role === 'absent');
  if (!roles || isMarked(() => true)) return undefined;
  const isAbsent = hasRole(roles, nodes, ['absent']);
  return isAbsent === hasRole(roles, nodes, ['attendees']) ? undefined : isAbsent;
}

const FIELDS: readonly (Column | null | undefined)[] = ['organisation', 'role', 'email', 'surname'];

function readTable(table: PageTable, reading: Reading): void {
  const [top] = table.rows;
  const isHead = (text: string): boolean => /name/.test(columnOf(text) ?? '') || zoneOf(text) !== null;
  const hasHead = top?.cells.some(({ text }) => isHead(text)) ?? false;
  const heads = hasHead ? (top?.cells.map(({ text }) => text) ?? []) : [];
  for (const head of heads) reading.report.read(table.line, head, 'column heading');
  const rows = table.rows.slice(hasHead ? 1 : 0);
  const columns = heads.map(columnOf);
  const zones = heads.map(zoneOf);
  const hasCodes = rows.every(({ cells: [a, b] }) => a && b && CODE.test(a.text) && looksLikeName(b.text));
  const at = columns.includes('name') ? columns.indexOf('name') : Number(hasCodes);
  const mark = (row: PageRow, column: number): string =>
    fold(textOf(cleanNodes(row.cells[column]?.nodes ?? [], row.line).nodes));
  const present = zones.findIndex(
    (zone, i) => (zone === 'attendees' || /^present/i.test(heads[i] ?? '')) && i !== at,
  );
  const away = zones.indexOf('apologies');
  const isTicked = rows.some((row) => YES.test(mark(row, present)));
  // "Present | Absent" above two columns of names.
  const isSideBySide = away >= 0 && present < 0 && zones[at] === 'attendees';
  for (const row of rows) {
    const { cells, line } = row;
    const entriesIn = (column: number): PersonEntry[] =>
      linesWithin(cells[column]?.nodes ?? [], line).flatMap((one) => personEntries({ ...one, listed: true }));
    if (isSideBySide) {
      cells.forEach((_, i) => {
        for (const entry of entriesIn(i))
          add(entry, zones[i] === 'apologies', {}, line, {
            ...reading,
            label: heads[i] ?? '',
            nodes: cells[i]?.nodes ?? [],
          });
      });
      continue;
    }
    const ticked = zones.findIndex(
      (zone, i) => zone === 'apologies' && !/^(?:no?|[-☐]|)$/u.test(mark(row, i)),
    );
    const label = heads[ticked] ?? (reading.zone === 'apologies' ? reading.label : '');
    const isAway = NO.test(mark(row, present)) || (isTicked && mark(row, present) === '') || ticked >= 0;
    const ticks = [...new Set([present, away, ticked])].filter(
      (i) => YES.test(mark(row, i)) || NO.test(mark(row, i)),
    );
    for (const i of ticks) reading.report.read(line, cells[i]?.text ?? '', 'state');
    const others = cells
      .filter((_, i) => i !== at && !ticks.includes(i) && !FIELDS.includes(columns[i]))
      .map(({ text }) => text);
    const own = (column: Column): string =>
      cells
        .filter((_, i) => columns[i] === column)
        .map(({ text }) => text)
        .join(' ');
    const last = columns.indexOf('surname');
    const first = cells[at]?.text || last < 0 ? at : last;
    const entries = entriesIn(first);
    if (entries.every(({ name }) => name === '')) {
      const text = rowWords(row);
      if (text !== '') reading.report.find('leftover', line, text, message('import.finding.noName'));
      continue;
    }
    const [surname = '', note] = (first === last ? '' : own('surname')).split(/ \(([^()]+)\)$/);
    for (const entry of entries) {
      const remark = [entry.remark, note, ...others].filter(Boolean).join('; ');
      const name = `${entry.name} ${surname}`.trim();
      const more = { organisation: own('organisation'), role: own('role') };
      add({ ...entry, name, remark, email: own('email') || entry.email }, isAway, more, line, {
        ...reading,
        label,
        nodes: cells.flatMap((cell, i) => (i === at || columns[i] === 'surname' ? cell.nodes : [])),
      });
    }
  }
}
