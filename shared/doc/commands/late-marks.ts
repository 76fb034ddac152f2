import type * as Y from 'yjs';
import type { LateMark } from '../../domain/series/late-marks.ts';
import { editEntity } from '../change.ts';
import { command } from '../entity.ts';
import { readMeeting } from '../read-meeting.ts';
import { type Entity, type EntityRoot, entityOf } from '../schema.ts';

/**
 * Marks the holders as confidential, and the items that were scheduled from them; returns how many items and
 * proposals. Where somebody has
 * taken the mark off, only a new mark on the original puts it back.
 */
export function applyLateMarks(doc: Y.Doc, marks: readonly LateMark[]): number {
  const { proposals } = readMeeting(doc);
  const mark = (root: EntityRoot, id: string, isNew: boolean): boolean => {
    const entity = entityOf(doc, root, id);
    if (!entity || entity.get('confidential') === true || (wasUnmarked(entity) && !isNew)) return false;
    return editEntity(doc, root, id, { confidential: true });
  };
  return command(doc, () => {
    let count = 0;
    for (const { holder, isNew } of marks) {
      const proposal = proposals.find(({ id }) => id === holder);
      for (const root of ['days', 'blocks'] as const) mark(root, holder, isNew);
      if (!mark(proposal ? 'proposals' : 'items', holder, isNew)) continue;
      if (proposal?.state === 'scheduled' && proposal.item) mark('items', proposal.item, isNew);
      count += 1;
    }
    return count;
  });
}

/** A map entry has an origin if it replaced an earlier value. */
function wasUnmarked(entity: Entity): boolean {
  return Boolean(entity._map.get('confidential')?.origin);
}
