import { describe, expect, test } from 'vitest';
import {
  expectedFor,
  formerMembers,
  notHere,
  partOf,
} from '../../../../../renderer/features/run/people/expected-people.ts';
import type { PersonId } from '../../../../../shared/domain/ids.ts';
import type { AgendaItem, Person } from '../../../../../shared/domain/meeting.ts';
import { BLANK_PERSON } from '../../../../../shared/domain/people/blank-person.ts';
import type { Claims } from '../../../../../shared/domain/people/claim.ts';

const person = (name: string, over: Partial<Person> = {}): Person => ({
  id: name as PersonId,
  kind: 'attendee',
  name,
  ...BLANK_PERSON,
  ...over,
});
const item = { id: 'i', presenters: ['Ben Osei'] } as unknown as AgendaItem;
const people = [
  person('Rüya Aydın', { role: 'note-taker' }),
  person('Mara Okafor'),
  person('Ben Osei'),
  person('Sten Krol', { kind: 'absent' }),
];
const expected = expectedFor(item, ['Mara Okafor' as PersonId], people);
const names = (list: typeof expected) => list.map((each) => each.person.name);

describe('who is expected for an item', () => {
  test('begins with those who have a part in it, without those who sent apologies', () => {
    expect(names(expected)).toEqual(['Ben Osei', 'Mara Okafor', 'Rüya Aydın']);
  });

  test('is known by name, however it is typed', () => {
    expect(partOf(' ruya  AYDIN', expected)).toBe('note-taker');
    expect(partOf('Mara Okafor', expected)).toBe('moderator');
    expect(partOf('Somebody Else', expected)).toBe('');
    expect(names(notHere(expected, ['RÜYA AYDIN', 'ben osei']))).toEqual(['Mara Okafor']);
  });
});

test('a person has lost access once none of their devices is a member, unlike one who never joined', () => {
  const [ben, mara] = [{ person: 'Ben Osei' }, { person: 'Mara Okafor' }];
  const claims = { ben, laptop: mara, phone: mara } as unknown as Claims;
  expect(formerMembers(people, claims, ['phone']).map(({ name }) => name)).toEqual(['Ben Osei']);
});
