import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { PersonId } from '../../../shared/domain/ids.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { BLANK_PERSON } from '../../../shared/domain/people/blank-person.ts';
import { findListed, matchPastedPeople, newDetails } from '../../../shared/grammar/pasted-people.ts';
import {
  readAddresses,
  separated,
  stillUnreachable,
  withAddresses,
} from '../../../shared/publish/mail/addresses.ts';
import { importText } from '../import/import-fixture.ts';

const shown = ({ name, email }: { name: string; email: string }): string =>
  email ? `${name} <${email}>` : name;

const pasted = (list: string): string[] => matchPastedPeople(list, []).map(shown);

function imported(list: string, file = 'a.txt'): string[] {
  const block = list.includes('\n') ? list.replace(/^|\n/g, '\n- ') : ` ${list}`;
  const page = `Minutes of the board\n8 March 2026\n\nPresent:${block}\n\n1. Roof\nIt leaks.\n\n2. Van\nIt runs.`;
  return importText(file, page).record.people.map(shown);
}

const GIVEN = ['Dana', 'Kim', 'Bo', 'Rüya', 'Kai-Wen', 'José', 'Orla', 'Cy', 'Sue', 'Tom'];
const FAMILY = ['Lee', 'Ek', 'Aydın', "O'Dwyer", 'van der Berg', 'Holt-Wik', 'Young', 'de la Cruz', 'Müller'];
const ascii = (name: string): string =>
  name
    .toLowerCase()
    .normalize('NFD')
    .replace(/[^a-z'-]/g, '');

const known = fc
  .tuple(fc.constantFrom(...GIVEN), fc.constantFrom(...FAMILY), fc.nat(3))
  .map(([given, family, form]) => {
    const [first, last] = [ascii(given), ascii(family)];
    const local = [
      first,
      `${first}.${last}`,
      `${first[0]}${last}`,
      `u${first.length}${last.length}${first[0]}`,
    ][form];
    return { given, family, name: `${given} ${family}`, email: `${local}@example.org` };
  });
type Known = typeof known extends fc.Arbitrary<infer One> ? One : never;
const company = fc.uniqueArray(known, {
  minLength: 2,
  maxLength: 6,
  comparator: (a, b) => a.name === b.name || a.email === b.email,
});

const inProse = (all: readonly string[]): string => `${all.slice(0, -1).join(', ')} and ${all.at(-1)}`;
const WRITERS: Record<string, [(one: Known) => string, string | typeof inProse]> = {
  Outlook: [(one) => `${one.family}, ${one.given} <${one.email}>`, '; '],
  'Outlook, for outsiders': [(one) => `'${one.name}' <${one.email}>`, '; '],
  'Outlook, in a quoted message': [(one) => `${one.name} <${one.email}<mailto:${one.email}>>`, '; '],
  'Outlook, without addresses': [(one) => `${one.family}, ${one.given}`, '; '],
  'Outlook on a phone': [(one) => `${one.family}, ${one.given} <${one.email}>`, ', '],
  Gmail: [shown, ', '],
  'Gmail, with surnames first': [(one) => `"${one.family}, ${one.given}" <${one.email}>`, ', '],
  'Gmail, in a column': [(one) => `${shown(one)},`, '\n'],
  Teams: [(one) => `${one.family}, ${one.given} (External)`, '\n'],
  'Teams, in an invitation': [(one) => one.name, '; '],
  'a typist': [(one) => one.name, inProse],
  'a typist with commas': [(one) => one.name, ', '],
  'a typist with addresses': [shown, inProse],
  'a typist with brackets': [(one) => `${one.name} (${one.email})`, ', '],
};

describe('a list of people', () => {
  // Plan and attendance both paste through `matchPastedPeople`.
  test.each(Object.entries(WRITERS))(
    'as written by %s gives the same people everywhere',
    (_, [write, glue]) => {
      const check = (people: Known[]): void => {
        const list = typeof glue === 'string' ? people.map(write).join(glue) : glue(people.map(write));
        const hasAddresses = list.includes('@');
        const expected = people.map((one) => (hasAddresses ? shown(one) : one.name));
        const { valid, invalid } = readAddresses(list);
        expect({
          list,
          pasted: pasted(list),
          text: imported(list),
          markdown: imported(list, 'a.md'),
          sent: hasAddresses ? [...valid, ...invalid] : valid,
        }).toEqual({
          list,
          pasted: expected,
          text: expected,
          markdown: expected,
          sent: hasAddresses ? people.map(({ email }) => email) : [],
        });
      };
      fc.assert(fc.property(company, check), { numRuns: 15 });
    },
  );

  test.each([
    ['Lee, Dana <dana@x.org>', 'Dana Lee <dana@x.org>'],
    ['Lee, Dana <dana@x.org>;', 'Dana Lee <dana@x.org>'],
    ['Ann, Bob, Cy', 'Ann | Bob | Cy'],
    ['Ann Roe (Acme), Bo Ek', 'Ann Roe | Bo Ek'],
    ['Ann Roe, Bo Ek <bo@x.org>', 'Ann Roe | Bo Ek <bo@x.org>'],
    ['Ann, Bo Ek <bo.ek@x.org>', 'Ann | Bo Ek <bo.ek@x.org>'],
    ['Sam Lee, Sales <sam@x.org>', 'Sam Lee <sam@x.org>'],
    ['Sam Lee, sam@x.org, Bo Ek, bo@x.org', 'Sam Lee <sam@x.org> | Bo Ek <bo@x.org>'],
    ['Sam Lee <s@x.org>, Chair, Bo Ek <b@x.org>', 'Sam Lee <s@x.org> | Bo Ek <b@x.org>'],
    ['Sam Lee <s@x.org> Bo Ek <b@x.org>', 'Sam Lee <s@x.org> | Bo Ek <b@x.org>'],
    ['ann.roe@x.org bo@x.org', 'Ann Roe <ann.roe@x.org> | Bo <bo@x.org>'],
    ['"bo@x.org" <bo@x.org>, "Roe, Ann (Acme)" <a@x.org>', 'Bo <bo@x.org> | Ann Roe <a@x.org>'],
    ['=?UTF-8?Q?J=C3=B6rg_Ek?= <j@x.org>, Bo Ek <b@x.org>', 'Jörg Ek <j@x.org> | Bo Ek <b@x.org>'],
    ['García López, María <mgarcia@x.org>', 'María García López <mgarcia@x.org>'],
    ['García López, María; Lee, Dana M.', 'María García López | Dana M. Lee'],
  ])('%s is %s, pasted or imported', (list, people) => {
    expect([pasted(list).join(' | '), imported(list).join(' | ')]).toEqual([people, people]);
  });

  test.each([
    ['To: Bo Ek <b@x.org>\nCc: Lee, Kim <k@x.org>', 'Bo Ek <b@x.org> | Kim Lee <k@x.org>'],
    ['Bo Ek <b@x.org>; Bo Ek <b@y.org>; Bo Ek', 'Bo Ek <b@x.org> | Bo Ek <b@y.org>'],
    ['Dana Lee\nOrganizer\nBo Ek (Unverified)', 'Dana Lee | Bo Ek'],
    ['Name\tEmail\nLee, Dana\td@x.org', 'Dana Lee <d@x.org>'],
    ['Apologies: Lee, Dana <d@x.org>; Ek, Bo <b@x.org>', 'Dana Lee <d@x.org> | Bo Ek <b@x.org>'],
    ['Ben Osei, Archive, Lead\nBo Ek, Salt & Pepper', 'Ben Osei | Bo Ek'],
    ['Ben Osei\nYael, Archive', 'Ben Osei | Yael'],
    ['Apologies: Ann, Covid; Bo, Sick', 'Ann | Bo'],
    ['Ben Osei, Data Analyst', 'Ben Osei'],
    ['José Ortega y Gasset', 'José Ortega y Gasset'],
    ['ann roe, bo ek', 'ann roe | bo ek'],
  ])('%j is pasted as %s', (list, people) => {
    expect(pasted(list).join(' | ')).toBe(people);
  });

  test('"Berg, Tom" is one person where the other names have their surnames first', () => {
    const people = ['Helen Okafor', 'Raj Patel', 'Tom Berg'];
    const lines = 'Present: Okafor, Helen; Patel, Raj\nRegrets: Berg, Tom';
    expect(pasted(lines)).toEqual(people);
    const { record } = importText('a.txt', `Minutes\n\n${lines}\n\n1. Roof\nIt leaks.\n\n2. Van\nIt runs.`);
    expect(record.people.map(shown)).toEqual(people);
    expect(record.people.at(-1)?.kind).toBe('absent');
  });

  test.each(['jo brandt@x.org', 'jo@@x.org', 'jo@x', 'jo@x.org@y.org', 'Jo Brandt', 'Jo <jo brandt@x.org>'])(
    'no mail is sent to a part of %s',
    (entry) => {
      expect(readAddresses(`a/b@x.org, ${entry}`)).toEqual({ valid: ['a/b@x.org'], invalid: [entry] });
    },
  );
});

test.each([
  ['Lee, Dana <d@x.org>', [['dana', { email: 'd@x.org' }]]],
  ['Lee, Dana', [['dana', {}]]],
  ['B@x.org', [['bo', {}]]],
  ['Bo Ek <b@y.org>; Bo Ek (Acme) <b@x.org>', [[], ['bo', { organisation: 'Acme' }]]],
])('%s finds the listed people and adds to them: %j', (list, expected) => {
  const listed = [
    { id: 'dana' as PersonId, name: 'Dana Lee' },
    { id: 'bo' as PersonId, name: 'Bo Ek', email: 'b@x.org' },
  ].map((own): Person => ({ ...BLANK_PERSON, kind: 'attendee', ...own }));
  const people = matchPastedPeople(list, listed);
  const changes = people.map((person) => {
    const found = findListed(person, people, listed);
    return found ? [found.id, newDetails(person, found)] : [];
  });
  expect(changes).toEqual(expected);
});

const TEAM = ['Mary Ann van der Meer', 'Dr Bo Ek', 'Dana Lee', 'Dana Wik', 'Dee Fox'].map(
  (name, at): Person => ({
    ...BLANK_PERSON,
    id: `p${at}` as PersonId,
    kind: 'attendee',
    name,
    email: at < 4 ? `p${at}@x.org` : '',
  }),
);

test('a first name or a surname in a list means a listed person, but a middle name does not', () => {
  expect(matchPastedPeople('Ann, Bo, Fox', TEAM).map(shown)).toEqual(['Ann', 'Dr Bo Ek', 'Dee Fox']);
});

const TEAMS_TABLE = `Name\tFirst Join\tLast Leave\tIn-Meeting Duration\tEmail\tParticipant ID (UPN)\tRole
Ann Roe\t1/8/27, 9:00:01 AM\t1/8/27, 10:02:11 AM\t1h 2m 10s\ta@x.org\ta@x.org\tOrganizer
Ek, Bo\t08.01.27, 09:03:00\t08.01.27, 10:00:00\t57m\tb@x.org\tb@x.org\tAttendee`;

test.each([
  TEAMS_TABLE,
  `1. Summary\nMeeting title\tBoard\n\n2. Participants\n${TEAMS_TABLE}\n\n3. In-Meeting Activities\nName\tJoin Time`,
])('the times in an attendance table of Teams are no details of a person (%#)', (table) => {
  expect(matchPastedPeople(table, [])).toEqual([
    { name: 'Ann Roe', email: 'a@x.org', organisation: '', role: '' },
    { name: 'Bo Ek', email: 'b@x.org', organisation: '', role: '' },
  ]);
});

test.each([
  ['z@x.org, Dana Lee, Mary Ann van der Meer', ['z@x.org', 'p2@x.org', 'p0@x.org'], []],
  ['Lee, Dana', ['p2@x.org'], []],
  ['Lee, Dana; Wik, Dana', ['p2@x.org', 'p3@x.org'], []],
  ['Bo, Dana, Ann, Dee Fox', ['p1@x.org'], ['Dana', 'Ann', 'Dee Fox']],
])('mail to %s goes to the addresses of listed people', (to, valid, invalid) => {
  expect(readAddresses(withAddresses(to, TEAM))).toEqual({ valid, invalid });
});

test.each([
  ['p0@x.org, Fox, Dee <dee@x.org>', ['Cy Young']],
  ['cy.young@x.org, Dee Fox', ['Dee Fox (dee@)']],
  ['Dee Fox <p0@x.org>', ['Dee Fox (dee@)', 'Cy Young']],
])('whoever gets an address in %s is not said to lack one', (to, names) => {
  expect(stillUnreachable(['Dee Fox (dee@)', 'Cy Young'], to, ['p0@x.org'])).toEqual(names);
});

test.each([
  'Berg, Jan van den <jan@example.org>',
  'Lee, Dana <dana@example.org>; Berg, Jan van den <jan@example.org>',
  'Dana Lee <dana@example.org>, Berg, Jan van den <jan@example.org>',
])('particles after the given name belong to the surname in %j', (text) => {
  expect(matchPastedPeople(text, []).at(-1)).toMatchObject({ name: 'Jan van den Berg', organisation: '' });
});

test.each([
  ['Siobhan ONeill', true],
  ['Siobhán Carter', true],
  ['Liam O’Neill', false],
])('with a listed person’s address, "%s" is that person: %s', (name, isSame) => {
  const listed: Person[] = [
    {
      ...BLANK_PERSON,
      kind: 'attendee',
      id: 'sio' as PersonId,
      name: 'Siobhán O’Neill',
      email: 'home@example.org',
    },
  ];
  const pasted = matchPastedPeople(`${name} <home@example.org>`, listed);
  expect(pasted.map((each) => findListed(each, pasted, listed) !== undefined)).toEqual([isSame]);
});

test.each([
  ['felix@example.org', ''],
  ['', 'felix@example.org'],
  ['Felix Roth <felix@example.org>', ''],
  ['felix@example.org, ', ''],
])('a recipient who is pasted between %j and %j spoils no other', (before, after) => {
  const text = before + separated(before, 'Nina Park <nina@example.org>', after) + after;
  expect(readAddresses(text).valid.toSorted()).toEqual(['felix@example.org', 'nina@example.org']);
});

test.each([
  ["'ann@x.org' <ann@x.org>", 'Ann'],
  [`"'ann@x.org'" <ann@x.org>`, 'Ann'],
  ["'Ann@X.org' <ann@x.org>", 'Ann'],
  ['Ann Lee (ann@x.org) <ann@x.org>', 'Ann Lee'],
  ['"Ann Lee (ann@x.org)" <ann@x.org>', 'Ann Lee'],
  ["'Ann Lee (ann@x.org)' <ann@x.org>", 'Ann Lee'],
  ['Lee, Ann (ann@x.org) <ann@x.org>', 'Ann Lee'],
  ['Ann Lee (old@y.org) <ann@x.org>', 'Ann Lee'],
  ['Team: ann@x.org;', 'Ann'],
  ['Ann Lee: ann@x.org', 'Ann Lee'],
])('Send and People read %s as one person, alone and in a list', (entry, name) => {
  const [ann, bo] = [`${name} <ann@x.org>`, 'Bo Ek <bo@x.org>'];
  expect(matchPastedPeople(entry, [])).toEqual([{ name, email: 'ann@x.org', organisation: '', role: '' }]);
  expect(readAddresses(entry)).toEqual({ valid: ['ann@x.org'], invalid: [] });
  expect(pasted(`${entry}; ${bo}`)).toEqual([ann, bo]);
  expect(pasted(`${bo}; ${entry}`)).toEqual([bo, ann]);
  expect(readAddresses(`${bo}; ${entry}`)).toEqual({ valid: ['bo@x.org', 'ann@x.org'], invalid: [] });
});

test.each([
  'Team: ann@x.org, bo@x.org;',
  'To: Roofers: ann@x.org, bo@x.org',
  'Garden friends: Ann <ann@x.org>, Bo <bo@x.org>;',
  'ann@x.org, Board: bo@x.org;',
  'undisclosed-recipients:; ann@x.org; bo@x.org',
  'Ann: ann@x.org; Bo: bo@x.org;',
])('the name of a group is nobody’s in %s', (list) => {
  expect(pasted(list)).toEqual(['Ann <ann@x.org>', 'Bo <bo@x.org>']);
  expect(readAddresses(list).valid).toEqual(['ann@x.org', 'bo@x.org']);
});
