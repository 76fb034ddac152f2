// Makes agenda items of proposals: at a place that was chosen, or where things usually go in a day. Each is one step to undo.

import type * as Y from 'yjs';
import { addBlock } from '../../../../shared/doc/commands/blocks.ts';
import type { BlockPlace } from '../../../../shared/doc/commands/item-places.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { scheduleProposal } from '../../../../shared/doc/commands/proposals.ts';
import { command } from '../../../../shared/doc/entity.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { ItemId, NewId, ProposalId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { freePlace } from '../../../../shared/domain/plan/free-time.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { firstStart } from './first-start.ts';
import { withInsert } from './moved-days.ts';
import { pinsAfterMove } from './pins-after-move.ts';
import { usualPlace } from './usual-place.ts';

/** An item that is put first takes over the beginning of the day. */
export function scheduleAt(doc: Y.Doc, newId: NewId, proposal: ProposalId, place: BlockPlace): ItemId | null {
  const { days: before, meta } = readMeeting(doc);
  const day = before.find(({ blocks }) => blocks.some(({ id }) => id === place.block));
  const start = day ? firstStart(before, day, meta.timeZone) : null;
  return command(doc, () => {
    const item = scheduleProposal(doc, newId, proposal, place.block, place.index);
    if (item === null) return null;
    if (start !== null) editItem(doc, item, { start });
    for (const pin of pinsAfterMove(before, withInsert(before, place, item), [item]))
      editItem(doc, pin.item, { start: pin.start });
    return item;
  });
}

/** Puts the item into free time, or else before the day's Close. With `now`, time that has passed is not free. */
export function scheduleOnDay(
  doc: Y.Doc,
  newId: NewId,
  proposal: ProposalId,
  day: Day,
  limits: { readonly now?: Instant } = {},
): ItemId | null {
  const meeting = readMeeting(doc);
  const duration = meeting.proposals.find(({ id }) => id === proposal)?.estimate ?? '';
  return command(doc, () => {
    const block = day.blocks.length === 0 ? addBlock(doc, newId, day.id) : null;
    const usual = freePlace(meeting, day, { duration }, limits) ?? usualPlace(day, []);
    const place = block === null ? usual : { block, index: 0 };
    return place && scheduleAt(doc, newId, proposal, place);
  });
}
