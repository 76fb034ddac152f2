import { expect, test } from 'vitest';
import { firstStart } from '../../../../../renderer/session/meeting/agenda/first-start.ts';
import { day, item } from '../../../features/plan/builders.ts';

test('an empty day begins when the day before it does, or any other', () => {
  const [early, empty, late] = [
    day('1', [item('a', { at: '9:00' })]),
    day('2', []),
    day('3', [item('b', { at: '10:00' })]),
  ];
  expect(firstStart([early, empty, late], empty, null)).toBe(540);
  expect(firstStart([empty, late], empty, null)).toBe(600);
  expect(firstStart([empty], empty, null)).toBeNull();
  expect(firstStart([early, late], late, null)).toBeNull();
});
