import { expect, test } from 'vitest';
import { near, stack } from '../../../renderer/editor/margin/note.ts';

const boxesAt = (...tops: number[]) => tops.map((top) => ({ top, height: 94 }));

test('notes make way downwards, and upwards for the one that is pinned', () => {
  const boxes = boxesAt(300, 310, 320, 330, 900);
  expect(stack(boxes, -1)).toEqual(boxesAt(300, 400, 500, 600, 900));
  expect(stack(boxes, 2)).toEqual(boxesAt(120, 220, 320, 420, 900));
});

test('notes out of view are drawn only as the neighbours of those in view and of the pinned one', () => {
  const boxes = boxesAt(0, 1000, 2000, 3000, 4000, 5000, 6000, 7000);
  expect(near(boxes, 1900, 2500, -1)).toEqual(boxesAt(1000, 2000, 3000));
  expect(near(boxes, 2200, 2500, 7)).toEqual(boxesAt(2000, 3000, 6000, 7000));
});
