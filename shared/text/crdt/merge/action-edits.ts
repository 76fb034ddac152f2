// The details of an action or a motion are set for the line that their writer saw. Where somebody else deleted or converted it
// meanwhile, or changed the words of an action that was being finished, the two edits are rivals.

import { type Fields, LINE_TYPES } from '../../flatten.ts';
import { textOf } from '../../runs.ts';
import { type Char, type FieldConflict, isVisible, type Segment } from '../model.ts';
import { unitsOf } from '../units.ts';
import {
  byWriter,
  DESCRIBED,
  DETAILED,
  DETAILS,
  type FieldWrite,
  headsOf,
  knows,
  MOTION_DETAILS,
  mergeFields,
  strengthOf,
} from './fields.ts';
import { disputed, type Placed } from './hiding.ts';
import { type Head, type History, NOW, type View } from './history.ts';
import { versionIn } from './overlaps.ts';
import { wordsOf } from './words.ts';

const FINISHED: readonly unknown[] = ['done', 'cancelled'];

/** Stands for a `type` that an undo has deleted. It is derived, never stored. */
export const UNDONE_TYPE = 'undoneType';

export function isDetail({ name, isPlain }: FieldWrite): boolean {
  return !isPlain && DETAILS.includes(name);
}

/**
 * Merges the fields of a line. It stays an action or a motion where it was converted without its details in sight. Whether it
 * was is read from `converted`, where there is any, because the `type` that an undo writes back can win over a colleague's.
 */
export function mergeLineFields(
  base: Fields,
  writes: readonly FieldWrite[],
  history: History | null,
): ReturnType<typeof mergeFields> {
  const line = mergeFields(base, writes, history);
  if (writes.every(({ isPlain }) => isPlain)) return line;
  const withFields = (fields: Fields): typeof line => ({
    ...mergeFields(
      { ...base, ...fields },
      writes.filter(({ name }) => !(name in fields)),
      history,
    ),
    writers: line.writers,
  });
  const stored = line.fields.type ?? null;
  for (const kind of DETAILED) {
    const [conversion] = conversionsOf(history, writes, kind);
    const isKind = stored === kind;
    if (!conversion && (isKind || line.writers.converted)) continue;
    const rival = conversion ?? line.writers.type ?? line.writers[UNDONE_TYPE];
    const write = unseenDetails(history, writes, kind).find((one) =>
      rival === line.writers[UNDONE_TYPE]
        ? one.client !== rival?.client
        : rival && !knows(history, rival, one),
    );
    if (!rival || !write) continue;
    // Undoing the line's creation deletes its id too.
    const id = line.fields.actionId ?? line.fields.id ?? `kept-${write.client}-${write.clock}`;
    const kept = withFields({ type: kind, id });
    const versions = [
      { client: write.client, value: kind },
      { client: rival.client, value: isKind ? conversion?.value : stored },
    ];
    return { ...kept, conflicts: [{ name: 'type', versions }, ...kept.conflicts] };
  }
  if (!line.writers.converted) return line;
  const isKind = (kind: unknown): boolean => conversionsOf(history, writes, kind).length === 0;
  const type =
    DETAILED.find(isKind) ??
    (DETAILED.includes(stored) ? conversionsOf(history, writes, stored)[0]?.value : stored);
  return type === stored ? line : withFields({ type });
}

/** Brings back an action or a motion whose words were all deleted. `chars` are those of its strand, and `writes` its own. */
export function contestedAction(
  history: History,
  chars: readonly Char[],
  { marker, spans, fields }: Segment,
  writes: readonly FieldWrite[],
): Placed[] {
  const [first] = spans;
  if (!first || !DETAILED.includes(fields.type) || (marker && fields.join)) return [];
  const from = chars.findIndex(({ client, clock }) => client === first.client && clock === first.clock);
  const next = chars.findIndex((char, at) => at > from && char.marker);
  const range = [from, next < 0 ? chars.length : next] as const;
  const own = chars.slice(...range);
  const details = unseenDetails(history, writes, fields.type);
  if (details.length === 0) return [];
  const sequence = { history, chars, scope: NOW, depth: 0 };
  const wordsIn = (view: View): Char[] => versionIn(sequence, range, view);
  const heads = history.heads(own, NOW);
  const deliberate = heads.filter(({ isUndo }) => !isUndo);
  const whole = deliberate.filter(({ view }) => wordsIn(view).length === 0);
  for (const write of details) {
    const parts = deliberate.filter(({ op }) => op.client !== write.client);
    const deletions = [whole, parts].find(({ length }) => length > 0) ?? heads;
    // The writer may have seen a deletion cancelled that an undo has put back in force.
    const deletion = deletions.every(({ op }) => !history.viewOf(op).sees(write)) && deletions[0];
    if (!deletion) continue;
    // The writer's last words, or those that they had before they undid keeping them.
    const view = history.viewOf(write);
    const then: View = {
      ...view,
      sees: (op) => (op.client === write.client ? op.clock < write.clock : view.sees(op)),
    };
    const shown = [view, then].map(wordsIn).find(({ length }) => length > 0);
    if (!shown || shown.some(({ ghost }) => ghost === 'erased')) continue;
    const versions = [
      { client: write.client, chars: shown },
      { client: deletion.op.client, chars: [] },
    ];
    return disputed(sequence, range, versions);
  }
  return [];
}

