// Writes a meeting's seeds (values.ts): the standing agenda, changes that spread from other meetings, and the plan that was held.
//
// A *complete* seed gives every field of the plan, and sets the meeting's *floor* to its rank. An entity is shown while its seed
// `shown` is not below the floor (removal.ts), so whatever only a lower seed has added goes, without having been known.

import * as Y from 'yjs';
import { orderOf, rankOf, rankOfSchema5, SEED, seedOf, TIERS, tierOf } from '../../crdt/ranks.ts';
import { namesWhere } from '../../domain/fields/field.ts';
import { MEETING } from '../../domain/fields/tables.ts';
import type { PersonId } from '../../domain/ids.ts';
import type { MeetingRecord, Person } from '../../domain/meeting.ts';
import { findPerson } from '../../domain/people/aliases.ts';
import { type Instant, MINUTE } from '../../domain/time.ts';
import { readRichText } from '../../text/crdt/read/read-rich-text.ts';
import { STRANDS, seededStrands } from '../../text/crdt/read/seeded.ts';
import { type Entry, hashedUpdate, writeDerived, writeRanked } from '../derived-writes.ts';
import { addEntity, shellOf } from '../entity.ts';
import { IMPORTED, WRITER } from '../origins.ts';
import { readClaims } from '../people/read-claims.ts';
import { writeRecord } from '../record.ts';
import { DROPPED, FLOOR, floorOf, isRemoved, SHOWN } from '../removal.ts';
import {
  type Entity,
  type EntityRoot,
  entityOf,
  metaOf,
  PLAN_ROOTS,
  rootOf,
  SET_FIELDS,
  VALUE_FIELDS,
} from '../schema.ts';
import { entityIn } from '../seed-record.ts';
import { hasSources } from '../slot-sources.ts';
import { fragment, writeRichText } from '../texts.ts';
import { writeSchema } from '../upgrade.ts';
import { fieldOf, isOwnValue, isSeedable, membersIn } from '../values.ts';
import { keepOrderKeys, type OrderKeys } from './order.ts';
import { followsSeries, isInSeries, STANDING } from './untouched.ts';

const META = [...namesWhere(MEETING, ({ carried }) => carried), 'seriesLanguage'];
/** A seed may delete a person's value in these (`restateFields`), so that value is fixed as well. */
const RESTATED = ['voting', 'name', 'kind', 'start'];

/** The state of a series from which a meeting is derived. */
export interface Standing {
  /** A hash of the record. */
  readonly version: string;
  /** It grows with every change of the series. */
  readonly revision: number;
  /** The meeting's date has passed. */
  readonly isLate: boolean;
  /** The entries that the series has merged into others. */
  readonly merged: readonly (Person & { readonly mergedInto: PersonId })[];
  /** The series' order keys, beside which people's own keys stay in place from one revision to the next. */
  readonly orderKeys: OrderKeys;
}

/** Gives an empty or untouched occurrence what its series has now, unless a colleague's device knew more. */
export function seedStanding(doc: Y.Doc, record: MeetingRecord, standing: Standing): void {
  const rank = rankFor(doc, standing);
  if (rank === null) return;
  const source = new Y.Doc();
  writeRecord(source, record);
  keepOrderKeys(source, standing.orderKeys);
  // A device that has missed a merge lists the entry again. It then reads as the person into whom it was merged.
  for (const { id, name, kind, mergedInto } of standing.merged)
    if (findPerson(record.people, mergedInto) && !entityOf(source, 'people', id))
      addEntity(source, 'people', id, { name, kind, mergedInto });
  const write = (): void => {
    if (metaOf(doc).size === 0)
      for (const [name, value] of metaOf(source))
        if (name !== 'schema' && !META.includes(name))
          Y.applyUpdate(
            doc,
            hashedUpdate([], (to) => metaOf(to).set(name, value)),
          );
    writeSchema(doc);
    const joined = Object.values(readClaims(doc)).map(({ person }): string => person);
    const left = entitiesOf(doc, ['people']).filter(
      ({ id }) => !entityOf(source, 'people', id) && !joined.includes(id),
    );
    writeRanked(doc, rank, [
      seed(metaOf(doc), FLOOR, rank),
      seed(metaOf(doc), STANDING, { version: standing.version, revision: standing.revision }),
      ...valueSeeds(metaOf(doc), metaOf(source), META),
      ...entitiesOf(source).flatMap(({ root, id, entity }) => seedEntity(doc, root, id, entity, rank)),
      ...left.map(({ entity }) => seed(entity, SHOWN, DROPPED)),
    ]);
  };
  Y.transact(doc, write, IMPORTED, false);
  source.destroy();
}

/** `null` if the meeting has this standing agenda already, or a newer one. */
function rankFor(doc: Y.Doc, { version, revision, isLate }: Standing): number | null {
  const known = Object(seedOf(metaOf(doc), STANDING));
  const floor = Math.max(floorOf(doc), rankOfSchema5(doc));
  const tier = isLate ? TIERS.late : TIERS.standing;
  if (floor === 0) return rankOf(tier, revision);
  const isNews = known.version !== version && revision >= (known.revision ?? orderOf(floor));
  // One revision gives another record when the language of the latest minutes has changed.
  return isNews && tierOf(floor) <= tier ? rankOf(tier, Math.max(revision, orderOf(floor) + 1)) : null;
}

/** Whether the series has changed since it gave the meeting its standing agenda. */
export function isBehind(doc: Y.Doc, revision: number): boolean {
  return revision > (Object(seedOf(metaOf(doc), STANDING)).revision ?? orderOf(rankOfSchema5(doc)));
}

