// A slot that was made from a list notes which line of the list each of its lines is a copy of (RULES.md, D46).

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as Y from 'yjs';
import { clockOf } from '../crdt/internals.ts';
import { isDerivedClient } from '../crdt/ranks.ts';
import type { ItemId } from '../domain/ids.ts';
import type { AgendaItem } from '../domain/meeting.ts';
import { type CharId, isCount, isTuples } from '../text/crdt/char-ids.ts';
import type { Clocks, SharedText } from '../text/crdt/model.ts';
import { indexOf } from '../text/crdt/read/text-index.ts';
import type { Draft } from '../text/crdt/write/draft.ts';
import { idOf } from '../text/crdt/write/edit-lines.ts';
import { type Fields, LAYOUT_FIELDS } from '../text/flatten.ts';
import { toInline } from '../text/runs.ts';
import { IMPORTED } from './origins.ts';
import { type Entity, entityOf, rootOf } from './schema.ts';
import { fieldOf } from './values.ts';

export const ITEM_TEXTS = ['prep', 'minutes'] as const;
export type TextName = (typeof ITEM_TEXTS)[number];

/** A line of the list, in the state in which it was copied. */
export interface Source {
  readonly line: string;
  readonly hash: string;
  readonly clocks: Clocks;
}

/** A line's fields without those that say where it stands. */
export function ownFields(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).filter(([name]) => name === 'type' || !LAYOUT_FIELDS.includes(name)),
  );
}

/** Of what a line says. A hash, so that erasing the words leaves none behind. */
export function hashOf({ fields, runs }: Draft): string {
  const content = [{ ...ownFields(fields), id: null }, toInline(runs, fields.type === 'codeBlock')];
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify(content))).subarray(0, 8));
}

export function sourceOf(text: SharedText, line: Draft): Source {
  const clocks = (line.origin?.segments ?? []).flatMap(({ strand }) => [
    ...indexOf(text).strand(strand).clocks,
  ]);
  return { line: idOf(line), hash: hashOf(line), clocks: clocks.sort((a, b) => a[0] - b[0] || a[1] - b[1]) };
}

/** Whether `later` is the same line, with the same words or in a state that has seen `earlier`. */
export function supersedes(later: Source, earlier: Source): boolean {
  if (later.line !== earlier.line) return false;
  const clocks = new Map(later.clocks);
  return (
    later.hash === earlier.hash ||
    earlier.clocks.every(([client, clock]) => clock <= (clocks.get(client) ?? -1))
  );
}

const PREFIX = 'source/';

/** `copy` is the line in the slot; `null` for the bullet that became its title. */
export function noteSource(slot: Entity, name: TextName, copy: string | null, source: Source): void {
  if (source.line === '' || copy === '') return;
  const key = copy ?? `title/${source.line}/${source.hash}`;
  slot.set(`${PREFIX}${name}/${key}`, JSON.stringify([source.line, source.hash, source.clocks]));
}

export function hasSources(slot: Entity): boolean {
  return [...slot.keys()].some((key) => key.startsWith(PREFIX));
}

/** By the line in the slot, which may have been deleted since. */
export function readSources(slot: Entity, name: TextName): Map<string, Source> {
  const prefix = `${PREFIX}${name}/`;
  const sources = new Map<string, Source>();
  for (const [key, value] of slot) {
    const source = key.startsWith(prefix) && typeof value === 'string' && parseSource(value);
    if (source) sources.set(key.slice(prefix.length), source);
  }
  return sources;
}

const conversionKey = (client: number | ''): string => `conversions/${client}`;
export const madeByKey = (client: number | ''): string => `madeBy${client}`;

export function wasConverted(item: Entity): boolean {
  return [...item.keys()].some((key) => key.startsWith(conversionKey('')));
}

/** The items that somebody gave their slots all at once. */
export function convertedRounds(doc: Y.Doc): ItemId[] {
  return [...rootOf(doc, 'items').keys()].filter((id): id is ItemId => {
    const item = entityOf(doc, 'items', id);
    return Boolean(item && wasConverted(item));
  });
}

/** Removed ones included, by id. */
export function slotsOf(doc: Y.Doc, round: ItemId): Entity[] {
  return [...rootOf(doc, 'items').keys()].sort().flatMap((id) => {
    const slot = entityOf(doc, 'items', id);
    return slot && fieldOf(slot, 'parent') === round ? [slot] : [];
  });
}

const SEEN = 'seen/';

/** The state vector of each converter. */
export function seenAtConversions(round: Entity): Map<number, number>[] {
  return [...round].flatMap(([key, value]) => {
    const seen = key.startsWith(SEEN) && parseJson(value);
    return isTuples(seen, 2) ? new Map(seen as Clocks) : [];
  });
}

/** Notes the clocks at which `convert` starts and ends, each before a peer can see what follows. No undo takes that back. */
export function noteConversion(doc: Y.Doc, round: Entity, convert: () => void): void {
  const note = (): void => {
    const clocks = [...conversionClocks(round, doc.clientID), clockOf(doc, doc.clientID)];
    doc.transact(() => round.set(conversionKey(doc.clientID), clocks), IMPORTED);
  };
  const seen = [...Y.decodeStateVector(Y.encodeStateVector(doc))].filter(
    ([client]) => !isDerivedClient(client),
  );
  doc.transact(() => round.set(`${SEEN}${doc.clientID}`, JSON.stringify(seen)), IMPORTED);
  note();
  try {
    convert();
  } finally {
    note();
  }
}

export function conversionClocks(round: Entity, client: number): number[] {
  const clocks = round.get(conversionKey(client));
  return Array.isArray(clocks) ? clocks.filter(isCount) : [];
}

/** Whether a deletion in the round's list moved its words to a slot. */
export function isMove(round: Entity, { client, clock }: CharId): boolean {
  return (
    isDerivedClient(client) || conversionClocks(round, client).filter((at) => at <= clock).length % 2 === 1
  );
}

/** The slots that hold the same line of a list as another one does. */
export function twinSlots(doc: Y.Doc, slots: readonly AgendaItem[]): AgendaItem[] {
  const lines = slots.map(({ id }) => {
    const slot = entityOf(doc, 'items', id);
    const sources = ITEM_TEXTS.flatMap((name) => (slot ? [...readSources(slot, name)] : []));
    return sources.map(([, { line }]) => line);
  });
  return slots.filter((_, i) =>
    lines.some((others, j) => i !== j && others.some((line) => lines[i]?.includes(line))),
  );
}

function parseSource(json: string): Source | null {
  const parsed = parseJson(json);
  const [line, hash, clocks]: unknown[] = Array.isArray(parsed) ? parsed : [];
  return typeof line === 'string' && typeof hash === 'string' && isTuples(clocks, 2)
    ? { line, hash, clocks: clocks as Clocks }
    : null;
}

function parseJson(json: unknown): unknown {
  try {
    return JSON.parse(String(json));
  } catch {
    return null;
  }
}
