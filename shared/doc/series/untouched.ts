import type * as Y from 'yjs';
import { clientsOf, clockOf } from '../../crdt/internals.ts';
import { isDerivedClient, SEED } from '../../crdt/ranks.ts';
import { metaOf } from '../schema.ts';
import { fieldOf } from '../values.ts';

/** The name in `meta` that says which standing agenda the meeting was given: a seed, or a plain value up to schema 5. */
export const STANDING = 'standing';

/** Whether the meeting was derived from a standing agenda. */
export function isOccurrence(doc: Y.Doc): boolean {
  return metaOf(doc).has(SEED + STANDING) || metaOf(doc).has(STANDING);
}

/** Whether the document is a meeting that a series may write to. */
export function isInSeries(doc: Y.Doc): boolean {
  const meta = metaOf(doc);
  if (meta.has('kind') || meta.get('template') === true) return false;
  return isOccurrence(doc) || meta.has('seriesId') || Boolean(fieldOf(meta, 'series'));
}

/** A document that only derived writes have made. */
export function isUntouched(doc: Y.Doc): boolean {
  return clientsOf(doc).every(isDerivedClient);
}

export function followsSeries(doc: Y.Doc): boolean {
  return isOccurrence(doc) && isUntouched(doc);
}

/** A number that grows with every change of a series document. */
export function revisionOf(series: Y.Doc): number {
  return clientsOf(series).reduce((sum, client) => sum + clockOf(series, client), 0);
}
