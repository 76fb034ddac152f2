import { expect, test } from 'vitest';
import { readerBatchMs } from '../../../renderer/sync/crowd.ts';

test('a reader waits for nothing among eight, little among ten, and never more than half a second', () => {
  expect([2, 8, 10, 18, 100].map(readerBatchMs)).toEqual([0, 0, 100, 500, 500]);
});
