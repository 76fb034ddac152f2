import { expect, test } from 'vitest';
import { placeWords } from '../../../../renderer/features/run/use-shown-announced.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';

const place = (shown: string, live: string | null, secret = '') => ({
  ...{ shown: shown as ItemId, live: live as ItemId | null, title: shown },
  ...{ isSecret: shown === secret, isLiveSecret: live === secret },
});

test.each([
  ['follows the timer', place('A', 'A'), place('B', 'B'), ''],
  ['stays when the day ends', place('A', 'A'), place('A', null), ''],
  ['is where the timer arrives', place('B', 'A'), place('B', 'B'), ''],
  ['opens another item', place('A', 'A'), place('B', 'A'), 'Showing B.'],
  ['stays behind', place('A', 'A'), place('A', 'B'), 'You are still in another item.'],
  ['stays behind again', place('A', 'B'), place('A', 'C'), 'You are still in another item.'],
  [
    'stays outside a confidential item',
    place('A', 'A', 'B'),
    place('A', 'B', 'B'),
    'You are still in another item, which is not confidential.',
  ],
  [
    'follows into a confidential item',
    place('A', 'A', 'B'),
    place('B', 'B', 'B'),
    'The item that you are in is confidential.',
  ],
  [
    'is in an item when it is marked',
    place('A', 'A'),
    place('A', 'A', 'A'),
    'The item that you are in is confidential.',
  ],
  ['remains in a confidential item', place('A', 'A', 'A'), place('A', 'A', 'A'), ''],
])('a listener who %s is told only what is new about their place', (_, before, now, words) => {
  expect(placeWords(before, now, false)).toBe(words);
});
