// Which parts of a document a relay's log holds: a state vector plus a delete set, since deleting advances no clock.
// What to upload is always the document minus this, so there is no durable outbox that could disagree with the document.

import * as Y from 'yjs';
import { bisect } from '../../../shared/base/sorted.ts';
import { bringsNews, type Run, type UpdateFacts } from '../validation/read-update.ts';

export type Changes = Pick<UpdateFacts, 'runs' | 'deletes'>;

export interface Coverage {
  add(changes: Changes): void;
  has(changes: Changes): boolean;
  /** An update with all of the document that is not covered; `null` when there is nothing. */
  missing(doc: Y.Doc): Uint8Array | null;
  toChanges(): Changes;
}

/** `null` when it names changes that the document has lost since: then the log must be read again. */
export function restoreCoverage(changes: Changes, doc: Y.Doc): Coverage | null {
  if (bringsNews(doc, changes)) return null;
  const coverage = createCoverage();
  coverage.add(changes);
  return coverage;
}

export function createCoverage(): Coverage {
  const [written, deleted] = [createRangeSet(), createRangeSet()];
  const has = ({ runs, deletes }: Changes): boolean => runs.every(written.has) && deletes.every(deleted.has);
  return {
    has,
    add: ({ runs, deletes }) => {
      runs.forEach(written.add);
      deletes.forEach(deleted.add);
    },
    missing: (doc) => {
      if (has(changesOf(doc))) return null;
      const prefixes = written.all().filter(({ from }) => from === 0);
      const vector = new Map(prefixes.map(({ client, to }) => [client, to]));
      return Y.encodeStateAsUpdate(doc, Y.encodeStateVector(vector));
    },
    toChanges: () => ({ runs: written.all(), deletes: deleted.all() }),
  };
}

export function changesOf(doc: Y.Doc): Changes {
  const { sv, ds } = Y.snapshot(doc);
  return {
    runs: [...sv].map(([client, to]) => ({ client, from: 0, to })),
    deletes: [...ds.clients].flatMap(([client, items]) =>
      items.map(({ clock, len }) => ({ client, from: clock, to: clock + len })),
    ),
  };
}

export interface RangeSet {
  add(run: Run): void;
  has(run: Run): boolean;
  overlaps(run: Run): boolean;
  all(): Run[];
}

/** Per client, sorted ranges that neither overlap nor touch. */
export function createRangeSet(): RangeSet {
  const byClient = new Map<number, Run[]>();
  return {
    add: ({ client, from, to }) => {
      const runs = byClient.get(client) ?? [];
      byClient.set(client, runs);
      const start = bisect(runs, (each) => each.to < from);
      const merged = { client, from, to };
      let end = start;
      for (let run = runs[end]; run && run.from <= to; run = runs[++end]) {
        merged.from = Math.min(merged.from, run.from);
        merged.to = Math.max(merged.to, run.to);
      }
      runs.splice(start, end - start, merged);
    },
    has: ({ client, from, to }) => {
      const runs = byClient.get(client) ?? [];
      const run = runs[bisect(runs, (each) => each.to < to)];
      return run !== undefined && run.from <= from;
    },
    overlaps: ({ client, from, to }) => {
      const runs = byClient.get(client) ?? [];
      const run = runs[bisect(runs, (each) => each.to <= from)];
      return run !== undefined && run.from < to;
    },
    all: () => [...byClient.values()].flat(),
  };
}
