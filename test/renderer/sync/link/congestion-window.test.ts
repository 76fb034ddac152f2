import { expect, test } from 'vitest';
import {
  createCongestionWindow,
  type Pace,
  YIELDING,
} from '../../../../renderer/sync/link/congestion-window.ts';

const PIECE = 16_384;

/** Sends for a while over a path that carries `rate` bytes a millisecond and is `delay` long there and back. */
function sendOver({ rate, delay }: { readonly rate: number; readonly delay: number }, pace?: Pace) {
  let time = 0;
  const congestion = createCongestionWindow(() => time, pace);
  const receipts: number[] = [];
  let free = 0;
  let sent = 0;
  let most = 0;
  while (time < 3_000) {
    while (congestion.hasRoom) {
      congestion.sent(PIECE);
      sent += PIECE;
      free = Math.max(free, time) + PIECE / rate;
      receipts.push(free + delay);
    }
    most = Math.max(most, congestion.bytes);
    time = receipts.shift() ?? time;
    congestion.landed();
  }
  return { used: sent / time / rate, most };
}

test('between two processes of one machine no more is on its way than their queue takes', () => {
  expect(sendOver({ rate: 30_000, delay: 0.3 }).most).toBeLessThanOrEqual(4 * PIECE);
});

test('a long fast path is filled', () => {
  const { used, most } = sendOver({ rate: 5_000, delay: 150 });
  expect(used).toBeGreaterThan(0.8);
  expect(most).toBeLessThanOrEqual(3 * 5_000 * 150);
});

test('files fill a path more slowly, and leave its queues to what is typed', () => {
  const path = { rate: 5_000, delay: 150 };
  const { used, most } = sendOver(path, YIELDING);
  expect(used).toBeGreaterThan(0.5);
  expect(most).toBeLessThanOrEqual(1.6 * path.rate * path.delay);
});

test('on a slow line little lies before a small message', () => {
  expect(sendOver({ rate: 50, delay: 40 }).most).toBeLessThanOrEqual(4 * PIECE);
});

test('a receipt for nothing changes nothing', () => {
  const congestion = createCongestionWindow(() => 0);
  congestion.landed();
  expect(congestion.bytes).toBe(0);
  expect(congestion.hasRoom).toBe(true);
});
