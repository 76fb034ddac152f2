// Keeps the order keys of a standing agenda from one revision to the next. An item that a person has moved in one meeting has a
// key of its own, which is in the right place only while its neighbours keep theirs.

import type * as Y from 'yjs';
import { compare } from '../../base/sorted.ts';
import { keysKeeping } from '../order-key.ts';
import { entityOf, PLAN_ROOTS, rootOf } from '../schema.ts';
import { fieldOf, setField } from '../values.ts';

/** The order keys of a document's entities, by `root/id`. */
export type OrderKeys = ReadonlyMap<string, unknown>;

export function readOrderKeys(doc: Y.Doc): OrderKeys {
  return new Map(
    PLAN_ROOTS.flatMap((root) =>
      [...rootOf(doc, root).keys()].map((id) => [`${root}/${id}`, fieldOf(entityOf(doc, root, id), 'order')]),
    ),
  );
}

/** Gives the lists of a freshly written `doc` as many of the `known` keys as their order allows. */
export function keepOrderKeys(doc: Y.Doc, known: OrderKeys): void {
  for (const root of PLAN_ROOTS) {
    const rows = [...rootOf(doc, root).keys()].flatMap((id) => {
      const entity = entityOf(doc, root, id);
      return entity?.has('order') ? { id, entity, order: String(fieldOf(entity, 'order')) } : [];
    });
    rows.sort((a, b) => compare(a.order, b.order));
    const lists = Map.groupBy(rows, ({ entity }) =>
      ['day', 'block', 'parent'].map((name) => fieldOf(entity, name)).join(),
    );
    for (const list of lists.values()) {
      const keys = keysKeeping(list.map(({ id }) => ({ id, key: known.get(`${root}/${id}`) })));
      for (const [at, { entity }] of list.entries()) setField(entity, 'order', keys[at]);
    }
  }
}
