import { expect, test } from 'vitest';
import { chooseSpares } from '../../../../renderer/sync/direct/topology.ts';
import { mulberry } from '../../session/meeting/room/clock-room.ts';

test.each([1, 2, 3, 4])(
  'spare links connect all whoever fails, while people come and go, seed %i',
  (seed) => {
    const random = mulberry(seed);
    const spares = new Map<string, readonly string[]>();
    const areLinked = (a: string, b: string) =>
      Boolean(spares.get(a)?.includes(b) || spares.get(b)?.includes(a));
    while (spares.size < 100) {
      for (const id of spares.keys()) if (random() < 0.03) spares.delete(id);
      for (let count = 3 + random() * 15; count > 0; count -= 1) spares.set(String(random()), []);
      const ids = [...spares.keys()];
      for (const self of ids) {
        const others = ids.filter((id) => id !== self);
        spares.set(
          self,
          chooseSpares(
            self,
            others.map((peerId) => ({ peerId, isWriting: false, isLinked: areLinked(self, peerId) })),
          ),
        );
      }
      const links = new Map(ids.map((id) => [id, ids.filter((other) => areLinked(id, other))]));
      for (const failed of ids) {
        const reached = new Set(ids.filter((id) => id !== failed).slice(0, 1));
        for (const id of reached)
          for (const next of links.get(id) ?? []) if (next !== failed) reached.add(next);
        expect(reached.size).toBe(ids.length - 1);
      }
      expect(Math.max(...[...links.values()].map(({ length }) => length))).toBeLessThan(20);
    }
  },
);
