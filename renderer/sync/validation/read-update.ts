// Walks over a Yjs update (format V1) without building anything of it: is it well formed, what does it bring, what must
// be there before. Yjs itself allocates by counts that a hostile sender may state freely, and finds some errors only with
// half of the update in the document.

import * as decoding from 'lib0/decoding';
import type * as Y from 'yjs';
import { clockOf, everyWrite } from '../../../shared/crdt/internals.ts';
import { count, readContent, skipString, TYPE } from './read-content.ts';

/** Clocks `from` to before `to` of one client. */
export interface Run {
  readonly client: number;
  readonly from: number;
  readonly to: number;
}

export interface Id {
  readonly client: number;
  readonly clock: number;
}

/** Where a struct stands: next to `to` or in it; `null`: in a root, or it says nothing. */
export interface Place {
  readonly clock: number;
  readonly end: number;
  readonly to: Id | null;
  readonly inside: boolean;
}

export interface UpdateFacts {
  /** What is written, without gaps within a run; runs of one client in order. */
  readonly runs: readonly Run[];
  /** The parts of `runs` that come with their content, unlike those that were deleted and garbage-collected. */
  readonly contents: readonly Run[];
  readonly deletes: readonly Run[];
  /** Per client the highest clock that something in it stands next to or in. */
  readonly needs: ReadonlyMap<number, number>;
  /** By client, in order. */
  readonly places: ReadonlyMap<number, readonly Place[]>;
  /** Those that others can stand in. */
  readonly types: readonly Id[];
}

interface Found {
  readonly runs: Run[];
  readonly contents: { client: number; from: number; to: number }[];
  readonly needs: Map<number, number>;
  readonly places: Map<number, Place[]>;
  readonly types: Id[];
}

/** `null`: not a valid update. */
export function readUpdate(update: Uint8Array): UpdateFacts | null {
  try {
    const decoder = decoding.createDecoder(update);
    const found: Found = { runs: [], contents: [], needs: new Map(), places: new Map(), types: [] };
    for (let clients = count(decoder); clients > 0; clients -= 1) readStructs(decoder, found);
    const deletes = readDeletes(decoder);
    return decoding.hasContent(decoder) ? null : { ...found, deletes };
  } catch (error) {
    // lib0 throws Error at the end of the bytes and at numbers too large, typed arrays throw RangeError.
    if (error instanceof Error) return null;
    throw error;
  }
}

/**
 * Each client once, its runs in order, as Yjs writes them: both Yjs and `bringsNews` walk over all that a run covers, and
 * 10,000 runs over the same 20,000 clocks took seconds.
 */
function readDeletes(decoder: decoding.Decoder): Run[] {
  const deletes: Run[] = [];
  const seen = new Set<number>();
  for (let clients = count(decoder); clients > 0; clients -= 1) {
    const client = decoding.readVarUint(decoder);
    if (seen.has(client)) throw new Error('A client twice');
    seen.add(client);
    let end = 0;
    for (let left = count(decoder); left > 0; left -= 1) {
      const from = decoding.readVarUint(decoder);
      if (from < end) throw new Error('Runs that overlap');
      end = later(from, decoding.readVarUint(decoder));
      deletes.push({ client, from, to: end });
    }
  }
  return deletes;
}

function readStructs(decoder: decoding.Decoder, { runs, contents, needs, places, types }: Found): void {
  let left = count(decoder);
  const client = decoding.readVarUint(decoder);
  if (places.has(client)) throw new Error('A client twice');
  const own: Place[] = [];
  places.set(client, own);
  let clock = decoding.readVarUint(decoder);
  let from = clock;
  const readId = (): Id => {
    const of = decoding.readVarUint(decoder);
    const at = decoding.readVarUint(decoder);
    // Nothing stands next to what its own client wrote later. Yjs would stop in the middle.
    if (of === client && at >= clock) throw new Error('A reference to the future');
    if (of !== client || at < from) needs.set(of, Math.max(at, needs.get(of) ?? 0));
    return { client: of, clock: at };
  };
  for (; left > 0; left -= 1) {
    const info = decoding.readUint8(decoder);
    const kind = info & 31;
    if (kind === 10) {
      if (clock > from) runs.push({ client, from, to: clock });
      clock = later(clock, decoding.readVarUint(decoder));
      from = clock;
      continue;
    }
    let to: Id | null = null;
    let inside = false;
    if (kind !== 0) {
      const left = info & 128 ? readId() : null;
      const right = info & 64 ? readId() : null;
      to = left ?? right;
      if (!to) {
        inside = decoding.readVarUint(decoder) !== 1;
        if (inside) to = readId();
        else skipString(decoder);
        if (info & 32) skipString(decoder);
      }
    }
    const length = kind === 0 ? decoding.readVarUint(decoder) : readContent(decoder, kind);
    if (length === 0) throw new Error('A struct without length');
    if (kind === TYPE) types.push({ client, clock });
    const end = later(clock, length);
    own.push({ clock, end, to, inside });
    // Kinds 0 and 1 stand for deleted content.
    if (kind > 1) {
      const last = contents.at(-1);
      if (last?.client === client && last.to === clock) last.to = end;
      else contents.push({ client, from: clock, to: end });
    }
    clock = end;
  }
  if (clock > from) runs.push({ client, from, to: clock });
}

function later(clock: number, length: number): number {
  const end = clock + length;
  if (!Number.isSafeInteger(end)) throw new Error('Clock too large');
  return end;
}

/** Everything it builds on is in the document: Yjs takes all of it in at once. */
export function isReady(doc: Y.Doc, { runs, deletes, needs }: UpdateFacts): boolean {
  const reach = new Map<number, number>();
  const reachOf = (client: number) => reach.get(client) ?? clockOf(doc, client);
  for (const { client, from, to } of runs) {
    if (from > reachOf(client)) return false;
    reach.set(client, Math.max(to, reachOf(client)));
  }
  for (const [client, clock] of needs) if (clock >= reachOf(client)) return false;
  return deletes.every(({ client, to }) => to <= reachOf(client));
}

/** Something of it is not in the document yet. */
export function bringsNews(doc: Y.Doc, { runs, deletes }: Pick<UpdateFacts, 'runs' | 'deletes'>): boolean {
  if (runs.some(({ client, to }) => to > clockOf(doc, client))) return true;
  return deletes.some(({ client, from, to }) => {
    if (from >= clockOf(doc, client)) return to > from;
    return (
      to > clockOf(doc, client) || !everyWrite(doc, { client, clock: from }, ({ deleted }) => deleted, to)
    );
  });
}
