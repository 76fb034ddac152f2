// Turning a list into a round copies its lines. An edit made apart, a second conversion or an undo can leave a line in the list and
// in its slot, or twice in the slot. Here the slot gets the latest version, once (RULES.md, D46).

import type * as Y from 'yjs';
import { compare } from '../base/sorted.ts';
import type { ItemId } from '../domain/ids.ts';
import { conflictsIn } from '../text/crdt/conflicts.ts';
import type { SharedText } from '../text/crdt/model.ts';
import { baseOrder } from '../text/crdt/read/order.ts';
import { indexOf, layoutOf } from '../text/crdt/read/text-index.ts';
import { type Draft, newDraft } from '../text/crdt/write/draft.ts';
import { editLines, idOf, removeLines, shownDrafts } from '../text/crdt/write/edit-lines.ts';
import { containersOf, type Fields } from '../text/flatten.ts';
import { deletedCopies, shortenedCopies } from './deleted-copies.ts';
import { writeDerived } from './derived-writes.ts';
import { isRemoved } from './removal.ts';
import { type Entity, entityOf } from './schema.ts';
import { entityIn } from './seed-record.ts';
import {
  hashOf,
  hasSources,
  ITEM_TEXTS,
  madeByKey,
  noteSource,
  ownFields,
  readSources,
  type Source,
  slotsOf,
  sourceOf,
  supersedes,
  type TextName,
  wasConverted,
} from './slot-sources.ts';
import { fragment, itemText } from './texts.ts';
import { checkVersion } from './upgrade.ts';
import { fieldOf, setField } from './values.ts';

/** A line that the slot has or is to get. */
interface Entry {
  readonly draft: Draft;
  readonly source: Source | undefined;
}

/** False if there was nothing to do. Without `movesLines`, the list is left as it is. */
export function mergeSlots(doc: Y.Doc, round: ItemId, { movesLines = true } = {}): boolean {
  const names = ITEM_TEXTS.filter((name) => mergesOf(doc, round, name, movesLines).length > 0);
  if ((names.length === 0 && keptByUndo(doc, round).length === 0) || checkVersion(doc) === 'newer')
    return false;
  writeDerived(doc, (copy) => {
    for (const slot of keptByUndo(copy, round)) {
      setField(entityIn(copy, 'items', round), 'kind', 'round');
      slot.set(madeByKey(0), true);
    }
    for (const name of names) {
      const merges = mergesOf(copy, round, name, movesLines);
      for (const merge of merges) mergeSlot(merge);
      // Last, because the lines that stay then forget under which bullet they were written.
      const moved = new Set(merges.flatMap(({ left }) => left.map(idOf)));
      if (merges[0] && moved.size > 0) removeLines(merges[0].list, moved);
    }
  });
  return true;
}

/** The slots that outlast the undo of their round, because somebody wrote in them. The item stays a round for them. */
function keptByUndo(doc: Y.Doc, round: ItemId): Entity[] {
  const item = entityOf(doc, 'items', round);
  if (!item || fieldOf(item, 'kind') === 'round' || !wasConverted(item)) return [];
  const slots = slotsOf(doc, round);
  const isMade = (slot: Entity): boolean => [...slot.keys()].some((key) => key.startsWith(madeByKey('')));
  return slots.some(isMade) ? [] : slots.filter((slot) => !isRemoved(slot));
}

interface Merge {
  readonly slot: Entity;
  readonly name: TextName;
  readonly list: SharedText;
  readonly notes: SharedText;
  readonly sources: ReadonlyMap<string, Source>;
  readonly left: readonly Draft[];
  /** Copies of lines that somebody deleted meanwhile. */
  readonly deleted: ReadonlySet<string>;
  readonly shortened: readonly Entry[];
}

function mergesOf(doc: Y.Doc, round: ItemId, name: TextName, movesLines: boolean): Merge[] {
  const [item, list] = [entityOf(doc, 'items', round), itemText(doc, round, name)];
  return slotsOf(doc, round)
    .filter(hasSources)
    .flatMap((slot) => {
      const notes = fragment(slot.get(name));
      if (!item || !list?.length || !notes || isRemoved(slot)) return [];
      if ([list, notes].some((text) => layoutOf(text).unknown.length > 0)) return [];
      const sources = readSources(slot, name);
      const [left, lines] = [movesLines ? leftBehind(list, sources) : [], shownDrafts(notes).filter(idOf)];
      const deleted = deletedCopies({ round: item, list, notes, sources }, lines);
      const shortened = movesLines ? shortenedCopies({ round: item, list, notes, sources }, lines) : [];
      const isDue =
        left.length + shortened.length > 0 || deleted.size > 0 || once(lines, sources).length < lines.length;
      return isDue ? { slot, name, list, notes, sources, left, deleted, shortened } : [];
    });
}

