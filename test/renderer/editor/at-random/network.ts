// What carries the changes between people: each two have a connection of their own, which is cut and healed. What is under way
// arrives one by one or all at once, late, twice, and in another order.
import * as Y from 'yjs';
import type { Person } from './person.ts';

interface Way {
  readonly from: Person;
  readonly to: Person;
  readonly waiting: Uint8Array[];
  isOpen: boolean;
}

export interface Network {
  readonly cut: (n: number) => void;
  readonly heal: (n: number) => void;
  /** Something arrives at somebody. `how`: the next one, all in one, any, any and once more later. */
  readonly deliver: (n: number, how: number) => void;
  /** All connections work until nobody has anything to say. */
  readonly settle: () => void;
}

/** So often something may be said in answer, when all is well. */
const PATIENCE = 60;

export function connect(
  people: readonly Person[],
  arrive: (to: Person, update: Uint8Array, origin: unknown) => void,
): Network {
  const ways: readonly Way[] = people.flatMap((from) =>
    people.filter((to) => to !== from).map((to) => ({ from, to, waiting: [], isOpen: true })),
  );
  const isOpen = (one: unknown, other: Person) =>
    ways.some(({ from, to, isOpen }) => from === one && to === other && isOpen);
  for (const { doc } of people) {
    doc.on('update', (update: Uint8Array, origin: unknown) => {
      // Whoever hears of something tells those whom the one who said it does not reach (renderer/sync/direct/peer.ts).
      for (const way of ways) {
        const knows = way.to === origin || isOpen(origin, way.to);
        if (way.from.doc === doc && way.isOpen && !knows) way.waiting.push(update);
      }
    });
  }
  const between = (n: number) => {
    const [a, b] = [people[n % people.length], people[(n + 1) % people.length]];
    return ways.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  };
  const heal = (way: Way) => {
    if (way.isOpen) return;
    way.isOpen = true;
    way.waiting.push(Y.encodeStateAsUpdate(way.from.doc, Y.encodeStateVector(way.to.doc)));
  };
  const take = (way: Way, update: Uint8Array | undefined) => {
    if (update) arrive(way.to, update, way.from);
  };
  const takeAll = (way: Way) => {
    const all = way.waiting.splice(0);
    if (all.length > 0) take(way, Y.mergeUpdates(all));
  };
  return {
    cut: (n) => {
      for (const way of between(n)) {
        way.isOpen = false;
        way.waiting.length = 0;
      }
    },
    heal: (n) => between(n).forEach(heal),
    deliver: (n, how) => {
      const busy = ways.filter(({ waiting }) => waiting.length > 0);
      const way = busy[n % Math.max(1, busy.length)];
      if (!way) return;
      const any = n % way.waiting.length;
      if (how === 0) take(way, way.waiting.shift());
      else if (how === 1) takeAll(way);
      else take(way, how === 2 ? way.waiting.splice(any, 1)[0] : way.waiting[any]);
    },
    settle: () => {
      ways.forEach(heal);
      for (let round = 0; ways.some(({ waiting }) => waiting.length > 0); round += 1) {
        if (round > PATIENCE) throw new Error('They answer each other for ever');
        ways.forEach(takeAll);
      }
    },
  };
}
