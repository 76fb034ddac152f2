// A random meeting in which records are delayed and refused, and acknowledgements are lost, while people type and erase.

import { expect } from 'vitest';
import { present } from '../../../shared/doc/peers.ts';
import { seeded } from '../direct/mesh-world.ts';
import { TODAY } from './builds.ts';
import { startTypists, type Typist } from './typists.ts';

const FIRST = Number(process.env.QUORUM_SEED ?? 1);
export const SEEDS: readonly number[] = Array.from(
  { length: Number(process.env.QUORUM_MEETINGS ?? 4) },
  (_, at) => FIRST + at,
);
const STEPS = 150;
const REFUSALS = ['room-quota', 'storage-full', 'unavailable'] as const;

const wordsIn = (text: string): string[] => text.match(/word\d+x/g) ?? [];

export async function playOnBadLines(seed: number): Promise<void> {
  const random = seeded(seed);
  const pick = <T>(list: readonly T[]): T => present(list[Math.floor(random() * list.length)]);
  const world = await startTypists([TODAY, TODAY, TODAY], { seed, isUrgent: seed % 3 !== 0 });
  const { people, witness } = world;
  const typed = new Map<string, Typist>();
  const erased = new Set<string>();
  const keptOf = (who?: Typist): string[] =>
    [...typed].flatMap(([word, author]) => (!erased.has(word) && (who ?? author) === author ? word : []));

  async function type(who: Typist, afterMs: number): Promise<void> {
    const word = `word${typed.size}x`;
    typed.set(word, who);
    world.passBusy(afterMs);
    await who.type(word);
  }

  async function expectAllInStep(): Promise<void> {
    await world.settle();
    expect(wordsIn(witness.lines().join()).sort()).toEqual(keptOf().sort());
    for (const { lines, writer } of people) {
      expect(lines()).toEqual(witness.lines());
      expect(writer).toMatchObject({ sent: true, complete: true, refusal: null });
    }
    expect(wordsIn(await world.remaining()).filter((word) => erased.has(word))).toEqual([]);
  }

  async function act(who: Typist): Promise<void> {
    const roll = random() * 100;
    const count = pick([1, 2, Number.POSITIVE_INFINITY]);
    if (roll < 40) await type(who, pick([10, 125, 400]));
    else if (roll < 62) who.line.upload(count);
    else if (roll < 74) who.line.download(count);
    else if (roll < 80) await world.exchange(who);
    else if (roll < 85) who.line.upload(1, pick(REFUSALS));
    else if (roll < 87) who.line.cut(random() < 0.5);
    else if (roll < 97) await world.pass(pick([100, 400, 2_000, 15_000]));
    else await eraseLatest(who);
  }

  /** Somebody's latest word is the likeliest to be in flight. */
  async function eraseLatest(who: Typist): Promise<void> {
    await world.exchange(who);
    const word = wordsIn(pick(who.lines())).at(-1);
    // Two who erase the same word make a conflict, which hides what one of them types in its place.
    if (!word || erased.has(word)) return;
    erased.add(word);
    await who.erase(word);
  }

  for (let step = 0; step < STEPS; step += 1) {
    await act(pick(people));
    await world.exchange();
    const stored = wordsIn(witness.lines().join());
    for (const who of people.filter(({ writer }) => writer.sent))
      expect(stored, `synced at step ${step}`).toEqual(expect.arrayContaining(keptOf(who)));
    expect(world.gaps, `records that depend on a later one, at step ${step}`).toEqual([]);
  }
  await expectAllInStep();

  // A later erasure would hide what an earlier one has missed, so the meeting ends with one while nobody reads replies.
  for (const who of [...people, ...people]) await type(who, 400);
  for (const { line } of people) line.upload();
  await eraseLatest(pick(people));
  for (const who of [...people, ...people]) await type(who, 400);
  await world.exchange(pick(people));
  await expectAllInStep();
}
