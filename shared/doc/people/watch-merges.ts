// Reports the merges of people that are made or taken back on this device, by a command or by undo.

import * as Y from 'yjs';
import type { Dispose } from '../../base/disposer.ts';
import type { PersonId } from '../../domain/ids.ts';
import { LOCAL } from '../origins.ts';
import * as read from '../read-fields.ts';
import { entityOf, rootOf } from '../schema.ts';
import { fieldOf } from '../values.ts';

export interface Merge {
  readonly id: PersonId;
  /** `null`: it is an entry of its own again. */
  readonly into: PersonId | null;
}

export function watchMerges(doc: Y.Doc, onMerges: (merges: readonly Merge[]) => void): Dispose {
  const people = rootOf(doc, 'people');
  const observe: Parameters<typeof people.observeDeep>[0] = (events, { origin }) => {
    if (origin !== LOCAL && !(origin instanceof Y.UndoManager)) return;
    const merges = events.flatMap(({ path, keys }): Merge[] => {
      if (path.length !== 1 || !keys.has('mergedInto')) return [];
      const id = path[0] as PersonId;
      return [
        { id, into: (read.text(fieldOf(entityOf(doc, 'people', id), 'mergedInto')) as PersonId) || null },
      ];
    });
    if (merges.length > 0) onMerges(merges);
  };
  people.observeDeep(observe);
  return () => people.unobserveDeep(observe);
}
