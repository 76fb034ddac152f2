// Seeded randomness, for the moves and for the app's own ids and keys. Yjs binds its source when it loads, so this comes first.

import * as prng from 'lib0/prng';

let [moves, bytes] = [prng.create(0), prng.create(0)];

crypto.getRandomValues = (array) => {
  const view = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  for (let at = 0; at < view.length; at += 1) view[at] = bytes.next() * 256;
  return array;
};
Math.random = () => bytes.next();

export function reseed(seed: number): void {
  [moves, bytes] = [prng.create(seed), prng.create(seed + 2 ** 30)];
  // The first numbers of neighbouring seeds are alike.
  for (let count = 0; count < 20; count += 1) for (const each of [moves, bytes]) each.next();
}

export const between = (least: number, most: number): number => prng.uint32(moves, least, most);
export const chance = (percent: number): boolean => between(0, 99) < percent;
export const pick = <T>(list: readonly T[]): T | undefined => list[between(0, Math.max(0, list.length - 1))];
