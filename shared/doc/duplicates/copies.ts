// What commands need in order to treat the copies of an entity as one.

import type * as Y from 'yjs';
import { isRemoved, markRemoved } from '../removal.ts';
import { type Row, type RowOf, readRow } from '../rows.ts';
import { type Entity, type EntityRoot, entityOf, rootOf } from '../schema.ts';
import {
  type Aliases,
  aliasesIn,
  areDistinct,
  type Copies,
  groupCopies,
  isMergedRoot,
  type MergedRoot,
} from './group.ts';

/**
 * The fields that let a new entity merge with one that somebody else adds under the same key. Those already in the
 * document are excluded: a second one beside them is intended.
 */
export function additionFields(doc: Y.Doc, root: MergedRoot, addedAs: string): Record<string, string> {
  if (addedAs === '') return {};
  const known = rowsAddedAs(doc, root, addedAs).map(({ id }) => id);
  return { addedAs, ...(known.length > 0 && { distinctFrom: known.join(' ') }) };
}

export function aliasesOf(doc: Y.Doc, root: EntityRoot): Aliases {
  return aliasesIn(isMergedRoot(root) ? groupsAmong(doc, root, rowsAddedAs(doc, root)) : []);
}

/** A dialog that was open during a merge may still hold the id of a copy. */
export function canonicalId(doc: Y.Doc, root: EntityRoot, id: string): string {
  return aliasesOf(doc, root).get(id) ?? id;
}

/** Whether a stored reference means the entity `id`. */
export function isSame(aliases: Aliases, reference: unknown, id: string): boolean {
  return typeof reference === 'string' && (aliases.get(reference) ?? reference) === (aliases.get(id) ?? id);
}

/** Runs `edit` on the entity and each of its copies. Call it inside a command. */
export function editCopies(doc: Y.Doc, root: EntityRoot, id: string, edit: (entity: Entity) => void): void {
  const own = entityOf(doc, root, id);
  const addedAs = own?.get('addedAs');
  if (!isMergedRoot(root) || typeof addedAs !== 'string') {
    if (own) edit(own);
    return;
  }
  const rows = rowsAddedAs(doc, root, addedAs);
  const isOwn = (row: Row): boolean => row.id === id;
  const copies = groupsAmong(doc, root, rows).find((group) => group.some(isOwn)) ?? rows.filter(isOwn);
  const others = rows.filter((row) => !copies.includes(row));
  for (const [index, copy] of copies.entries()) {
    const entity = entityOf(doc, root, copy.id);
    if (!entity) continue;
    // What the editor sees as two stays two, even if this edit gives them the same name or date.
    const apart = others.filter((other) => !areDistinct(copy, other)).map((other) => other.id);
    if (apart.length > 0)
      entity.set('distinctFrom', [...(copy.addition?.distinctFrom ?? []), ...apart].join(' '));
    edit(entity);
    // A removed copy follows a rename, so that references to it keep resolving, but stays removed.
    if (index > 0 && copy.removed && !isRemoved(entity)) markRemoved(entity);
  }
}

function groupsAmong<R extends MergedRoot>(
  doc: Y.Doc,
  root: R,
  rows: readonly RowOf[R][],
): Copies<RowOf[R]>[] {
  return groupCopies(root, rows, root === 'blocks' ? aliasesOf(doc, 'days') : undefined);
}

/** Without `key`: under any. */
function rowsAddedAs<R extends MergedRoot>(doc: Y.Doc, root: R, key?: string): RowOf[R][] {
  const rows: RowOf[R][] = [];
  for (const id of rootOf(doc, root).keys()) {
    const addedAs = entityOf(doc, root, id)?.get('addedAs');
    const row = addedAs !== undefined && addedAs === (key ?? addedAs) ? readRow(doc, root, id) : null;
    if (row) rows.push(row);
  }
  return rows;
}