/** Adds the entity and its preparation notes, and returns its seeds. */
function seedEntity(doc: Y.Doc, root: EntityRoot, id: string, from: Entity, rank: number): readonly Entry[] {
  const shell = shellOf(root, id);
  if (!entityOf(doc, root, id)) Y.applyUpdate(doc, shell);
  const entity = entityIn(doc, root, id);
  if (from.get('confidential') === true && entity.get('confidential') !== true)
    Y.applyUpdate(
      doc,
      hashedUpdate([shell], (to) => entityIn(to, root, id).set('confidential', true)),
    );
  const entries = [seed(entity, SHOWN, rank), ...entitySeeds(root, entity, from)];
  const [text, prep] = [fragment(entity.get('prep')), fragment(from.get('prep'))];
  if (!text) return entries;
  const strands: string[] = [];
  if (prep?.length) {
    const write = (to: Y.Doc): void => {
      const copy = entityIn(to, root, id).get('prep') as Y.XmlFragment;
      writeRichText(copy, readRichText(prep).doc);
      strands.splice(0, Infinity, ...seededStrands(copy));
    };
    Y.applyUpdate(doc, hashedUpdate([shell], write, rankOf(TIERS.anchor)));
  }
  return [...entries, seed(text, STRANDS, strands)];
}

/** Makes an edit that comes from another meeting, or from the series. It yields to people's values, and to the plan that was held. */
export function writeAsSeed<T>(doc: Y.Doc, edit: (doc: Y.Doc) => T): T {
  if (!isInSeries(doc)) return edit(doc);
  const results: T[] = [];
  // An untouched occurrence goes on following its series in these fields too.
  const rank = followsSeries(doc) ? null : Math.max(rankOf(TIERS.change), floorOf(doc));
  writeDerived(doc, (to) => results.push(edit(to)), rank);
  return results.at(-1) as T;
}

export function isPlanFixed(doc: Y.Doc): boolean {
  return floorOf(doc) >= rankOf(TIERS.minuted);
}

/**
 * Fixes the plan and the people as they are shown, and the name that the series has by now. Of two starts that were made apart,
 * the earlier one counts.
 */
export function fixPlan(doc: Y.Doc, startedAt: Instant | null = null, seriesName = ''): void {
  const tier = startedAt === null ? TIERS.minuted : Math.max(TIERS.started, tierOf(floorOf(doc)) + 1);
  const order = startedAt === null ? 0 : 2 ** 24 - 1 - (Math.floor(startedAt / MINUTE) % 2 ** 24);
  const meta = metaOf(doc);
  const series = seriesName || fieldOf(meta, 'series');
  if (isOwnValue(meta, 'series') && fieldOf(meta, 'series') !== series)
    doc.transact(() => meta.delete('series'), WRITER);
  writeRanked(doc, rankOf(tier, order), [
    seed(meta, FLOOR, rankOf(tier)),
    ...valueSeeds(
      meta,
      meta,
      META.filter((name) => name !== 'series'),
    ),
    seed(meta, 'series', series),
    ...entitiesOf(doc).flatMap(({ root, entity }) => fixedSeeds(root, entity, rankOf(tier))),
  ]);
}

/** Marks an entry that the app has added to the people, so that it goes if the meeting was held without it. */
export function seedJoined(doc: Y.Doc, entity: Entity): void {
  const floor = floorOf(doc);
  if (!isInSeries(doc)) return;
  if (isPlanFixed(doc))
    writeRanked(doc, floor, [seed(entity, SHOWN, floor), ...entitySeeds('people', entity, entity)]);
  else writeRanked(doc, rankOf(TIERS.anchor), [seed(entity, SHOWN, rankOf(TIERS.change))]);
}

function fixedSeeds(root: EntityRoot, entity: Entity, floor: number): readonly Entry[] {
  // A slot that was made of a list still takes that list's late edits.
  if (hasSources(entity)) return [];
  const text = fragment(entity.get('prep'));
  return [
    ...(isRemoved(entity) ? [] : [seed(entity, SHOWN, floor)]),
    ...entitySeeds(root, entity, entity),
    ...(text ? [seed(text, STRANDS, seededStrands(text))] : []),
  ];
}

function entitySeeds(root: EntityRoot, entity: Entity, from: Entity): readonly Entry[] {
  const isSeedOnly = entity === from;
  return [
    ...valueSeeds(entity, from, VALUE_FIELDS[root].filter(isSeedable)),
    ...SET_FIELDS[root].map((name) => seed(entity, name, [...membersIn(from, name, { isSeedOnly })])),
  ];
}

function valueSeeds(entity: Entity, from: Entity, names: readonly string[]): readonly Entry[] {
  return names
    .filter((name) => !isOwnValue(entity, name) || RESTATED.includes(name))
    .map((name) => seed(entity, name, fieldOf(from, name)));
}

function seed(type: Entry[0], name: string, value: unknown): Entry {
  return [type, SEED + name, value];
}

function entitiesOf(
  doc: Y.Doc,
  roots: readonly EntityRoot[] = PLAN_ROOTS,
): readonly { root: EntityRoot; id: string; entity: Entity }[] {
  return roots.flatMap((root) =>
    [...rootOf(doc, root).keys()].sort().flatMap((id) => {
      const entity = entityOf(doc, root, id);
      return entity ? { root, id, entity } : [];
    }),
  );
}
