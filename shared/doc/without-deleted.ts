// A meeting's history without what was deleted from it, for a file that still merges (RULES.md, D131 and D132).

import * as Y from 'yjs';
import { entriesOf, writerOf } from '../crdt/internals.ts';
import { isDerivedClient, SEED } from '../crdt/ranks.ts';
import { foldName } from '../domain/people/person-search.ts';
import { keyOf } from '../text/crdt/char-ids.ts';
import { conflictsIn } from '../text/crdt/conflicts.ts';
import { readRichText } from '../text/crdt/read/read-rich-text.ts';
import { layoutOf } from '../text/crdt/read/text-index.ts';
import { withholdText } from '../text/crdt/withhold.ts';
import { textOf } from '../text/runs.ts';
import { META_FIELDS } from './check-document.ts';
import { eraseCommentCopies } from './comments/erase-comments.ts';
import { claimsOf } from './people/read-claims.ts';
import { purgeDeletedText } from './purge.ts';
import { readRecord } from './record.ts';
import { FLOOR, isMarkCopy, isRemoved, KEPT, SHOWN } from './removal.ts';
import { takeOversOf } from './runners.ts';
import {
  ENTITY_ROOTS,
  type Entity,
  type EntityRoot,
  entityOf,
  metaOf,
  overviewOf,
  REMOVED,
  rootOf,
  textFieldsOf,
  VALUE_FIELDS,
} from './schema.ts';
import { STANDING } from './series/untouched.ts';
import { allTexts, fragment, OVERVIEW, writeRichText } from './texts.ts';
import { clearTicketCache } from './ticket-cache.ts';
import { checkVersion } from './upgrade.ts';
import { deleteCoveredValues, fieldOf, setField } from './values.ts';

/** What a deleted entity keeps: where it stood and what it belonged to. None of it is typed by a user. */
export const STRUCTURE = [
  // A withdrawn version's number stays taken.
  'number',
  ...[REMOVED, 'order', 'day', 'block', 'parent', 'kind', 'state', 'confidential'],
  ...['item', 'mergedInto', 'splitFrom', 'proposal', 'person', 'distinctFrom', 'anchor', 'topic'],
  ...[FLOOR, SHOWN, KEPT, STANDING],
];
/** These are also hidden with what they belong to (D43). */
const DEPENDENT: readonly EntityRoot[] = ['comments', 'attendance'];
const NAMED: readonly EntityRoot[] = ['people', 'next'];
const NO_DELETIONS = Uint8Array.of(0);

/** The document as one update. `null` where it would not read the same without deleted text, or some cannot be taken out. */
export function encodeWithoutDeleted(doc: Y.Doc): Uint8Array<ArrayBuffer> | null {
  if (checkVersion(doc) !== 'current') return null;
  const copy = decode(Y.encodeStateAsUpdate(doc));
  purgeDeletedText(
    copy,
    () => true,
    () => true,
  );
  copy.transact(() => eraseCommentCopies(copy));
  claimsOf(copy).clear();
  takeOversOf(copy).clear();
  clearTicketCache(copy);
  const isClean = withholdDeleted(copy, doc);
  // What was withheld is not listed as deleted, so whoever has it already keeps it.
  const state = withDeletions(copy, deletionsOf(doc));
  return isClean && readsTheSame(decode(state), doc) ? state : null;
}

/** Deletes from a purged `copy` all that `doc` does not show. False where something cannot be taken out. `parts`: see `Erasure`. */
export function withholdDeleted(
  copy: Y.Doc,
  doc: Y.Doc,
  {
    inShownTexts = (_entity: string): boolean => true,
    keepsDerived = false,
    isOnlyCopy = false,
    parts = null as ReadonlySet<string> | null,
  } = {},
): boolean {
  const { json, ids, values } = shownBy(doc);
  const isShown = (value: string): boolean => values.has(value);
  const isPart = parts ? (child: Y.Item): boolean => parts.has(keyOf(child.id)) : undefined;
  const folded = foldName(json);
  if (!keepsDerived && !parts) deleteCoveredValues(metaOf(copy), META_FIELDS);
  const outcomes = copy.transact((transaction) =>
    entitiesOf(copy).flatMap(({ root, id, entity }) => {
      const isGone = (isRemoved(entity) || DEPENDENT.includes(root)) && !ids.has(id);
      const isKept = (field: string): boolean =>
        keepsDerived && isDerivedClient(writerOf(entity, field) ?? 0);
      const texts = textFieldsOf(root, entity)
        // A series derives an item's minutes empty.
        .filter((field) => field === 'minutes' || !isKept(field))
        .flatMap((field) => fragment(entity.get(field)) ?? []);
      if (parts && !parts.has(id))
        return texts.map((text) => withholdText(transaction, text, isShown, isPart));
      const withheld = (isGone || inShownTexts(id) ? texts : []).map((text) =>
        withholdText(transaction, text, isGone ? null : isShown),
      );
      // The name under which somebody was added.
      const addedAs = entity.get('addedAs');
      if (
        NAMED.includes(root) &&
        !isKept('addedAs') &&
        typeof addedAs === 'string' &&
        !folded.includes(addedAs)
      )
        entity.delete('addedAs');
      // A colleague may have set the same field of a standing item apart, and would lose to the erased value.
      const isStanding = keepsDerived && !isOnlyCopy && entity.has(SEED + SHOWN);
      for (const [field, value] of [...entity])
        if (
          isGone &&
          !isStanding &&
          !STRUCTURE.includes(field.replace(SEED, '')) &&
          !(value instanceof Y.AbstractType || isKept(field) || isMarkCopy(field))
        )
          entity.delete(field);
      if (!keepsDerived)
        deleteCoveredValues(
          entity,
          VALUE_FIELDS[root].filter((field) => !STRUCTURE.includes(field)),
        );
      // Yjs keeps the key of a deleted entry, and a ticket is a key.
      const tickets = entity.get('tickets');
      return [...withheld, !(tickets instanceof Y.Map) || [...entriesOf(tickets).keys()].every(isShown)];
    }),
  );
  const isOverviewClean =
    !(parts || inShownTexts(OVERVIEW)) ||
    copy.transact((transaction) => withholdText(transaction, overviewOf(copy), isShown, isPart));
  return isOverviewClean && outcomes.every(Boolean);
}

