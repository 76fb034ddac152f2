// An action's details are set for the words that their writer saw. Where somebody else deleted those words meanwhile, or
// changed the words of an action that was being closed, the two edits are rivals.

import { textOf } from '../../runs.ts';
import { type Char, type FieldConflict, isVisible, type Segment } from '../model.ts';
import { unitsOf } from '../units.ts';
import type { FieldWrite } from './fields.ts';
import { type Head, type History, NOW } from './history.ts';
import type { Placed } from './sequence.ts';
import { wordsOf } from './words.ts';

const CLOSED: readonly unknown[] = ['done', 'cancelled'];

/** Brings back an action whose words were all deleted. `chars` are those of its strand, and `writes` its own. */
export function contestedAction(
  history: History,
  chars: readonly Char[],
  { marker, spans, fields }: Segment,
  writes: readonly FieldWrite[],
): Placed[] {
  const [first] = spans;
  if (!first || fields.type !== 'actionItem' || (marker && fields.join)) return [];
  const from = chars.findIndex(({ client, clock }) => client === first.client && clock === first.clock);
  const next = chars.findIndex((char, at) => at > from && char.marker);
  const range = [from, next < 0 ? chars.length : next] as const;
  const own = chars.slice(...range);
  const heads = history.heads(own, NOW);
  const deliberate = heads.filter(({ isUndo }) => !isUndo);
  const deletions = deliberate.length > 0 ? deliberate : heads;
  for (const write of writes.toSorted((a, b) => b.client - a.client || b.clock - a.clock)) {
    // The writer may have seen a deletion cancelled that an undo has put back in force.
    const deletion = deletions.every(({ op }) => !history.viewOf(op).sees(write)) && deletions[0];
    const shown = own.filter((char) => history.shows(char, history.viewOf(write)));
    if (!deletion || shown.length === 0 || shown.some(({ ghost }) => ghost)) continue;
    const versions = [
      { client: write.client, chars: shown },
      { client: deletion.op.client, chars: [] },
    ];
    return [{ range, chars: own, shown, versions }];
  }
  return [];
}

/** Adds the choice between closed and open to an action that was reworded while somebody closed it. */
export function withRewording(history: History, segment: Segment, writes: readonly FieldWrite[]): Segment {
  const { fields, writers, conflicts, spans } = segment;
  if (fields.type !== 'actionItem' || !CLOSED.includes(fields.status)) return segment;
  const closing = writes.find((write) => write === writers.status);
  if (!closing || conflicts.some(({ name }) => name === 'status')) return segment;
  const chars = unitsOf(spans);
  const view = history.viewOf(closing);
  // An undo notes no view, and is a head only where somebody wrote on in the words.
  const rival =
    history.heads(chars, NOW).find((head) => isRival(history, head, closing))?.op ??
    chars
      .flatMap((char) => history.opsOn(char))
      .find((op) => history.ownerOf(op) !== undefined && !view.sees(op));
  const seen = chars.filter((char) => history.shows(char, view));
  if (!rival || wording(seen) === wording(chars.filter(isVisible))) return segment;
  const versions = [closing, { client: rival.client, value: null }];
  const conflict: FieldConflict = { name: 'status', versions, isReworded: true };
  return { ...segment, conflicts: [...conflicts, conflict] };
}

function isRival(history: History, { op }: Head, write: FieldWrite): boolean {
  return history.areConcurrent(op, write);
}

function wording(chars: readonly Char[]): string {
  return wordsOf(textOf(chars).toLowerCase()).join(' ');
}
