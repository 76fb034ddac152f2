import { afterEach, expect, test, vi } from 'vitest';
import { createWorld, expectEqual, pass, presenceOf, seeded, setUpWorlds } from './mesh-world.ts';

/** All peers of a world share the one beat of their process. */
const page = vi.hoisted(() => ({ isStrained: false, beatAt: -Infinity }));
vi.mock('../../../../renderer/stores/beat.ts', async () =>
  (await import('../steady-beat.ts')).steadyBeat(page),
);

setUpWorlds();
afterEach(() => {
  Object.assign(page, { isStrained: false, beatAt: -Infinity });
});

async function start(...names: readonly string[]) {
  const world = createWorld({ latencyMs: 10 });
  const [anna, ben] = [world.join('anna'), world.join('ben')];
  for (const name of names) world.join(name);
  await pass(5_000);
  const changes: string[] = [];
  ben.doc.on('update', () => changes.push(ben.text.toString()));
  /** Anna keeps up, and Ben is strained when her frames arrive. */
  const typeToStrained = async (letters: string): Promise<void> => {
    for (const letter of letters) {
      page.isStrained = false;
      anna.type(letter);
      await pass(0);
      page.isStrained = true;
      await pass(50);
    }
  };
  return { world, anna, ben, changes, typeToStrained };
}

test('a page that keeps up sends and applies each key by itself', async () => {
  const { anna, changes } = await start();
  for (const letter of 'abc') {
    anna.type(letter);
    await pass(50);
  }
  expect(changes).toEqual(['a', 'ab', 'abc']);
});

test('a strained page applies the first key at once and the next ones as one change, and confirms them', async () => {
  const { anna, changes, typeToStrained } = await start();
  await typeToStrained('abcde');
  await pass(400);
  expect(changes).toEqual(['a', 'abcde']);
  await pass(3_000);
  expect(anna.mesh.state.getState().unsent).toBe(0);
});

test('a strained page sends the first key at once and the next ones in one frame', async () => {
  const { anna, ben } = await start();
  const before = anna.mesh.counters().framesSent;
  page.isStrained = true;
  for (const letter of 'abcde') {
    anna.type(letter);
    await pass(50);
  }
  await pass(800);
  expect([ben.text.toString(), anna.mesh.counters().framesSent - before]).toEqual(['abcde', 2]);
});

test.each(['anna', 'ben'] as const)('held keys are kept when %s leaves', async (who) => {
  const people = await start();
  await people.typeToStrained('abc');
  expect(people.changes).toEqual(['a']);
  people.world.leave(people[who]);
  await pass(20);
  expect(people.ben.text.toString()).toBe('abc');
});

test('four typists end with every key and all presence, without a resync, however the strain comes and goes', async () => {
  const random = seeded(Number(process.env.QUORUM_SEED ?? 1));
  const { world, anna, ben } = await start('cy', 'dev');
  for (let key = 1; key <= 200; key += 1) {
    if (random() < 0.2) page.isStrained = !page.isStrained;
    world.peers[Math.floor(random() * 4)]?.type('k');
    if (key % 20 === 0) anna.awareness.setLocalState({ key });
    await pass(random() * 40);
  }
  await pass(1_500);
  expectEqual(world.peers);
  expect([ben.text.length, presenceOf(ben, anna)]).toEqual([200, { key: 200 }]);
  expect(world.peers.map(({ mesh }) => mesh.counters().resyncs)).toEqual([0, 0, 0, 0]);
});
