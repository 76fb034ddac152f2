// Devices that know different states of a series derive one meeting differently. Yjs keeps the entries of both seeds, and
// picks between their values by chance. Here the newer seed wins, and what a person wrote wins over both (RULES.md, D151).

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as Y from 'yjs';
import { namesWhere, valueIn } from '../../domain/fields/field.ts';
import { MEETING } from '../../domain/fields/tables.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { readRichText } from '../../text/crdt/read/read-rich-text.ts';
import { sameValue } from '../../text/flatten.ts';
import { isDerivedClient, writeDerived } from '../derived-writes.ts';
import { WRITER } from '../origins.ts';
import { readClaims } from '../people/read-claims.ts';
import { readRecord } from '../record.ts';
import { isEdited, isRemoved, markRemoved } from '../removal.ts';
import { type Entity, entityOf, metaOf, REMOVED, rootOf, SET_FIELDS, VALUE_FIELDS } from '../schema.ts';
import { seedRecord } from '../seed-record.ts';
import { fragment, writeRichText } from '../texts.ts';
import { rowsOf } from './plan-rows.ts';

/** People come last, because an item that goes may be all that names one of them. */
const ROOTS = ['logistics', 'days', 'blocks', 'items', 'people'] as const;
const META = namesWhere(MEETING, ({ carried }) => carried).filter((name) => name !== 'language');
const PLACE = ['order', 'day', 'block', 'parent'];
/** The app also sets these after seeding. */
const NOT_SEEDED = ['confidential', 'mergedInto'];

type Root = (typeof ROOTS)[number];
type Prints = Readonly<Record<string, unknown>>;

/** The state of a series document from which a meeting is derived. */
export interface Source {
  /** It grows with every change. */
  readonly revision: number;
  /** Every entity that the series has or had, as `root/id`. */
  readonly known: ReadonlySet<string>;
}

export function sourceOf(series: Y.Doc): Source {
  const clocks = [...series.store.clients.keys()].map((client) => Y.getState(series.store, client));
  const known = ROOTS.flatMap((root) => [...rootOf(series, root).keys()].map((id) => `${root}/${id}`));
  return { revision: clocks.reduce((sum, clock) => sum + clock, 0), known: new Set(known) };
}

/** By revision of the series, the fingerprints of what it gave this meeting. */
function seedsOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('seeds');
}

export function newestRevision(doc: Y.Doc): number {
  return Math.max(0, ...[...seedsOf(doc).keys()].map(Number).filter(Number.isSafeInteger));
}

export function noteSeed(doc: Y.Doc, revision: number, prints: Prints): void {
  seedsOf(doc).clear();
  seedsOf(doc).set(String(revision), prints);
}

/** Short hashes, so that the document keeps no second copy of any words. */
export function printsOf(record: MeetingRecord): Prints {
  const print = (value: unknown): string =>
    bytesToHex(sha256(utf8ToBytes(JSON.stringify(value)))).slice(0, 6);
  const rows = rowsOf(record);
  const preps = new Map(agendaItems(record.days).map(({ id, prep }) => [`items/${id}`, prep]));
  const agenda = rows.filter(({ root }) => root !== 'people');
  return Object.fromEntries([
    ['meta', print(META.map((name) => valueIn(record.meta, name)))],
    ['places', print(agenda.map(({ id, fields }) => [id, PLACE.map((name) => fields[name])]))],
    ...rows.flatMap(({ root, id, fields }) =>
      root === 'meta' ? [] : [[`${root}/${id}`, print([fields, preps.get(`${root}/${id}`)])]],
    ),
  ]);
}

/** Whether the meeting was derived in two ways by devices that did not know of each other. */
export function hasRivalSeeds(doc: Y.Doc): boolean {
  for (let at = metaOf(doc)._map.get('standing'); at?.left; at = at.left)
    if (!Y.compareIDs(at.origin, at.left.lastId)) return true;
  return false;
}

