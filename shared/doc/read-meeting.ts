// The document as a Meeting: once (readMeeting), or kept up to date (watchMeeting). After a transaction only the
// entities it changed are read again; texts are neither watched nor walked, the editor is their view.

import type * as Y from 'yjs';
import type { Dispose } from '../base/disposer.ts';
import { keyOfType } from '../crdt/internals.ts';
import { rankOfSchema5 } from '../crdt/ranks.ts';
import type { Meeting } from '../domain/meeting.ts';
import { arrange } from './arrange.ts';
import { readRun } from './read-run.ts';
import { type RowChange, rearrange } from './rearrange.ts';
import { floorOf, isMarked } from './removal.ts';
import { type RowOf, type Rows, readMeta, readRow, readRows } from './rows.ts';
import { ENTITY_ROOTS, type EntityRoot, entityOf, isTextField, metaOf, rootOf, runOf } from './schema.ts';
import { share } from './share.ts';

type SharedType = Y.Transaction['changed'] extends Map<infer T, unknown> ? T : never;

/** Everything but the texts. Safe on any document: what cannot be read is left out or reads as its default. */
export function readMeeting(doc: Y.Doc): Meeting {
  return arrange(readRows(doc));
}

/** Calls back once for each transaction that changed the meeting; unchanged parts keep their identity. */
export function watchMeeting(
  doc: Y.Doc,
  onChange: (meeting: Meeting) => void,
): { readonly current: Meeting; readonly dispose: Dispose } {
  const names = new Map<unknown, EntityRoot | 'meta' | 'run'>();
  for (const root of ENTITY_ROOTS) names.set(rootOf(doc, root), root);
  names.set(metaOf(doc), 'meta').set(runOf(doc), 'run');
  const rows = readRows(doc);
  let current = arrange(rows);
  let seeds = seedState(doc);
  const onTransaction = (transaction: Y.Transaction): void => {
    const changes: Change[] = [];
    const before = seeds;
    seeds = seedState(doc);
    if (seeds !== before) {
      Object.assign(rows, readRows(doc));
      changes.push({ root: 'meta' });
    }
    for (const [type, keys] of transaction.changed) {
      const at = locate(type);
      const root = names.get(at.root);
      if (root === undefined) continue;
      const ids = at.id === null ? keys : [at.id];
      changes.push(...refresh(doc, rows, root, ids, at.field));
    }
    if (changes.length === 0) return;
    const quick = changes.every(isOfItem) ? rearrange(current, rows, changes) : null;
    const next = quick ?? share(current, arrange(rows));
    if (next === current) return;
    current = next;
    onChange(next);
  };
  doc.on('afterTransaction', onTransaction);
  return {
    get current() {
      return current;
    },
    dispose: () => doc.off('afterTransaction', onTransaction),
  };
}

/** What decides for every entity which of its seeds count. */
function seedState(doc: Y.Doc): string {
  return `${floorOf(doc)} ${rankOfSchema5(doc)}`;
}

/** Where in the document a changed type is. Goes up only, which stays cheap in the longest text. */
function locate(type: SharedType): {
  root: SharedType;
  id: string | null;
  field: string | null;
} {
  let [root, id, field]: [SharedType, string | null, string | null] = [type, null, null];
  for (let parent = root.parent; parent; parent = root.parent) {
    field = id;
    id = keyOfType(root);
    root = parent;
  }
  return { root, id, field };
}

/** What reads differently now. */
type Change = RowChange | { readonly root: 'meta' | 'run' };

function isOfItem(change: Change): change is RowChange<'items'> {
  return change.root === 'items';
}

/** Reads changed entities again. */
function refresh(
  doc: Y.Doc,
  rows: Rows,
  root: EntityRoot | 'meta' | 'run',
  ids: Iterable<string | null>,
  field: string | null,
): readonly Change[] {
  if (root !== 'meta' && root !== 'run')
    return [...ids].flatMap((id) => (id === null ? [] : (refreshRow(doc, rows, root, id, field) ?? [])));
  if (root === 'meta') rows.meta = readMeta(doc);
  // An activity in `meta` may overrule an End.
  rows.run = readRun(runOf(doc));
  return [{ root }];
}

function refreshRow<R extends EntityRoot>(
  doc: Y.Doc,
  rows: Rows,
  root: R,
  id: string,
  field: string | null,
): RowChange<R> | null {
  const known = rows[root] as Map<string, RowOf[R]>;
  // A word written into a removed entity brings it back, and away again with the word; in any other it changes nothing here.
  const isText = field !== null && isTextField(root, field);
  const entity = isText ? entityOf(doc, root, id) : null;
  if (entity && !isMarked(entity)) return null;
  const before = known.get(id);
  // An item that only goes to another place stays the same item.
  const after = share(before, readRow(doc, root, id) ?? undefined);
  if (after === before) return null;
  if (after) known.set(id, after);
  else known.delete(id);
  return { root, before, after };
}
