// A line of a list that became a round can be deleted, whole or in part, in the list, or in one of its copies in the slot. The
// copies that the deleter never saw follow it, unless somebody edited them (RULES.md, D46).

import { isDerivedClient } from '../crdt/ranks.ts';
import type { CharId } from '../text/crdt/char-ids.ts';
import { type Clocks, isVisible, type Segment, type SharedText, type Span } from '../text/crdt/model.ts';
import { indexOf, layoutOf } from '../text/crdt/read/text-index.ts';
import { type Draft, newDraft } from '../text/crdt/write/draft.ts';
import { idOf } from '../text/crdt/write/edit-lines.ts';
import { textOf } from '../text/runs.ts';
import type { Entity } from './schema.ts';
import { hashOf, isMove, type Source, supersedes } from './slot-sources.ts';

interface Slot {
  readonly round: Entity;
  readonly list: SharedText;
  readonly notes: SharedText;
  readonly sources: ReadonlyMap<string, Source>;
}

/** The ids of those of the slot's `lines` that are to go. */
export function deletedCopies({ round, list, notes, sources }: Slot, lines: readonly Draft[]): Set<string> {
  const shown = new Set(lines.map(idOf));
  const deleted = [...sources].filter(([id]) => !shown.has(id) && isDeletedInSlot(notes, id));
  const isDeleted = (copy: Draft): boolean => {
    const source = sources.get(idOf(copy));
    if (!source || copy.runs.length === 0 || hashOf(copy) !== source.hash) return false;
    return (
      deleted.some(([, other]) => supersedes(other, source)) || isDeletedInList(round, list, copy, source)
    );
  };
  return new Set(lines.filter(isDeleted).map(idOf));
}

function segmentOf(text: SharedText, id: string): Segment | undefined {
  return indexOf(text)
    .strands()
    .flatMap(({ segments }) => segments)
    .find((segment) => segment.id === id);
}

/** Whether a person, and no merge, deleted all of this copy or joined it to another line. */
function isDeletedInSlot(notes: SharedText, id: string): boolean {
  const spans = segmentOf(notes, id)?.spans ?? [];
  if (layoutOf(notes).lineOf.has(id)) return true;
  return (
    spans.length > 0 && spans.every(({ hiddenBy }) => hiddenBy.some(({ client }) => !isDerivedClient(client)))
  );
}

/** A line of the list that has moved to its slot: its characters in the state of `source`, and which of them somebody deleted apart. */
function movedLine(round: Entity, list: SharedText, source: Source): { span: Span; isDeleted: boolean }[] {
  const spans = segmentOf(list, source.line)?.spans ?? [];
  const seen = new Map(source.clocks);
  const isNew = ({ client, clock }: CharId): boolean => clock > (seen.get(client) ?? -1);
  // A line with new words shows in the list again, and moves as a whole.
  const isAdded = (span: Span): boolean => isNew(span) && span.hiddenBy.every((edit) => isMove(round, edit));
  if (spans.some((span) => isVisible(span) || isAdded(span))) return [];
  return spans
    .filter((span) => !isNew(span) && span.hiddenBy.every(isNew))
    .map((span) => ({
      span,
      isDeleted: span.hiddenBy.some((edit) => edit.kind === 'delete' && !isMove(round, edit)),
    }));
}

/** Whether somebody deleted exactly the words of this copy from the list, without knowing that they had moved. */
function isDeletedInList(round: Entity, list: SharedText, copy: Draft, source: Source): boolean {
  const deleted = movedLine(round, list, source).flatMap(({ span, isDeleted }) => (isDeleted ? span : []));
  return textOf(deleted) === textOf(copy.runs);
}

/** The characters that are left of a line after a deletion that nothing shows, and the clocks of that state. */
interface Shortened {
  readonly kept: readonly Span[];
  readonly clocks: Clocks;
}

function shortenedInList({ round, list, sources }: Slot, old: Source): Shortened | null {
  const parts = movedLine(round, list, old);
  const kept = parts.flatMap(({ span, isDeleted }) => (isDeleted ? [] : span));
  const isKnown = (other: Source): boolean =>
    other.line === old.line && movedLine(round, list, other).every(({ isDeleted }) => !isDeleted);
  if (!kept[0] || kept.length === parts.length || [...sources.values()].some(isKnown)) return null;
  return { kept, clocks: [...indexOf(list).strand(kept[0].strand).clocks] };
}

/** In another copy, which a merge removed meanwhile. */
function shortenedInSlot({ notes, sources }: Slot, copy: Draft, old: Source): Shortened | null {
  const byPerson = ({ hiddenBy }: Span): readonly CharId[] =>
    hiddenBy.filter(({ client }) => !isDerivedClient(client));
  for (const [id, other] of sources) {
    if (id === idOf(copy) || !supersedes(other, old) || hashOf(copy) !== old.hash) continue;
    const spans = segmentOf(notes, id)?.spans ?? [];
    const [kept, deletions] = [spans.filter((span) => byPerson(span).length === 0), spans.flatMap(byPerson)];
    if (!kept[0] || spans.some(isVisible) || deletions.length === 0 || textOf(kept) === textOf(copy.runs))
      continue;
    const clocks = new Map(old.clocks);
    for (const { client, clock } of deletions) clocks.set(client, Math.max(clock, clocks.get(client) ?? 0));
    return { kept, clocks: [...clocks] };
  }
  return null;
}

/** The new wording of those of `lines` from which somebody deleted some words elsewhere. */
export function shortenedCopies(slot: Slot, lines: readonly Draft[]): { draft: Draft; source: Source }[] {
  return lines.flatMap((copy) => {
    const old = slot.sources.get(idOf(copy));
    const shortened = old && (shortenedInList(slot, old) ?? shortenedInSlot(slot, copy, old));
    if (!old || !shortened) return [];
    const draft = newDraft(
      copy.fields,
      shortened.kept.map(({ text, formats }) => ({ text, formats })),
    );
    const clocks = shortened.clocks.toSorted((a, b) => a[0] - b[0]);
    return { draft, source: { line: old.line, hash: hashOf(draft), clocks } };
  });
}
