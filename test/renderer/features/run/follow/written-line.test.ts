import { expect, test } from 'vitest';
import { lastChanged } from '../../../../../renderer/features/run/follow/written-line.ts';

test.each([
  ['a letter at the end is in the last line', 'a|b', 'a|bc', 1],
  ['a line above a colleague’s lines is found, and not their last one', 'a|x|y', 'a|b|x|y', 1],
  ['several new lines lead to the last of them', 'a|x', 'a|b|c|x', 2],
  ['a line that repeats the one before it is new', 'a|a', 'a|a|a', 2],
  ['an empty new line is nothing to read', 'a|x', 'a||x', -1],
  ['a deleted line leads nowhere', 'a|b|c', 'a|c', -1],
])('%s', (_, before, after, place) => {
  expect(lastChanged(before.split('|'), after.split('|'))).toBe(place);
});
