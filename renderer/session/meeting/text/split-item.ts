import {
  type MinutesLine,
  type MoveObstacle,
  moveMinutes,
  moveObstacle,
} from '../../../../shared/doc/commands/move-minutes.ts';
import { redatingVotes } from '../../../../shared/doc/commands/voting.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { sideOfMoved } from '../../../../shared/domain/run/forgotten-next.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import type { Services } from '../../services.tsx';
import { appendPress, type Pressed } from '../run/press.ts';

/**
 * Repairs a forgotten Next as one step to undo: the minutes from `line` on, and the time from `since` on, go to item `to`.
 * Without `since`, the timer is left alone. Returns what prevented it, if anything.
 */
export function splitItem(
  open: Pressed,
  services: Pick<Services, 'newId' | 'me'>,
  line: MinutesLine,
  to: ItemId,
  since: Instant | null,
): MoveObstacle | null {
  const { doc, sync } = open;
  const obstacle = moveObstacle(doc, line, to);
  if (obstacle) return obstacle;
  const { days, run } = readMeeting(doc);
  const from = line.item;
  redatingVotes(doc, sync.clock.now(), () => {
    moveMinutes(doc, line, to, sideOfMoved(days, deriveRun(run), { from, to, since }));
    if (since !== null) appendPress(open, services, { type: 'split', from, to, since });
  });
  return null;
}
