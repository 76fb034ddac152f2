import type * as Y from 'yjs';
import { metaOf } from '../schema.ts';

/** For a copy, which must not stand in for its original, or count its tasks a second time. */
export function detachFromSeries(doc: Y.Doc): void {
  const meta = metaOf(doc);
  for (const name of ['repeat', 'seriesId', 'occurrence', 'standing']) meta.delete(name);
  if (meta.get('kind') === 'series') meta.delete('kind');
  if (meta.get('series') && meta.get('template') !== true) meta.set('series', '');
}
