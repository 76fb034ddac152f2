import { expect, test } from 'vitest';
import { undatedName } from '../../../../shared/domain/series/undated-name.ts';

test.each([
  ['Committee Meeting, 2020-02-25 to 27', 'Committee Meeting'],
  ['2020-02-25: Committee Meeting', 'Committee Meeting'],
  ['Committee Meeting (2020-02-25/27)', 'Committee Meeting'],
  ['Plenary, 2020-03-30 to 2020-04-02, Phoenix', 'Plenary, Phoenix'],
  ['Plenary of 10–12 March 2026', 'Plenary'],
  ['Plenary, 30 March to 2 April', 'Plenary'],
  ['Plenary - March 10th to 12th, 2026', 'Plenary'],
  ['Plenary March 2026 in Phoenix', 'Plenary in Phoenix'],
])('the next of "%s" is called "%s"', (name, next) => {
  expect(undatedName(name)).toBe(next);
});

test.each([
  'Platform leads, winter review',
  'The 102nd meeting',
  'Marching orders',
  'Goals for 2030',
  '2020-02-25',
  '',
])('"%s" has no date to lose', (name) => {
  expect(undatedName(name)).toBe(name);
});
