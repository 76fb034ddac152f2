import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { writeWithProgress } from '../../../electron/peer/progress.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const SHORT = Buffer.from([0x82, 1, 7]);
const LONG = Buffer.concat([Buffer.from([0x82, 126, 1, 0]), Buffer.alloc(256, 0xff)]);

function start() {
  const [rawStream, page] = [{ bytesReceived: 0 }, new PassThrough()];
  return { rawStream, page, write: writeWithProgress(Object.assign(new PassThrough(), { rawStream }), page) };
}

test('wherever a frame is cut, progress is reported ahead of it, and only until it is whole', () => {
  for (let cut = 0; cut < LONG.length; cut += 1) {
    const { rawStream, page, write } = start();
    write(Buffer.concat([SHORT, LONG.subarray(0, cut)]));
    rawStream.bytesReceived += 1_200;
    vi.advanceTimersByTime(1_000);
    write(LONG.subarray(cut));
    vi.advanceTimersByTime(3_000);
    expect(page.read(page.readableLength)).toEqual(Buffer.concat([SHORT, Buffer.from([0x81, 0]), LONG]));
    vi.clearAllTimers();
  }
});

test('a download that stalls is waited for, but only for 15 seconds', () => {
  const { rawStream, page } = start();
  rawStream.bytesReceived += 1_200;
  vi.advanceTimersByTime(60_000);
  expect(page.readableLength / 2).toBe(15);
});

test('a frame that is larger than any relay sends ends the connection', () => {
  const { page, write } = start();
  write(Buffer.from([0x82, 127]));
  expect(page.destroyed).toBe(true);
});