/** Open conflicts included. */
export function readsTheSame(copy: Y.Doc, doc: Y.Doc): boolean {
  const { json, ids } = shownBy(doc);
  return JSON.stringify(readRecord(copy)) === json && rivalsIn(copy, ids) === rivalsIn(doc, ids);
}

function shownBy(doc: Y.Doc): { json: string; ids: ReadonlySet<unknown>; values: ReadonlySet<unknown> } {
  const [ids, values] = [new Set<unknown>([OVERVIEW]), new Set<unknown>()];
  const json = JSON.stringify(readRecord(doc), (key, value: unknown) => {
    (key === 'id' ? ids : values).add(value);
    return value;
  });
  return { json, ids, values };
}

/**
 * The document as one update, without the fetched titles of tickets; whoever has those keeps them. A fresh document
 * garbage-collects the deleted text that the open one keeps for undo.
 */
export function encodeWhole(doc: Y.Doc): Uint8Array<ArrayBuffer> {
  const copy = decode(Y.encodeStateAsUpdate(doc));
  clearTicketCache(copy);
  return withDeletions(copy, deletionsOf(doc));
}

/** The versions of all open conflicts in the entities that are shown. */
function rivalsIn(doc: Y.Doc, shown: ReadonlySet<unknown>): string {
  const lines = allTexts(doc)
    .filter(({ id }) => shown.has(id))
    .flatMap(({ text }) => layoutOf(text).lines);
  const readings = lines.flatMap((line) => conflictsIn(doc, line)).flatMap((conflict) => conflict.readings);
  return JSON.stringify(readings.map(({ chars, value }) => JSON.stringify([textOf(chars), value])).sort());
}

/**
 * After `doc` has merged two states: where one had an entity removed that is shown after all, that state may have been without
 * its content. Writes again what the other one has of it.
 */
export function restoreWithheld(doc: Y.Doc, states: readonly [Uint8Array, Uint8Array]): void {
  const sides = states.map((state) => decode(state));
  for (const [i, side] of sides.entries()) {
    const other = sides[1 - i] as Y.Doc;
    let whole: Y.Doc | undefined;
    for (const { root, id, entity: removed } of entitiesOf(side)) {
      const [entity, source] = [entityOf(doc, root, id), entityOf(other, root, id)];
      if (!entity || !source || isRemoved(entity) || !(isRemoved(removed) || DEPENDENT.includes(root)))
        continue;
      // A quotation may have been erased on purpose.
      for (const field of VALUE_FIELDS[root])
        if (field !== 'quote' && fieldOf(entity, field) === undefined && fieldOf(source, field) !== undefined)
          setField(entity, field, fieldOf(source, field));
      for (const field of textFieldsOf(root, entity)) {
        whole ??= decode(Y.encodeStateAsUpdate(other), withDeletions(side, NO_DELETIONS));
        const [text, all] = [fragment(entity.get(field)), fragment(entityOf(whole, root, id)?.get(field))];
        if (text && all) writeRichText(text, readRichText(all).doc);
      }
    }
  }
}

function entitiesOf(doc: Y.Doc): { root: EntityRoot; id: string; entity: Entity }[] {
  return ENTITY_ROOTS.flatMap((root) =>
    [...rootOf(doc, root).keys()].flatMap((id) => {
      const entity = entityOf(doc, root, id);
      return entity ? { root, id, entity } : [];
    }),
  );
}

export function decode(...updates: readonly Uint8Array[]): Y.Doc {
  const doc = new Y.Doc();
  for (const update of updates) Y.applyUpdate(doc, update);
  return doc;
}

/** An update is its structs and then its delete set. Without structs, the first part is one byte. */
function deletionsOf(doc: Y.Doc): Uint8Array {
  return Y.encodeStateAsUpdate(doc, Y.encodeStateVector(doc)).subarray(1);
}

function withDeletions(doc: Y.Doc, deletions: Uint8Array): Uint8Array<ArrayBuffer> {
  const structs = Y.encodeStateAsUpdate(doc).subarray(0, -deletionsOf(doc).length);
  const update = new Uint8Array(structs.length + deletions.length);
  update.set(structs);
  update.set(deletions, structs.length);
  return update;
}
