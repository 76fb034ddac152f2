// A 16-byte checksum of a document, updated with each change: equal documents have equal digests. It detects accidents,
// not forgery. Released apps compute the same bytes.

import type * as Y from 'yjs';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { clientsOf, clockOf, everyWrite } from '../../../shared/crdt/internals.ts';

export interface Digest {
  /** 16 bytes: 8 for the state vector, 8 for what is deleted. */
  bytes(): Uint8Array;
  /** Recomputes it from the whole document. */
  recount(): void;
  readonly dispose: Dispose;
}

const STATE = [0x243f6a88, 0x85a308d3] as const;
const DELETED = [0x13198a2e, 0x03707344] as const;

/**
 * Both halves are sums, so that order does not matter and parts can be taken off again. A deleted unit at `clock` counts
 * `at(clock + 1) - at(clock)`; a run of them is then the difference of its ends, however long and however split.
 */
export function createDigest(doc: Y.Doc): Digest {
  const sums = new Int32Array(4);
  const known = new Map<number, number>();

  const addState = (client: number, from: number, to: number) => {
    STATE.forEach((seed, lane) => {
      const before = from === 0 ? 0 : mix(client, from, seed);
      sums[lane] = (sums[lane] ?? 0) + mix(client, to, seed) - before;
    });
  };

  const addDeleted = (client: number, from: number, to: number) => {
    DELETED.forEach((seed, lane) => {
      sums[lane + 2] = (sums[lane + 2] ?? 0) + mix(client, to, seed) - mix(client, from, seed);
    });
  };

  /** Everything in the store that has not been counted yet, as it stands now. */
  const addNew = () => {
    for (const client of clientsOf(doc)) {
      const from = known.get(client) ?? 0;
      const to = clockOf(doc, client);
      if (to === from) continue;
      known.set(client, to);
      addState(client, from, to);
      everyWrite(doc, { client, clock: from }, ({ id, length, deleted }) => {
        if (deleted) addDeleted(client, Math.max(from, id.clock), id.clock + length);
        return true;
      });
    }
  };

  // New structs are read from the store, because those that arrive garbage-collected are in no delete set. Older ones are
  // in a delete set once. This runs after all transactions: an observer's reaches the store before the first has ended.
  const onDone = (_doc: Y.Doc, transactions: Y.Transaction[]) => {
    const before = transactions[0]?.beforeState;
    for (const transaction of transactions) {
      for (const [client, runs] of transaction.deleteSet.clients) {
        const old = Math.min(known.get(client) ?? 0, before?.get(client) ?? 0);
        for (const { clock, len } of runs) {
          const end = Math.min(clock + len, old);
          if (end > clock) addDeleted(client, clock, end);
        }
      }
    }
    addNew();
  };

  addNew();
  doc.on('afterAllTransactions', onDone);
  return {
    bytes: () => new Uint8Array(sums.slice().buffer),
    recount: () => {
      sums.fill(0);
      known.clear();
      addNew();
    },
    dispose: () => doc.off('afterAllTransactions', onDone),
  };
}

/** MurmurHash3's mixing over two numbers of up to 53 bits. */
function mix(client: number, clock: number, seed: number): number {
  let hash = seed;
  for (const word of [client, client / 0x1_0000_0000, clock, clock / 0x1_0000_0000]) {
    hash ^= Math.imul(rotate(Math.imul(word, 0xcc9e2d51), 15), 0x1b873593);
    hash = (Math.imul(rotate(hash, 13), 5) + 0xe6546b64) | 0;
  }
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

function rotate(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits));
}
