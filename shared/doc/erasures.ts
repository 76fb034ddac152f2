import type * as Y from 'yjs';
import type { Dispose } from '../base/disposer.ts';
import { valuesWithIds } from '../crdt/internals.ts';
import type { Instant } from '../domain/time.ts';
import { erasuresOf } from './schema.ts';

export interface Erasure {
  /** Of its note in the document. The client says who erased. */
  readonly id: Y.ID;
  readonly at: Instant;
}

export function readErasures(doc: Y.Doc): readonly Erasure[] {
  return valuesWithIds(erasuresOf(doc)).flatMap(({ id, value: at }) =>
    typeof at === 'number' && at >= 0 && at < Date.UTC(9000, 0) ? { id, at: at as Instant } : [],
  );
}

/** The last one that a user asked for. The notes that finish it have the same time. */
export function lastErasure(doc: Y.Doc): Erasure | undefined {
  const all = readErasures(doc);
  return all.find(({ at }) => at === all.at(-1)?.at);
}

/** Has every device and the relay erase again, because words of the last erasure arrived after it. */
export function repeatErasure(doc: Y.Doc): void {
  const last = readErasures(doc).at(-1);
  if (last) erasuresOf(doc).push([last.at]);
}

/** Calls with each new erasure that comes from somebody else. */
export function watchErasures(doc: Y.Doc, onErasure: (erasure: Erasure) => void): Dispose {
  let known = lastErasure(doc)?.at;
  const onChange = (_: unknown, { local }: Y.Transaction): void => {
    const erasure = lastErasure(doc);
    if (erasure && erasure.at !== known && !local) onErasure(erasure);
    known = erasure?.at;
  };
  erasuresOf(doc).observe(onChange);
  return () => erasuresOf(doc).unobserve(onChange);
}
