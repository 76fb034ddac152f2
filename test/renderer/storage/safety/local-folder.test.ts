import { Storage } from 'happy-dom';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { MAX_CHARACTERS, openLocalFolder } from '../../../../renderer/storage/safety/local-folder.ts';

const folder = openLocalFolder('quorum');
/** Bytes that take this share of the space. */
const share = (part: number) => new Uint8Array(Math.floor(MAX_CHARACTERS * part * 0.75)).fill(7);

beforeEach(() => void vi.stubGlobal('localStorage', new Storage()));
afterEach(() => void vi.unstubAllGlobals());

test('the copy that was written longest ago gives way, and other entries stay', async () => {
  localStorage.setItem('draft', 'kept');
  for (const name of 'abcad') await folder.write(name, share(0.3));
  expect([...(await folder.names())].sort()).toEqual(['a', 'c', 'd']);
  expect(localStorage.getItem('draft')).toBe('kept');
});

test('a meeting that has outgrown the space keeps no stale copy, and displaces none', async () => {
  for (const name of 'ab') await folder.write(name, Uint8Array.of(0, 255));
  await folder.write('a', share(1.1));
  expect([await folder.read('a'), await folder.read('b')]).toEqual([null, Uint8Array.of(0, 255)]);
});

test('a page that closes while a copy is replaced still has one, and other copies keep their space', async () => {
  for (const name of 'ba') await folder.write(name, share(0.4));
  const removed = vi.spyOn(localStorage, 'removeItem');
  await folder.write('a', share(0.5));
  expect(removed).not.toHaveBeenCalled();
  expect((await folder.read('a'))?.length).toBe(share(0.5).length);
});

test('a copy that the browser refuses leaves no stale one', async () => {
  await folder.write('a', Uint8Array.of(1));
  vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('No space', 'QuotaExceededError');
  });
  await expect(folder.write('a', Uint8Array.of(2))).rejects.toThrow('No space');
  expect(await folder.read('a')).toBeNull();
});
