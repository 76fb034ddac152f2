import type * as Y from 'yjs';
import {
  isDisclosure,
  linesFrom,
  type MinutesLine,
  type MoveObstacle,
  moveMinutes,
  moveObstacle,
  onlySeen,
} from '../../../../shared/doc/commands/move-minutes.ts';
import { redatingVotes } from '../../../../shared/doc/commands/voting.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { EventId, ItemId } from '../../../../shared/domain/ids.ts';
import { sideOfMoved } from '../../../../shared/domain/run/forgotten-next.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import type { Line } from '../../../../shared/text/crdt/model.ts';
import { textOf } from '../../../../shared/text/runs.ts';
import type { Services } from '../../services.tsx';
import { appendPress, type Pressed, takeBackPresses } from '../run/press.ts';
import type { Undo } from '../undo.ts';

/**
 * Repairs a forgotten Next as one step to undo: the minutes from `line` on, and the time from `since` on, go to item `to`.
 * Without `since`, the timer is left alone. Returns what prevented it, if anything.
 * `seen` is the snapshot of the lines that the user was asked about: nothing else stops being confidential.
 */
export function splitItem(
  open: Pressed & { readonly undo: Pick<Undo, 'undoBy'> },
  services: Pick<Services, 'newId' | 'me'>,
  line: MinutesLine,
  to: ItemId,
  since: Instant | null,
  seen: readonly string[],
): MoveObstacle | null {
  const { doc, sync } = open;
  const moving = isDisclosure(doc, line.item, to) ? onlySeen(doc, line, seen) : line;
  if (!moving) return 'changed';
  const obstacle = moveObstacle(doc, moving, to);
  if (obstacle) return obstacle;
  const { days, run } = readMeeting(doc);
  const from = line.item;
  const old = new Set(linesFrom(doc, { item: to, segment: '' }).flatMap(strandsOf));
  const presses: EventId[] = [];
  redatingVotes(doc, sync.clock.now(), () => {
    moveMinutes(doc, moving, to, sideOfMoved(days, deriveRun(run), { from, to, since }));
    if (since !== null) presses.push(appendPress(open, services, { type: 'split', from, to, since }));
  });
  const findEdited = watchCopies(doc, to, old);
  // A plain undo brings back the lines as they were, and leaves behind what was written in them since.
  open.undo.undoBy(() => {
    const edited = findEdited();
    if (!edited || moveObstacle(doc, edited, from) || isDisclosure(doc, to, from)) return false;
    redatingVotes(doc, sync.clock.now(), () => {
      moveMinutes(doc, edited, from, 'below');
      takeBackPresses(open, services, presses);
    });
    return true;
  });
  return null;
}

/** Returns a function that finds the lines that have just arrived in `item`, if they were edited since. `old` are its other strands. */
function watchCopies(doc: Y.Doc, item: ItemId, old: ReadonlySet<string>): () => MinutesLine | null {
  const all = (): readonly Line[] => linesFrom(doc, { item, segment: '' });
  const copies = new Set(
    all()
      .flatMap(strandsOf)
      .filter((strand) => !old.has(strand)),
  );
  const isCopy = (line: Line): boolean => strandsOf(line).some((strand) => copies.has(strand));
  const find = (): readonly Line[] => all().slice(all().findIndex(isCopy), all().findLastIndex(isCopy) + 1);
  const read = (): string => JSON.stringify(find().map(({ fields, spans }) => [fields, textOf(spans)]));
  const asMoved = read();
  return () => {
    const segment = find()[0]?.segments[0]?.id;
    return segment && read() !== asMoved ? { item, segment, count: find().length } : null;
  };
}

function strandsOf({ segments }: Line): string[] {
  return segments.map(({ strand }) => strand);
}
