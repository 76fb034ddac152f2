import { expect, test } from 'vitest';
import { afterTime, type QueuedToast, withToast } from '../../../../renderer/ui/overlays/toast-queue.ts';

const undoable = (subject: string): QueuedToast => ({ subject, undo: () => {}, left: 1000 });
const plain = (subject: string): QueuedToast => ({ subject, left: 1000 });

test('a crowd of toasts pushes out plain ones, but no Undo', () => {
  const all = [undoable('a'), plain('b'), plain('c'), undoable('d'), plain('e')];
  const kept = all.reduce<QueuedToast[]>(withToast, []);
  expect(kept.map(({ subject }) => subject)).toEqual(['a', 'c', 'd', 'e']);
});

test('a toast replaces the one on its subject', () => {
  expect(withToast([undoable('a')], plain('a'))).toEqual([plain('a')]);
});

test('during a meeting, only the newest uses up its time', () => {
  const [older, newer] = [undoable('a'), undoable('b')];
  expect(afterTime([older, newer], 1000, true)).toEqual([older]);
  expect(afterTime([older, newer], 1000, false)).toEqual([]);
});
