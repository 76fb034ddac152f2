import { describe, expect, test } from 'vitest';
import { type CloseQuestion, createCloseGuard } from '../../../electron/windows/close-guard.ts';

/** A guard whose effects are written down; `answer` is what the user will say. */
function start(answer = false) {
  const did: string[] = [];
  let timeUp = () => {};
  const guard = createCloseGuard({
    askPage: () => did.push('ask page'),
    askUser: async () => {
      did.push('ask user');
      return answer;
    },
    close: () => {
      did.push('close');
      expect(guard.mayClose()).toBe(true);
    },
    endsHosting: () => true,
    stay: () => did.push('stay'),
    later: (f) => {
      timeUp = f;
      return () => {
        timeUp = () => {};
      };
    },
  });
  return { guard, did, timeUp: () => timeUp() };
}

const settled = () => new Promise<void>((resolve) => setImmediate(resolve));

describe('closing a window', () => {
  test('with everything saved still asks the page, which may hold what others wrote', () => {
    const { guard, did } = start();
    guard.setUnsaved(false);
    expect(guard.mayClose()).toBe(false);
    guard.finish(true);
    expect(did).toEqual(['ask page', 'close']);
  });

  test('with everything saved and no answer in time closes without a question', () => {
    const { guard, did, timeUp } = start();
    guard.setUnsaved(false);
    guard.mayClose();
    timeUp();
    expect(did).toEqual(['ask page', 'close']);
  });

  test('before the page listens, or for a shutdown with everything saved, asks nobody', () => {
    const { guard, did } = start();
    expect(guard.mayClose()).toBe(true);
    guard.setUnsaved(false);
    expect(guard.mayClose(true)).toBe(true);
    expect(did).toEqual([]);
    guard.setUnsaved(true);
    expect(guard.mayClose(true)).toBe(false);
  });

  test('with something unsaved lets the page save it, then closes', () => {
    const { guard, did } = start();
    guard.setUnsaved(true);
    expect(guard.mayClose()).toBe(false);
    expect(guard.mayClose()).toBe(false);
    guard.finish(true);
    expect(did).toEqual(['ask page', 'close']);
  });

  test('when the page cannot save, the user decides: keep', async () => {
    const { guard, did } = start(false);
    guard.setUnsaved(true);
    guard.mayClose();
    guard.finish(false);
    await settled();
    expect(did).toEqual(['ask page', 'ask user', 'stay']);
    expect(guard.mayClose()).toBe(false);
    expect(did.at(-1)).toBe('ask page');
  });

  test('when the page cannot save, the user decides: lose it', async () => {
    const { guard, did } = start(true);
    guard.setUnsaved(true);
    guard.mayClose();
    guard.finish(false);
    await settled();
    expect(did).toEqual(['ask page', 'ask user', 'close']);
  });

  test('when the page does not answer in time, the user decides', async () => {
    const { guard, did, timeUp } = start(true);
    guard.setUnsaved(true);
    guard.mayClose();
    timeUp();
    guard.finish(true);
    await settled();
    expect(did).toEqual(['ask page', 'ask user', 'close']);
  });

  test('an answer in time calls the question to the user off', async () => {
    const { guard, did, timeUp } = start();
    guard.setUnsaved(true);
    guard.mayClose();
    guard.finish(true);
    timeUp();
    await settled();
    expect(did).toEqual(['ask page', 'close']);
  });

  test('an answer that nobody asked for closes nothing', () => {
    const { guard, did } = start();
    guard.finish(true);
    guard.finish(false);
    expect(did).toEqual([]);
  });

  test('a page that died while it was asked holds the window no longer', () => {
    const { guard, did } = start();
    guard.setUnsaved(true);
    guard.mayClose();
    guard.forget();
    expect(did).toEqual(['ask page', 'close']);
  });

  test('what a page said before it died does not count', () => {
    const { guard } = start();
    guard.setUnsaved(true);
    guard.forget();
    expect(guard.mayClose()).toBe(true);
  });
});

/** A guard whose page has stored everything, and whose user never answers. */
function withWarnings({ endsHosting = true } = {}) {
  const did: (CloseQuestion | 'close' | 'stay')[] = [];
  const guard = createCloseGuard({
    askPage: () => {},
    askUser: (about, signal) => {
      did.push(about);
      return new Promise((resolve) => signal.addEventListener('abort', () => resolve(false)));
    },
    endsHosting: () => endsHosting,
    close: () => did.push('close'),
    stay: () => did.push('stay'),
    later: () => () => {},
  });
  guard.setUnsaved(false);
  guard.setUnsent(true);
  guard.setGuests(true);
  return { guard, did };
}

describe('a warning', () => {
  test.each([
    [true, 'guests'],
    [false, 'unsent'],
  ])('is about guests only if hosting ends (%s)', (endsHosting, question) => {
    const { guard, did } = withWarnings({ endsHosting });
    guard.mayClose();
    guard.finish(true);
    expect(did).toEqual([question]);
  });

  test('never holds up a shutdown, also when the page first had to save', () => {
    expect(withWarnings().guard.mayClose(true)).toBe(true);
    const { guard, did } = withWarnings();
    guard.setUnsaved(true);
    expect(guard.mayClose(true)).toBe(false);
    guard.finish(true);
    expect(did).toEqual(['close']);
  });

  test('that is on screen is withdrawn by a shutdown', async () => {
    const { guard, did } = withWarnings();
    guard.mayClose();
    guard.finish(true);
    guard.waiveWarnings();
    await settled();
    expect(did).toEqual(['guests', 'close']);
  });

  test('gives way to the question about unsaved work, which a shutdown does not withdraw', async () => {
    const { guard, did } = withWarnings();
    guard.setUnsaved(true);
    guard.mayClose();
    guard.finish(false);
    guard.waiveWarnings();
    await settled();
    expect(did).toEqual(['unsaved']);
  });
});