function mergeSlot({ slot, name, list, notes, sources, left, deleted, shortened }: Merge): void {
  const order = baseOrder(indexOf(list).strands()).map(({ id }) => id);
  const known = [...sources.values()];
  let entries: Entry[] = [];
  // Noted before writing, which may give a new action item the line of its old version.
  let added = new Set<Draft>();
  editLines(notes, (lines) => {
    entries = once(
      lines.filter((line) => idOf(line) && !deleted.has(idOf(line))),
      sources,
      order,
    );
    for (const entry of shortened)
      add(entries, { ...entry, draft: newDraft(entry.draft.fields, entry.draft.runs) }, -1);
    for (const line of left) {
      const source = sourceOf(list, line);
      if (known.some((old) => old.line === source.line && old.hash === source.hash)) continue;
      const copy = entries.find((entry) => entry.source?.line === source.line);
      const before = order
        .slice(0, order.indexOf(source.line))
        .map((id) => entries.findLastIndex((entry) => entry.source?.line === id))
        .findLast((at) => at >= 0);
      const runs = line.runs.map(({ text, formats }) => ({ text, formats }));
      add(entries, { draft: newDraft(fieldsInSlot(line, copy?.draft), runs), source }, before ?? -1);
    }
    added = new Set(entries.map(({ draft }) => draft).filter(({ origin }) => !origin));
    return entries.map(({ draft }) => draft);
  });
  const written = shownDrafts(notes);
  for (const [i, { draft, source }] of entries.entries())
    if (source && added.has(draft) && written[i] && hashOf(written[i]) === source.hash)
      noteSource(slot, name, idOf(written[i]), source);
  // No undo brings the moved lines back to the list, so none may remove the slot.
  slot.set('merged', true);
}

/** The lines of the list that the slot was made of, and those added under them. Rival wordings wait until somebody has chosen. */
function leftBehind(list: SharedText, sources: ReadonlyMap<string, Source>): Draft[] {
  const own = new Set<unknown>([...sources.values()].map(({ line }) => line));
  return shownDrafts(list).filter(({ origin, fields }) => {
    const head = origin?.segments[0];
    if (!origin || !head || !list.doc || !(own.has(head.id) || own.has(head.fields.parent))) return false;
    if (!own.has(head.id) && containersOf(fields).some(Array.isArray)) return false;
    own.add(head.id);
    return conflictsIn(list.doc, origin).every(
      ({ kind, readings }) => kind === 'deleted-line' && readings.length <= 2,
    );
  });
}

/** One level up from where its writer put it. */
function fieldsInSlot({ fields, origin }: Draft, copy: Draft | undefined): Fields {
  if (copy && containersOf(copy.fields).some(Array.isArray))
    return { ...ownFields(fields), in: copy.fields.in };
  const stored = origin?.fields ?? {};
  const [outer, ...inner] = containersOf(stored);
  return {
    ...ownFields(fields),
    ...(inner.length > 0 && { in: inner }),
    ...(outer && stored.list ? { list: stored.list } : {}),
    ...(fields.of ? { of: fields.of } : {}),
  };
}

/** The slot's lines, with a second copy of the notes folded into the first. `order` has the ids of the list's lines. */
function once(
  lines: readonly Draft[],
  sources: ReadonlyMap<string, Source>,
  order: readonly string[] = [],
): Entry[] {
  const entries: Entry[] = [];
  const rankOf = (entry?: Entry): number => (entry?.source ? order.indexOf(entry.source.line) : Infinity);
  let at = -1;
  for (const draft of lines) {
    const [entry, before, count] = [{ draft, source: sources.get(idOf(draft)) }, at, entries.length];
    at = add(entries, entry, at);
    // What only the second copy has before this line goes before it.
    for (; entries.length === count && at < before && rankOf(entries[before]) < rankOf(entry); at += 1)
      entries.splice(at, 0, ...entries.splice(before, 1));
  }
  return entries;
}

/** Puts it in place of an older version, or else after its rival or the entry at `before`. Returns where its line stands. */
function add(entries: Entry[], entry: Entry, before: number): number {
  const isVersion = ({ source }: Entry): boolean =>
    source !== undefined && source.line === entry.source?.line;
  const newer = entries.findIndex((other) => isVersion(other) && replaces(other, entry));
  if (newer >= 0) return newer;
  const older = entries.findIndex((other) => isVersion(other) && replaces(entry, other));
  if (older >= 0) {
    entries[older] = entry;
    return older;
  }
  const rival = entries.findLastIndex(isVersion);
  let at = (rival >= 0 ? rival : before) + 1;
  while (at > 0 && at < entries.length && depthOf(entries[at]) > depthOf(entry)) at += 1;
  entries.splice(at, 0, entry);
  return at;
}

function depthOf(entry: Entry | undefined): number {
  const fields = entry?.draft.fields ?? {};
  return containersOf(fields).length + (fields.list ? 0.5 : 0) + (fields.type === 'progressNote' ? 1 : 0);
}

/** Whether `b` can go: nobody has edited it, and `a` was copied from the same or a later state. Never true both ways. */
function replaces(a: Entry, b: Entry): boolean {
  const [later, earlier] = [a.source, b.source];
  if (!later || !earlier || hashOf(b.draft) !== earlier.hash || !supersedes(later, earlier)) return false;
  const size = (source: Source): number => source.clocks.reduce((sum, [, clock]) => sum + clock + 1, 0);
  return (
    hashOf(a.draft) !== later.hash ||
    (size(later) - size(earlier) || compare(idOf(b.draft), idOf(a.draft))) > 0
  );
}