/** Adds the choice between keeping and deleting to a deleted action, motion or picture that has no text to bring back. */
export function withDeletion(history: History, segment: Segment, writes: readonly FieldWrite[]): Segment {
  const { type, alt } = segment.fields;
  if (!segment.isEmpty || !(DETAILED.includes(type) || (type === 'image' && alt))) return segment;
  const [deletion] = deletionsOf(history, writes);
  const [write] = unseenDetails(history, writes, segment.fields.type);
  if (!deletion || !write) return segment;
  const versions = [{ client: write.client, value: 'line' }, deletion];
  return { ...segment, conflicts: [{ name: 'state', versions }, ...segment.conflicts] };
}

/** Adds the choice between finished and open to an action that was reworded while somebody finished it. */
export function withRewording(history: History, segment: Segment, writes: readonly FieldWrite[]): Segment {
  const { fields, writers, conflicts, spans } = segment;
  if (fields.type !== 'actionItem' || !FINISHED.includes(fields.status)) return segment;
  const finishing = writes.find((write) => write === writers.status && isDetail(write));
  if (!finishing || conflicts.some(({ name }) => name === 'status')) return segment;
  const chars = unitsOf(spans);
  const view = history.viewOf(finishing);
  // An undo notes no view, and is a head only where somebody wrote on in the words.
  const rival =
    history.heads(chars, NOW).find((head) => isRival(history, head, finishing))?.op ??
    chars
      .flatMap((char) => history.opsOn(char))
      .find((op) => history.ownerOf(op) !== undefined && !view.sees(op));
  const seen = chars.filter((char) => history.shows(char, view));
  if (!rival || wording(seen) === wording(chars.filter(isVisible))) return segment;
  const versions = [finishing, { client: rival.client, value: null }];
  const conflict: FieldConflict = { name: 'status', versions, isReworded: true };
  return { ...segment, conflicts: [...conflicts, conflict] };
}

/** The details that nobody had in sight who deleted the line, or made it another `kind`. */
function unseenDetails(history: History | null, writes: readonly FieldWrite[], kind: unknown): FieldWrite[] {
  const ends = [...deletionsOf(history, writes), ...conversionsOf(history, writes, kind)];
  // An older release writes the plain key. Only this one's deletions say whether they had that in sight.
  const isTold = ends.some(({ isPlain }) => !isPlain);
  const details =
    kind === 'motion'
      ? MOTION_DETAILS.flatMap((name) => headsOf(history, writes, name)).filter(
          ({ isPlain, value }) => !isPlain && value !== null,
        )
      : writes.filter((write) => (isTold ? DETAILS.includes(write.name) : isDetail(write)));
  if (kind === 'image') details.push(...headsOf(history, writes, DESCRIBED));
  return details.filter((write) => !ends.some((end) => knows(history, end, write))).sort(byWriter);
}

/** To another type than `kind`. */
function conversionsOf(history: History | null, writes: readonly FieldWrite[], kind: unknown): FieldWrite[] {
  return headsOf(history, writes, 'converted')
    .map((write) => ({ ...write, value: write.value ?? 'actionItem' }))
    .filter(({ value }) => value !== kind && LINE_TYPES.has(value));
}

function deletionsOf(history: History | null, writes: readonly FieldWrite[]): FieldWrite[] {
  return headsOf(history, writes, 'state').filter((write) => strengthOf(write) > 0);
}

function isRival(history: History, { op }: Head, write: FieldWrite): boolean {
  return history.areConcurrent(op, write);
}

function wording(chars: readonly Char[]): string {
  return wordsOf(textOf(chars).toLowerCase()).join(' ');
}
