// The version of a document's layout, and its migrations. A migration may only set fields to values that follow from
// the document alone: two peers who upgrade at once then write the same, and nothing gets in twice. It must not add to
// lists or make sets, texts or entities.

import type * as Y from 'yjs';
import { clockOf } from '../crdt/internals.ts';
import { putRanked, rankOf, TIERS } from '../crdt/ranks.ts';
import { UPGRADE } from './origins.ts';
import { ENTITY_ROOTS, metaOf, rootOf, runOf, SCHEMA_VERSION } from './schema.ts';

/** `broken` holds something, but no version of a meeting. */
export type VersionState = 'current' | 'older' | 'newer' | 'empty' | 'broken';

export interface Migration {
  /** The version this step makes of the one before. */
  readonly to: number;
  readonly run?: (doc: Y.Doc) => void;
}

/** More versions there will not be: a higher number is nonsense, and can be repaired. */
const LAST_VERSION = 9_999;

/** In order, one for each version after the first. */
export const UPGRADES: readonly Migration[] = [
  // Texts are written as strands. Old lines are read where they stand; the number alone keeps old apps from editing.
  { to: 2 },
  // Concurrent corrections are resolved on reading, and there are new marks and run events. An old app would misread them.
  { to: 3 },
  // New words are no longer rivals. An old app would hide some of them, and delete them with its next edit.
  { to: 4 },
  // A review stores its ticks and notes in its own meeting. An old app would show finished work as open.
  { to: 5 },
  // Seeds have keys of their own. The values of older occurrences are read where they stand.
  { to: 6 },
  // A meeting has an overview, and its run log a stored plan. An old app would publish without them, and not erase the overview.
  { to: 7 },
];

export function checkVersion(doc: Y.Doc, current: number = SCHEMA_VERSION): VersionState {
  const version = versionOf(doc);
  if (version === null) return isEmpty(doc) ? 'empty' : 'broken';
  if (version === current) return 'current';
  return version < current ? 'older' : 'newer';
}

/** Brings an older document up to date, in one transaction; leaves every other alone. Whether it did anything. */
export function upgrade(doc: Y.Doc, migrations: readonly Migration[] = UPGRADES): boolean {
  const due = pendingMigrations(doc, migrations);
  const target = due.at(-1)?.to;
  if (target === undefined) return false;
  doc.transact(() => {
    for (const { run } of due) run?.(doc);
    writeSchema(doc, target);
  }, UPGRADE);
  return true;
}

/** The write is ranked by the version, so that it beats a lower one whenever that arrives. It leaves an untouched meeting untouched. */
export function writeSchema(doc: Y.Doc, version: number = SCHEMA_VERSION): void {
  const [meta, client] = [metaOf(doc), rankOf(TIERS.anchor) + version];
  doc.transact((transaction) => {
    if (clockOf(doc, client) === 0) putRanked(transaction, client, meta, 'schema', version);
    // A repair has written an older version over it.
    if (meta.get('schema') !== version) meta.set('schema', version);
  }, UPGRADE);
}

function pendingMigrations(doc: Y.Doc, migrations: readonly Migration[]): readonly Migration[] {
  const version = versionOf(doc);
  return version === null ? [] : migrations.filter(({ to }) => to > version);
}

function versionOf(doc: Y.Doc): number | null {
  const version = metaOf(doc).get('schema');
  const isVersion = typeof version === 'number' && Number.isInteger(version) && version > 0;
  return isVersion && version <= LAST_VERSION ? version : null;
}

function isEmpty(doc: Y.Doc): boolean {
  const roots = ENTITY_ROOTS.map((root) => rootOf(doc, root).size);
  return metaOf(doc).size === 0 && runOf(doc).length === 0 && roots.every((size) => size === 0);
}
