import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';

let now = 0;
let beat: typeof import('../../../renderer/stores/beat.ts');
/** When the work that each key leaves was done. */
let done: number[];
const work = () => void done.push(now);

beforeEach(async () => {
  beat = await import('../../../renderer/stores/beat.ts');
  [now, done] = [0, []];
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks().resetModules());
});

const keydown = (key: string, more = {}) =>
  beat.BEAT_LISTENERS.keydown({ key, timeStamp: now, ...more } as KeyboardEvent);

/** Eight keys a second, each of whose tasks runs after so many milliseconds, or never. Returns the gaps between the work. */
async function press(keys: number, waitMs: number | null) {
  done = [];
  for (let key = 0; key < keys; key += 1) {
    keydown('a');
    if (beat.isBetweenBeats()) beat.atBeat(work);
    else work();
    beat.BEAT_LISTENERS.input();
    await Promise.resolve();
    now += waitMs ?? 0;
    if (waitMs !== null) vi.advanceTimersByTime(0);
    now += Math.max(0, 125 - (waitMs ?? 0));
  }
  return done.slice(1).map((at, i) => at - Number(done[i]));
}

test('a page whose tasks run within three frames of a key has no beat, even after one long task', async () => {
  expect(await press(100, 50)).toEqual(Array(99).fill(125));
  await press(10, 5);
  await press(1, 2_000);
  expect(await press(4, 5)).toEqual([125, 125, 125]);
});

test.each([
  [100, false],
  [1_000, true],
])('keys that reach the page after %i ms give it a beat: %s', (lateMs, hasBeat) => {
  for (let key = 0; key < 8; key += 1) {
    keydown('a', { timeStamp: now - lateMs });
    vi.advanceTimersByTime(0);
    now += 125;
  }
  expect(beat.isBetweenBeats()).toBe(hasBeat);
});

test('a page that runs no task at all still has a beat twice a second, carried by its keys', async () => {
  await press(8, null);
  expect(await press(16, null)).toEqual([500, 500, 500]);
});

test('the beat grows with the wait, and ends when the page keeps up', async () => {
  await press(80, 85);
  expect(new Set(await press(16, 85))).toEqual(new Set([250]));
  await press(80, 120);
  expect(new Set(await press(16, 120))).toEqual(new Set([375]));
  await press(4, 10);
  expect(await press(4, 10)).toEqual([125, 125, 125]);
});

test('a timer ends the last beat, letters first, and the first key after a pause goes at once', async () => {
  await press(16, null);
  const order: string[] = [];
  keydown('a');
  beat.atBeat(() => order.push('message'));
  beat.atBeat(() => order.push('cancelled'))();
  beat.atBeat(() => order.push('letters'), 'letters');
  await vi.advanceTimersByTimeAsync(650);
  expect([order, beat.isBetweenBeats()]).toEqual([['letters', 'message'], false]);
  now += 5_000;
  await press(1, null);
  expect(done).toEqual([now - 125]);
});

test.each([
  ['a letter', () => keydown('é'), false],
  ['Shift', () => keydown('Shift'), false],
  ['a space', () => keydown(' '), true],
  ['Enter', () => keydown('Enter'), true],
  ['a shortcut', () => keydown('z', { ctrlKey: true }), true],
  ['an input method', () => keydown('a', { keyCode: 229 }), true],
  ['the pointer', () => beat.BEAT_LISTENERS.pointerdown(), true],
  ['a paste', () => beat.BEAT_LISTENERS.paste(), true],
])('%s has waiting letters read first, or not', async (_, act, isRead) => {
  await press(16, null);
  const [read, send] = [vi.fn(), vi.fn()];
  beat.atBeat(read, 'letters');
  beat.atBeat(send);
  act();
  expect([read.mock.calls.length, send.mock.calls.length]).toEqual([Number(isRead), 0]);
});
