import { expect, onTestFinished, test, vi } from 'vitest';
import { createSettings } from '../../../renderer/storage/settings.ts';
import { openTestDb } from './test-db.ts';

test('on a busy page, whose timers run late, a watcher gets no value from before a finished write', async () => {
  const settings = createSettings(await openTestDb());
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  let written = 0;
  const heard: { value: number; written: number }[] = [];
  onTestFinished(settings.watch('cleared-comments', ({ length }) => heard.push({ value: length, written })));
  while (written < 10) {
    await settings.update('cleared-comments', (ids) => [...ids, `comment-${written}`]);
    written += 1;
    vi.runOnlyPendingTimers();
    await settings.get('cleared-comments');
  }
  await vi.waitFor(() => expect(heard.at(-1)?.value).toBe(10));
  expect(heard.filter((each) => each.value < each.written)).toEqual([]);
});

test('a watcher is not called for a setting whose key only begins with its own', async () => {
  const db = await openTestDb();
  const settings = createSettings(db);
  const heard: (readonly string[])[] = [];
  onTestFinished(settings.watch('cleared-comments', (ids) => heard.push(ids)));
  await expect.poll(() => heard).toEqual([[]]);
  await db.settings.put({ key: 'cleared-comments-too', value: 1 });
  await settings.put('cleared-comments', ['a']);
  await expect.poll(() => heard).toEqual([[], ['a']]);
});
