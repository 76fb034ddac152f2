// A line of a list that became a round can be deleted in the list, or in one of several copies in the slot. The copies that
// the deleter never saw follow it, unless somebody edited them (RULES.md, D46).

import { type Edit, isVisible, type Segment, type SharedText } from '../text/crdt/model.ts';
import { indexOf, layoutOf } from '../text/crdt/read/text-index.ts';
import type { Draft } from '../text/crdt/write/draft.ts';
import { idOf } from '../text/crdt/write/edit-lines.ts';
import { textOf } from '../text/runs.ts';
import { isDerivedClient } from './derived-writes.ts';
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

/** Whether somebody deleted exactly the words of this copy from the list, without knowing that they had moved. */
function isDeletedInList(round: Entity, list: SharedText, copy: Draft, source: Source): boolean {
  const segment = segmentOf(list, source.line);
  if (!segment || segment.spans.some(isVisible)) return false;
  const seen = new Map(source.clocks);
  const isNew = (edit: Edit): boolean => edit.clock > (seen.get(edit.client) ?? -1);
  const words = segment.spans.filter(
    ({ hiddenBy }) =>
      hiddenBy.every(isNew) && hiddenBy.some((edit) => edit.kind === 'delete' && !isMove(round, edit)),
  );
  return textOf(words) === textOf(copy.runs);
}
