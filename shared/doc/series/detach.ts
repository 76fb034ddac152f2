import type * as Y from 'yjs';
import { SEED } from '../../crdt/ranks.ts';
import { forgetClosed } from '../closed/closed-items.ts';
import { metaOf } from '../schema.ts';
import { fieldOf, setField } from '../values.ts';
import { STANDING } from './untouched.ts';

/** For a copy, which must not stand in for its original, or count its tasks a second time. */
export function detachFromSeries(doc: Y.Doc): void {
  const meta = metaOf(doc);
  for (const name of ['repeat', 'seriesId', 'occurrence', 'closedIn', STANDING, SEED + STANDING])
    meta.delete(name);
  if (meta.get('kind') !== 'tasks') meta.delete('kind');
  forgetClosed(doc);
  if (fieldOf(meta, 'series') && meta.get('template') !== true) setField(meta, 'series', '');
}
