import { afterEach, beforeEach, expect, test, vi } from 'vitest';

let isInGesture = false;
/** For each note, whether it could be heard. */
let notes: boolean[] = [];
let contexts: SafariContext[] = [];

/** It sounds only if it was resumed in a gesture, once. */
class SafariContext {
  readonly currentTime = 0;
  isAllowed = false;
  isRunning = false;

  constructor() {
    contexts.push(this);
  }

  resume(): Promise<void> {
    this.isAllowed ||= isInGesture;
    this.isRunning = this.isAllowed;
    return this.isRunning ? Promise.resolve() : new Promise(() => {});
  }

  async suspend(): Promise<void> {
    this.isRunning = false;
  }
}

function audioNode(context: SafariContext): object {
  const nothing = (): void => {};
  return {
    gain: { linearRampToValueAtTime: nothing, exponentialRampToValueAtTime: nothing },
    connect: (next: unknown) => next,
    start: () => notes.push(context.isRunning),
    stop: nothing,
    disconnect: nothing,
  };
}

function press(type: string, countsAsGesture: boolean): void {
  isInGesture = countsAsGesture;
  window.dispatchEvent(new Event(type));
  isInGesture = false;
}

beforeEach(() => {
  [notes, contexts] = [[], []];
  vi.resetModules();
  vi.useFakeTimers();
  const globals = { AudioContext: SafariContext, OscillatorNode: audioNode, GainNode: audioNode };
  for (const [name, value] of Object.entries({ ...globals, window: new EventTarget(), navigator: {} }))
    vi.stubGlobal(name, value);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('after one gesture every later tone sounds, and the sound device rests between them', async () => {
  const { playTone, unlockTones } = await import('../../../renderer/platform/tone.ts');
  unlockTones();
  press('keydown', false);
  press('click', true);
  await vi.runAllTimersAsync();
  for (const _ of ['first', 'second']) {
    expect(contexts.map(({ isRunning }) => isRunning)).toEqual([false]);
    await Promise.all([playTone(), vi.runAllTimersAsync()]);
  }
  expect(notes).toEqual([true, true, true, true]);
});

test('a tone that may not sound yet ends all the same', async () => {
  const { playTone } = await import('../../../renderer/platform/tone.ts');
  await Promise.all([playTone(), vi.runAllTimersAsync()]);
  expect(notes).toEqual([false, false]);
});
