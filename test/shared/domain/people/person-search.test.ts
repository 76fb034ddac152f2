import { describe, expect, test } from 'vitest';
import { findByName, narrowName, searchPeople } from '../../../../shared/domain/people/person-search.ts';
import { person } from '../../../renderer/features/plan/builders.ts';

const people = ['Rüya Aydın', 'Ben Osei', 'Benita Cruz', 'Anne-Marie Duval', 'Łukasz Weiß'].map((name) =>
  person(name),
);

describe('searching people', () => {
  test.each([
    ['ruya', ['Rüya Aydın']],
    ['aydin', ['Rüya Aydın']],
    ['ra', ['Rüya Aydın']],
    ['ben', ['Ben Osei']],
    ['be', ['Ben Osei', 'Benita Cruz']],
    ['b.os', ['Ben Osei']],
    ['marie', ['Anne-Marie Duval']],
    ['lukasz weiss', ['Łukasz Weiß']],
    ['nobody', []],
    ['', []],
  ])('%j finds %j', (typed, names) => {
    expect(searchPeople(people, typed).map(({ name }) => name)).toEqual(names);
  });

  test('the same name is the same person, accents aside', () => {
    expect(findByName(people, 'ruya aydin')?.name).toBe('Rüya Aydın');
    expect(findByName(people, 'ruya')).toBeNull();
  });

  test.each(['Una O’Neill-Roy', 'Una O‘Neill-Roy', 'Una O´Neill-Roy', 'Una OʼNeill\u2011Roy'])(
    '%s is the same name as with a keyboard’s apostrophe and hyphen',
    (typeset) => {
      const plain = "Una O'Neill-Roy";
      expect(findByName([person(plain)], typeset)?.name).toBe(plain);
      expect(searchPeople([person(typeset)], "o'neill").map(({ name }) => name)).toEqual([typeset]);
    },
  );
});

test.each([
  ['Wanda Ferro', 'W. Ferro'],
  ['Anna Maria de Vries', 'A. Maria de Vries'],
  ['Ruya', 'Ruya'],
  ['W. Ferro', 'W. Ferro'],
])('%s is short %s', (name, short) => {
  expect(narrowName(name)).toBe(short);
});
