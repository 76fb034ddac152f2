import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parsePastedPeople } from '../../../../../shared/grammar/pasted-people.ts';

function read(text: string) {
  return parsePastedPeople(text).map(({ name, email, organisation, role }) =>
    [name, email, organisation, role].join('/').replace(/\/+$/, ''),
  );
}

describe('pasted people', () => {
  test('a column of names', () => {
    expect(read('Rüya Aydın\n\n  Ben Osei \r\n- Ines Maur\n2. Yael Adler\n[x] Hugo Brandt')).toEqual([
      'Rüya Aydın',
      'Ben Osei',
      'Ines Maur',
      'Yael Adler',
      'Hugo Brandt',
    ]);
  });

  test('addresses, organisations and roles beside the names', () => {
    expect(
      read('Rüya Aydın <ruya@example.org>\nBen Osei, Archive\nInes Maur (guest)\nhugo.brandt@example.org'),
    ).toEqual([
      'Rüya Aydın/ruya@example.org',
      'Ben Osei//Archive',
      'Ines Maur//guest',
      'Hugo Brandt/hugo.brandt@example.org',
    ]);
  });

  test.each([
    ['Mia Holt - Acme (MHO)', 'Mia Holt//Acme', 'MHO'],
    ['Mia Holt (MHO)', 'Mia Holt', 'MHO'],
    ['Mia Holt (Acme) (MH)', 'Mia Holt//Acme', 'MH'],
    ['| Mia Holt | MHT | IBM |', 'Mia Holt//IBM', 'MHT'],
    ['Mia Holt @mholt7 (Acme)', 'Mia Holt//Acme', 'mholt7'],
    ['Ann Lee (IBM)', 'Ann Lee//IBM', undefined],
    ['Ian Bloom (IBM)', 'Ian Bloom//IBM', undefined],
    ['Cleo Ek – Acme (CEO)', 'Cleo Ek//Acme/CEO', undefined],
  ])('%s is %s with the short name %s', (text, person, shortName) => {
    expect([read(text), parsePastedPeople(text)[0]?.shortName]).toEqual([[person], shortName]);
  });

  test('a table with or without a head', () => {
    expect(read('Name\tMail\tTeam\tRole\nBen Osei\tben@example.org\tArchive\tLead')).toEqual([
      'Ben Osei/ben@example.org/Archive/Lead',
    ]);
  });

  test('a list in one line', () => {
    expect(read('Rüya Aydın; Ben Osei')).toEqual(['Rüya Aydın', 'Ben Osei']);
    expect(read('Rüya Aydın, Ben Osei, Ines Maur')).toEqual(['Rüya Aydın', 'Ben Osei', 'Ines Maur']);
  });

  test('a name twice is one person', () => {
    expect(read('Ben Osei\nben osei')).toEqual(['Ben Osei']);
  });

  test('nobody comes without a name', () => {
    fc.assert(
      fc.property(fc.string(), (text) => parsePastedPeople(text).every(({ name }) => name.trim() !== '')),
    );
  });
});

test.each([
  ['Apologies: none', ''],
  ['Apologies: None received.', ''],
  ['Absent: Ed Orr and Flo Ng', 'Ed Orr absent; Flo Ng absent'],
  ['Not present:\nTim Ce', 'Tim Ce absent'],
  ['Nicht entschuldigt: Tim Ce', 'Tim Ce absent'],
  ['Apologies: Ben Osei', 'Ben Osei absent apology'],
  ['Present: Ann Lee, Ben Osei\nAbsent: Cy Dow', 'Ann Lee attendee; Ben Osei attendee; Cy Dow absent'],
  ['Ann Lee\nEntschuldigt:\n- Ben Osei\nGäste: Cy Dow', 'Ann Lee; Ben Osei absent apology; Cy Dow guest'],
])('a label in %j says who attends', (text, expected) => {
  const people = parsePastedPeople(text).map(({ name, kind, apology }) =>
    [name, kind, apology === '' && 'apology'].filter(Boolean).join(' '),
  );
  expect(people.join('; ')).toBe(expected);
});

test('what stands beside somebody who is away is the reason, and no organisation', () => {
  expect(
    parsePastedPeople('Apologies: Ned Xi (ill, at home), Oz Ye\nAbsent: Cy Dow - on leave'),
  ).toMatchObject([
    { name: 'Ned Xi', organisation: '', apology: 'ill, at home' },
    { name: 'Oz Ye', apology: '' },
    { name: 'Cy Dow', organisation: '', apology: null, remark: 'on leave' },
  ]);
});

test.each([
  ['Apologies: Tom Fox (ill)\nMia Holt', 'Tom Fox=ill; Mia Holt'],
  ['Apologies: Tom Fox,\nAnn Lee\nMia Holt', 'Tom Fox=; Ann Lee=; Mia Holt'],
  ['Apologies:\nTom Fox\n\nMia Holt', 'Tom Fox=; Mia Holt'],
  ['Apologies:\n\nTom Fox\n\nAnn Lee', 'Tom Fox=; Ann Lee='],
  ['Apologies:\nTom Fox, Ann Lee and Cy\nBo Chan, Covid', 'Tom Fox=; Ann Lee=; Cy=; Bo Chan=Covid'],
  ['Apologies: Fay Hill: Covid', 'Fay Hill=Covid'],
  ['Apologies: Di van Est is having surgery', 'Di van Est=is having surgery'],
  ['Apologies: Tom Fox, on leave, Ann - in Paris and Rome', 'Tom Fox=on leave; Ann=in Paris and Rome'],
  ['Apologies: tom fox, ann lee', 'tom fox=; ann lee='],
  ['Apologies: Tom Fox (ill) (at home) (all week)', 'Tom Fox=ill, at home, all week'],
  ['Apologies: Maria do Carmo; 王芳', 'Maria do Carmo=; 王芳='],
  ['Apologies:\nTom Fox\nIn attendance:\nRavi Rao (Clerk)', 'Tom Fox=; Ravi Rao'],
  ['Apologies:\n\nTom Fox\n\nStaff:\n\nRavi Rao', 'Tom Fox=; Ravi Rao'],
  ['Apologies:\nTom Fox\nChair: Ann Bell', 'Tom Fox=; Ann Bell'],
  ['Apologies:\nStaff:\nRavi Rao', 'Ravi Rao='],
  ['Members present: Ann Bell\nMembers excused: Tom Fox', 'Ann Bell; Tom Fox='],
  ['Tom Fox (apologies - in hospital)', 'Tom Fox=in hospital'],
  ['Apologies: Joe King, Sick Leave', 'Joe King=Sick Leave'],
  ['Excused: Ed Gray (rehab).', 'Ed Gray=rehab'],
  ['Apologies from Di East', 'Di East='],
  ['Tom Fox (apologies)\nMia Holt', 'Tom Fox=; Mia Holt'],
])('%j gives the apologies %s', (text, expected) => {
  const people = parsePastedPeople(text).map(({ name, apology }) => [name, apology ?? []].flat().join('='));
  expect(people.join('; ')).toBe(expected);
});
