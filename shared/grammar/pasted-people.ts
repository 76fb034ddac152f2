// A pasted column of names, or a table of them, becomes people: "Ruya Aydin <r@x.org>", "Ben Osei, Archive",
// "- Mia Holt - Acme (MHO)", cells between tabs. Reads only; the caller shows what was understood before adding it.

import type { Person } from '../domain/meeting.ts';
import { splitAbsent } from './absent-people.ts';
import { type Named, personNamed } from './known-name.ts';
import { shortNameAmong } from './names.ts';
import { anyOf, only } from './words.ts';

export type PastedPerson = Pick<Person, 'name' | 'shortName' | 'email' | 'organisation' | 'role'> &
  Partial<Attending & Pick<Person, 'remark'>>;
type Attending = Pick<Person, 'kind' | 'apology'>;

const EMAIL = /<?([^\s<>,;()]+@[^\s<>,;()]+\.[^\s<>,;()]+)>?/;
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
const BETWEEN_NAMES = new RegExp(`(?:,| ${anyOf('and')} | & )(?![^(]*\\))`);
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

/** In a list of several, and behind "Apologies:", "Tom" means the only Tom who is `listed`. */
export function matchPastedPeople(text: string, listed: readonly Named[]): readonly PastedPerson[] {
  // "Sam Lee, Ola Berg" names an organisation, unless somebody is called so.
  const parts = text.trim().split(BETWEEN_NAMES);
  const isList =
    !/[\n:;]/.test(text.trim()) && parts.slice(1).some((part) => personNamed(part.trim(), listed));
  const pasted = parsePastedPeople(isList ? parts.join('\n') : text);
  return pasted.map((person) => {
    const mayBeShort = (pasted.length > 1 || person.kind === 'absent') && !person.name.includes(' ');
    const name = mayBeShort && personNamed(person.name, listed)?.name;
    return name && !pasted.some((other) => other.name === name) ? { ...person, name } : person;
  });
}

export function parsePastedPeople(text: string): readonly PastedPerson[] {
  const plain = text
    .replace(/\r\n?/g, '\n')
    .replace(/\[([^[\]\n]+)\]\((?:mailto:([^\s[)]+)|(?:http|[#/])[^\s[)]*)\)/g, (_, name, mail) =>
      mail && mail !== name ? `${name} <${mail}>` : name,
    )
    .replace(/\\([()])/g, '$1')
    .replace(/^#+ (.*?):?$/gm, '$1:')
    .replaceAll('**', '');
  const parts = ['', ...plain.split(LABEL)];
  const people = parts.flatMap((label, i) => {
    if (i % 2 === 1) return [];
    const [attending, names = ''] = [attendingBy(label), parts[i + 1]];
    const lines = names.split('\n');
    const own = attending ? lines.slice(0, labelledLines(lines)).join('\n') : '';
    return [
      ...readList(own, attending).flatMap((person) =>
        NOBODY.test(person.name) ? [] : attendingAs(person, attending),
      ),
      ...readList(names.slice(own.length)).map(withOwnLabel),
    ];
  });
  const seen = new Set<string>();
  return people.filter(({ name }) => !seen.has(name.toLowerCase()) && seen.add(name.toLowerCase()));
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

function readList(text: string, attending?: Attending): readonly PastedPerson[] {
  const lines = text
    .split(/\r?\n/)
    .map((line) =>
      line.replace(/^\s*(?:[-*+•◦▪●·–\uf0b7]|\d+[.)])(?:\s+|$)/, '').replace(/^\[[ xX]?\]\s*/, ''),
    )
    .filter(
      (line, at, all) =>
        line.trim() !== '' &&
        !(HEADING.test(line) && all.slice(at + 1).some((next) => /[^:\s]\s*$/.test(next))),
    )
    .map((line) => line.replace(OFFICER, '$2 ($1)'));
  const isList = lines.length === 1 || (attending !== undefined && /^ *\S/.test(text));
  const rows = lines.flatMap((line) => {
    if (attending?.kind === 'absent') return splitAbsent(line, isList);
    return isList ? splitList(line, attending !== undefined) : line;
  });
  return rows.flatMap((line, i) => {
    const cells = line.split(/\t|\s*\|\s*/).map((cell) => cell.trim());
    const isHeader = i === 0 && HEADER.test(cells[0] ?? '');
    return isHeader ? [] : readPerson(cells);
  });
}

/** A single line with semicolons, or with more than one comma, is a list of people. Behind a label, one comma or "and" is enough. */
function splitList(line: string, isLabelled: boolean): readonly string[] {
  if (line.includes('\t')) return [line];
  if (line.includes(';')) return line.split(';').filter((part) => part.trim() !== '');
  const parts = line.split(isLabelled ? BETWEEN_NAMES : ',');
  return parts.length > (isLabelled ? 1 : 2) ? parts.filter((part) => part.trim() !== '') : [line];
}

function readPerson(cells: readonly string[]): PastedPerson[] {
  let email = '';
  const plain = cells.map((cell) =>
    cell.replace(EMAIL, (_all, address: string) => {
      email ||= address;
      return '';
    }),
  );
  const [first = '', ...others] = plain.map((cell) => cell.trim()).filter((cell) => cell !== '');
  const brackets = [...first.matchAll(BRACKETS)].map(([, inner = '']) => inner);
  const outside = first.replace(BRACKETS, ' ').replace(HANDLE, '');
  const [name = '', after = ''] = outside.split(/(?:,| [-–—] )(.*)/);
  const clean =
    name
      .replace(/\s+/g, ' ')
      .replace(/ \.$|[\s:;–-]+$/, '')
      .trim() || nameFromEmail(email);
  if (clean === '') return [];
  const details = [after, ...brackets, ...others].map((part) => part.trim()).filter(Boolean);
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

function nameFromEmail(email: string): string {
  const local = email.split('@')[0] ?? '';
  return local
    .split(/[._-]+/)
    .filter((part) => part !== '')
    .map((part) => part.slice(0, 1).toUpperCase() + part.slice(1))
    .join(' ');
}

/** Reads one typed name. It is split only where it has a short name, so "Holt, Mia" stays whole. */
export function parseTypedPerson(text: string): Partial<PastedPerson> & Pick<Person, 'name'> {
  const [person] = readPerson([text]);
  return person?.shortName ? person : { name: text.trim() };
}