/** Makes the meeting read as its newest seed did. `record` supplies the values, where they are still those of that seed. */
export function settleSeeds(doc: Y.Doc, record: MeetingRecord, { known }: Source): void {
  const newest = seedsOf(doc).get(String(newestRevision(doc))) as Prints | undefined;
  if (!newest || !hasRivalSeeds(doc)) return;
  const seed = new Y.Doc();
  seedRecord(seed, record);
  const now = printsOf(record);
  const holds = (key: string): boolean => now[key] === newest[key];
  writeDerived(doc, (to) => {
    const joined = Object.values(readClaims(to)).map(({ person }): string => person);
    if (holds('meta')) settleValues(metaOf(to), metaOf(seed), META);
    for (const root of ROOTS) {
      const mentions = root === 'people' || root === 'items' ? mentionsIn(readRecord(to), root) : '';
      for (const id of rootOf(to, root).keys()) {
        const [key, entity, from] = [`${root}/${id}`, entityOf(to, root, id), entityOf(seed, root, id)];
        if (!entity) continue;
        if (from) {
          if (holds('places') && root !== 'people') settleValues(entity, from, PLACE);
          // A claim may have renamed its entry since.
          if (holds(key)) settleEntity(root, entity, from, joined.includes(id) ? ['name'] : []);
        } else if (known.has(key) && !(key in newest) && !mentions.includes(`"${id}"`)) {
          const isKept = isEdited(entity as Y.AbstractType<unknown>) || !isDerived(entity, REMOVED);
          if (!isKept && !isRemoved(entity)) markRemoved(entity);
        }
      }
    }
  });
  seed.destroy();
}

/** What keeps an item is its time or a comment, and what keeps a person is any reference. */
function mentionsIn(record: MeetingRecord, root: 'items' | 'people'): string {
  return JSON.stringify(root === 'items' ? [record.run, record.comments] : { ...record, people: [] });
}

function settleEntity(root: Root, entity: Entity, from: Entity, except: readonly string[]): void {
  const names = VALUE_FIELDS[root].filter((name) => ![...PLACE, ...NOT_SEEDED, ...except].includes(name));
  settleValues(entity, from, [...names, REMOVED]);
  for (const name of SET_FIELDS[root]) {
    const [set, wanted] = [entity.get(name), from.get(name)];
    if (set instanceof Y.Map && wanted instanceof Y.Map) settleValues(set, wanted, [...set.keys()]);
  }
  const [text, prep] = [fragment(entity.get('prep')), fragment(from.get('prep'))];
  if (!text || !prep || isEdited(text as Y.AbstractType<unknown>)) return;
  const wanted = readRichText(prep).doc;
  if (!sameValue(readRichText(text).doc, wanted)) writeRichText(text, wanted);
}

function settleValues(map: Entity, from: Entity, names: readonly string[]): void {
  for (const name of names) {
    if (!isDerived(map, name) || sameValue(map.get(name), from.get(name))) continue;
    if (from.has(name)) map.set(name, from.get(name));
    else map.delete(name);
  }
}

function isDerived(map: Entity, name: string): boolean {
  const last = map._map.get(name);
  return !last || isDerivedClient(last.id.client);
}

/** Writes again the values of people that a seed has just displaced. Yjs drops them once the transaction is over. */
export function keepEdits({ doc, changed, deleteSet, local }: Y.Transaction): void {
  if (local || !metaOf(doc).has('standing')) return;
  const writes: (() => unknown)[] = [];
  for (const [map, names] of changed as ReadonlyMap<unknown, ReadonlySet<string | null>>) {
    if (
      !(map instanceof Y.Map) ||
      (map !== metaOf(doc) && !ROOTS.some((root) => map.parent === rootOf(doc, root)))
    )
      continue;
    for (const name of names) {
      if (name === null || name === 'confidential') continue;
      let at = map._map.get(name) ?? null;
      let isRival = false;
      for (; at && isDerivedClient(at.id.client); at = at.left)
        isRival ||= at.left !== null && !Y.compareIDs(at.origin, at.left.lastId);
      if (!at || !isRival || !(at.content instanceof Y.ContentAny) || !Y.isDeleted(deleteSet, at.lastId))
        continue;
      const value: unknown = at.content.getContent().at(-1);
      writes.push(() => map.set(name, value));
    }
  }
  if (writes.length > 0) doc.transact(() => writes.map((write) => write()), WRITER);
}
