import { expect, test } from 'vitest';
import { readLength } from '../../../../../renderer/session/meeting/run/read-length.ts';
import { minutes } from '../../../../../shared/domain/time.ts';

test.each([
  ['+12', 12],
  ['-5', -5],
  ['− 5 min', -5],
  ['45', 15],
  ['1 h', 30],
  ['20', -10],
  ['', null],
  ['later', null],
])('of a length of 30 min, "%s" changes %s', (text, change) => {
  expect(readLength(text, minutes(30))).toBe(change);
});
