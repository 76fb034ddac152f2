// A pasted column of names, or a table of them, becomes people: "Ruya Aydin <r@x.org>", "Ben Osei, Archive",
// "- Mia Holt - Acme (MHO)", cells between tabs. Reads only; the caller shows what was understood before adding it.

import type { Person } from '../domain/meeting.ts';
import { foldName } from '../domain/people/person-search.ts';
import { splitAbsent } from './absent-people.ts';
import { type Named, personNamed } from './known-name.ts';
import {
  countAddresses,
  givenNameFirst,
  MAIL_LABEL,
  nameFromAddress,
  spells,
  takeAddress,
  withoutGroupNames,
} from './mailbox.ts';
import { HONORIFIC, isPersonal, nameKey, ORGANISATION, shortNameAmong } from './names.ts';
import { listsSurnamesFirst, splitPeople } from './people-line.ts';
import { anyOf, only } from './words.ts';

export type PastedPerson = Pick<Person, 'name' | 'shortName' | 'email' | 'organisation' | 'role'> &
  Partial<Attending & Pick<Person, 'remark'>>;
type Attending = Pick<Person, 'kind' | 'apology'>;

/** In "Unknown User (jdoe)" they belong to the name, as they do in an imported page. */
const BRACKETS = /(?<!^(?:unknown|former|deleted|deactivated) user )\(([^)]*)\)/gi;
const HANDLE = /(?<=\S[ (]+)@([\w-]+)/;
const HEADER = /^(?:full |first )?names?$|^attendees?$|^participants?$|^people$/i;

const LABELS: readonly (readonly [string, Attending])[] = [
  [
    'present|attendees|participants|anwesend|teilnehmer|présente?s|presentes|asistentes',
    { kind: 'attendee', apology: null },
  ],
  [
    '(?:absent with )?apologies(?: for absence| received)?|regrets|excused|entschuldigt|excusée?s|excusad[oa]s',
    { kind: 'absent', apology: '' },
  ],
  [
    'absent|not present|abwesend|(?:nicht |un)entschuldigt|absente?s|ausentes',
    { kind: 'absent', apology: null },
  ],
  ['guests?|gäste|invitée?s|invitad[oa]s', { kind: 'guest', apology: null }],
];
const NOBODY = only(`${anyOf('nothing')}(?: received)?\\.?`);
/** What Teams shows beside a name or below it. */
const TEAMS_TAG = /^(?:external|unverified|organi[sz]er|presenter|meeting guest)$/i;
/** The whole attendance report of Teams, with its table of participants. */
const TEAMS_REPORT = /^\W*1\. Summary\s*\n.*?\n2\. Participants\s*\n(.*?)(?:\n3\. .*)?$/s;
/** A cell of an attendance table that says when, how long or in which capacity somebody was in the call. */
const OF_CALL =
  /^\d.{0,30}:\d\d(?:\s?[AP]M)?$|^\d+[/.-]\d+[/.-]\d+$|^(?:\d+ ?(?:[hms]|mins?) ?){1,3}$|^(?:Attendee|Joined(?: before)?|Left)$/u;
const JOB =
  / (?:Manager|Officer|Director|Lead|Engineer|Analyst|Assistant|Coordinator|Scientist|Advis[eo]r|Chair)$/;
const LABEL = new RegExp(
  `^ *(?:(?:\\w+ )?(?:members|staff|trustees|directors|councillors|others|also) )?(${LABELS.map(([words]) => words).join('|')})(?: ?:| (?:received )?from\\b:?)`,
  'imu',
);
const HEADING = /^ *\p{L}[\p{L} ]{1,30}: *$/u;
const OFFICER = new RegExp(`^ *(${anyOf('office')}): *(\\S.*)`, 'iu');

/** How many of the `lines` behind a label it holds for: its own line, which a comma continues, or else the list below it. */
function labelledLines(lines: readonly string[]): number {
  const first = lines.findIndex((line) => line.trim() !== '');
  const endsBefore = (line: string, at: number): boolean =>
    first === 0
      ? !/[,;] *$/.test(lines[at - 1] ?? '')
      : HEADING.test(line) || OFFICER.test(line) || (first === 1 && line.trim() === '');
  const end = lines.findIndex((line, at) => at > first && endsBefore(line, at));
  return end < 0 ? lines.length : end;
}

const attendingBy = (label: string): Attending | undefined =>
  LABELS.find(([words]) => only(words).test(label))?.[1];

const shareAddress = (a: Pick<Person, 'email'>, b: Pick<Person, 'email'>): boolean =>
  a.email !== '' && a.email.toLowerCase() === b.email.toLowerCase();

/** The one of the `listed` people whom a name in a list means. A middle name means nobody: "Ann" is not "Mary Ann Lee". */
export function listedAs<T extends Named>(written: string, listed: readonly T[]): T | undefined {
  const isInside = ({ name, shortName }: Named): boolean =>
    shortName !== written &&
    foldName(name.replace(HONORIFIC, ''))
      .split(/[\s-]+/)
      .slice(1, -1)
      .includes(foldName(written));
  const others = listed.filter((one) => !isInside(one));
  const found = personNamed(written, others);
  return others.find((one) => one === found);
}

/** In a list of several, and behind "Apologies:", "Tom" means the only Tom who is `listed`. A bare address means its owner. */
export function matchPastedPeople(text: string, listed: readonly Person[]): readonly PastedPerson[] {
  const pasted = parsePastedPeople(text, listed);
  return pasted.map((person) => {
    const owner =
      person.name === nameFromAddress(person.email) && listed.find((one) => shareAddress(one, person));
    const mayBeShort = (pasted.length > 1 || person.kind === 'absent') && !person.name.includes(' ');
    const name = owner ? owner.name : mayBeShort && listedAs(person.name, listed)?.name;
    return name && !pasted.some((other) => other.name === name) ? { ...person, name } : person;
  });
}

/** Which of the `listed` people one of the `pasted` is. Namesakes pair up by their addresses, and then in order. */
export function findListed(
  person: PastedPerson,
  pasted: readonly PastedPerson[],
  listed: readonly Person[],
): Person | undefined {
  const key = foldName(person.name);
  const isNamesake = ({ name }: Pick<Person, 'name'>): boolean => foldName(name) === key;
  const [old, given] = [listed.filter(isNamesake), pasted.filter(isNamesake)];
  const at = given.filter((one) => !old.some((other) => shareAddress(one, other))).indexOf(person);
  return (
    old.find((one) => shareAddress(one, person)) ??
    old.filter((one) => !given.some((other) => shareAddress(one, other)))[at] ??
    listed.find((one) => shareAddress(one, person) && isRespelt(one.name, person.name))
  );
}

/** An address may be a family's or an office's, so the name must agree too: in its letters, or in its first word. */
function isRespelt(...names: readonly [string, string]): boolean {
  const [one = [], other = []] = names.map((name) => foldName(name).split(/\P{L}+/u));
  return one.join('') === other.join('') || one[0] === other[0];
}

/** What a pasted entry adds to a listed person: another address, and the details that they lack. */
export function newDetails(person: PastedPerson, listed: Person): Partial<PastedPerson> {
  const lacking = (['shortName', 'organisation', 'role'] as const).filter(
    (field) => person[field] && !listed[field],
  );
  const isKnown = listed.email
    .toLowerCase()
    .split(/[\s,;<>]+/)
    .includes(person.email.toLowerCase());
  return {
    ...Object.fromEntries(lacking.map((field) => [field, person[field]])),
    ...(person.email !== '' && !isKnown && { email: person.email }),
  };
}

export function parsePastedPeople(text: string, listed: readonly Named[] = []): readonly PastedPerson[] {
  const plain = text
    .replace(/\r\n?/g, '\n')
    .replace(TEAMS_REPORT, '$1')
    .replace(/\[([^[\]\n]+)\]\((?:mailto:([^\s[)]+)|(?:http|[#/])[^\s[)]*)\)/g, (_, name, mail) =>
      mail && mail !== name ? `${name} <${mail}>` : name,
    )
    .replace(/\\([()])/g, '$1')
    .replace(/^#+ (.*?):?$/gm, '$1:')
    .replaceAll('**', '');
  const parts = ['', ...plain.split(LABEL)];
  const isSurnameFirst = parts.some((part) => part.split('\n').some(listsSurnamesFirst));
  const context = { listed, isSurnameFirst };
  const people = parts.flatMap((label, i) => {
    if (i % 2 === 1) return [];
    const [attending, names = ''] = [attendingBy(label), parts[i + 1]];
    const lines = names.split('\n');
    const own = attending ? lines.slice(0, labelledLines(lines)).join('\n') : '';
    return [
      ...readList(own, context, attending).flatMap((person) =>
        NOBODY.test(person.name) ? [] : attendingAs(person, attending),
      ),
      ...readList(names.slice(own.length), context).map(withOwnLabel),
    ];
  });
  // Namesakes are told apart by their addresses.
  return [...Map.groupBy(people, ({ name }) => nameKey(name)).values()].flatMap((same) => {
    const byAddress = Map.groupBy(same, ({ email }) => email.toLowerCase() || undefined);
    const reachable = [...byAddress].flatMap(([email, [first]]) => (email && first ? first : []));
    return same
      .slice(0, 1)
      .map((first) => ({ ...first, email: reachable[0]?.email ?? '' }))
      .concat(reachable.slice(1));
  });
}

/** What stands beside somebody who is away is the reason. As an organisation it would be printed in every later meeting. */
function attendingAs(person: PastedPerson, attending: Attending | undefined): PastedPerson {
  if (attending?.kind !== 'absent') return { ...person, ...attending };
  const reason = [person.organisation, person.role].filter(Boolean).join(', ');
  const said = attending.apology === null ? reason && { remark: reason } : { apology: reason };
  return { ...person, ...attending, organisation: '', role: '', ...said };
}

/** Reads "Tom Fox (apologies)". */
function withOwnLabel(person: PastedPerson): PastedPerson {
  const [label = '', organisation = ''] = person.organisation.split(/(?: ?[,:;]| [-–—]) (.*)/);
  const attending = attendingBy(label);
  return attending?.kind === 'absent' ? attendingAs({ ...person, organisation }, attending) : person;
}

interface Context {
  readonly listed: readonly Named[];
  readonly isSurnameFirst: boolean;
}

function readList(text: string, context: Context, attending?: Attending): readonly PastedPerson[] {
  const lines = text
    .split(/\r?\n/)
    .map((line) =>
      line
        .replace(/^\s*(?:[-*+•◦▪●·–\uf0b7]|\d+[.)])(?:\s+|$)/, '')
        .replace(/^\[[ xX]?\]\s*/, '')
        .replace(MAIL_LABEL, ''),
    )
    .filter(
      (line, at, all) =>
        line.trim() !== '' &&
        !TEAMS_TAG.test(line.trim()) &&
        !(HEADING.test(line) && all.slice(at + 1).some((next) => /[^:\s]\s*$/.test(next))),
    )
    .map((line) => withoutGroupNames(line.replace(OFFICER, '$2 ($1)')));
  const isList = lines.length === 1 || (attending !== undefined && /^ *\S/.test(text));
  const pairs = lines.filter((line) => givenNameFirst(line.trim()) !== line.trim());
  // In a column of other forms, one "Yael, Archive" is a name and an organisation.
  const odd = !isList && !context.isSurnameFirst && pairs.length === 1 ? pairs[0] : undefined;
  const rows = lines.flatMap((line) => {
    if (line === odd && attending?.kind !== 'absent' && !/[(@]/.test(line)) return line;
    if (/[\t|]/.test(line)) return line;
    const entries = splitLine(line.trim(), context, !isList, attending !== undefined);
    if (attending?.kind !== 'absent') return entries;
    // Only `splitAbsent` tells a reason from a name.
    const isRewritten =
      countAddresses(line) > 0 || entries.some((entry) => !line.includes(entry.split(',', 1)[0] ?? ''));
    return splitAbsent(
      isRewritten && (isList || line.includes('@') || context.isSurnameFirst) ? entries.join(', ') : line,
      isList,
    );
  });
  return rows.flatMap((line, i) => {
    const cells = line.split(/\t|\s*\|\s*/).map((cell) => cell.trim());
    const isHeader = i === 0 && HEADER.test(cells[0] ?? '');
    return isHeader ? [] : readPerson(cells);
  });
}

function splitLine(
  line: string,
  { listed, isSurnameFirst }: Context,
  isRow: boolean,
  isLabelled: boolean,
): readonly string[] {
  const turned = givenNameFirst(line);
  const isKnown = (entry: string): boolean =>
    personNamed(readPerson([entry])[0]?.name ?? '', listed) !== undefined;
  if (turned !== line && countAddresses(line) < 2 && (isSurnameFirst || isKnown(turned))) return [turned];
  // Behind a full name, as in "Sam Lee, Sales", it takes more than a word to name somebody else.
  const mayDescribe =
    /^[^,;]+ [^,;]+(?:,| y | ?\/)[^;]*$/.test(line) && (isRow || (!isLabelled && line.split(',').length < 3));
  const namesSomebody = (entry: string): boolean => {
    const [{ name = '', email = '' } = {}] = readPerson([entry]);
    const isFull =
      line === line.toLowerCase() ? name.split(' ').length === 2 : name.includes(' ') && isPersonal(name);
    if (!mayDescribe) return name !== '';
    return (
      line.startsWith(entry) ||
      (isFull && !ORGANISATION.test(name) && !JOB.test(name)) ||
      spells(email, name) ||
      isKnown(entry)
    );
  };
  return splitPeople(line, { isRow, namesSomebody });
}

function readPerson(cells: readonly string[]): PastedPerson[] {
  const read = cells.map(takeAddress);
  const email = read.find((cell) => cell.email !== '')?.email ?? '';
  const [written = '', ...others] = read.map(({ words }) => words).filter((cell) => cell !== '');
  const first = cells.length > 1 ? givenNameFirst(written) : written;
  const brackets = [...first.matchAll(BRACKETS)].map(([, inner = '']) => inner);
  const outside = first.replace(BRACKETS, ' ').replace(HANDLE, '');
  const [name = '', after = ''] = outside.split(/(?:,| [-–—] )(.*)/);
  const clean =
    name
      .replace(/\s+/g, ' ')
      .replace(/ \.$|[\s:;–-]+$/, '')
      .trim() || nameFromAddress(email);
  if (clean === '') return [];
  const details = [after, ...brackets, ...others.filter((cell) => !OF_CALL.test(cell))]
    .map((part) => part.replace(/^[ ,]+|[ ,;]+$/g, ''))
    .filter((part) => part !== '' && !TEAMS_TAG.test(part));
  const shortName = HANDLE.exec(first)?.[1] ?? shortNameAmong(details, clean);
  const [organisation = '', ...roles] = details.filter((part) => part.replace(/^@/, '') !== shortName);
  // A table's further columns, such as phone numbers, are not read.
  return [
    {
      name: clean,
      email,
      organisation,
      role: roles.slice(0, others.length > 0 ? 1 : undefined).join(', '),
      ...(shortName && { shortName }),
    },
  ];
}
