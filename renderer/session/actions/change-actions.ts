// The one way in which lists, tables and reviews change an action item. `changeActions` routes each change, finds the document
// that stores it, and writes it there, whether that document is open or not.

import type * as Y from 'yjs';
import { fail, type Result } from '../../../shared/base/result.ts';
import { editAction, noteProgress, takeBackProgress } from '../../../shared/doc/commands/actions.ts';
import { addPerson } from '../../../shared/doc/commands/people.ts';
import {
  type RemovedAction,
  removeAction,
  restoreAction,
  rewordAction,
} from '../../../shared/doc/commands/rewrite-action.ts';
import { command } from '../../../shared/doc/entity.ts';
import { recordReview } from '../../../shared/doc/follow-up/review.ts';
import { writeUpdates } from '../../../shared/doc/follow-up/updates.ts';
import { findEntity } from '../../../shared/doc/locate.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { type ActionChange, routeChange } from '../../../shared/domain/follow-up/route-change.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { errorText } from '../../../shared/i18n/translate.ts';
import { editFrom, type StoredEdit } from '../library/edit-stored.ts';
import { isOnRecord } from '../library/gate.ts';
import { registerStoreOf } from '../library/register-store.ts';
import type { OpenMeeting } from '../meeting/open-meeting.ts';
import { homeOfUpdates } from '../series/follow-up.ts';
import { type SeriesServices, todayIn } from '../series/series-services.ts';

/** Routed changes that are on their way into one document. */
export interface ActionWrite {
  readonly changes: readonly ActionChange[];
  /** The meeting or list whose action items they change. */
  readonly of: MeetingRegister;
  /** Fails with a reason for the user. */
  readonly result: Promise<Result<StoredEdit, string>>;
  undo(): ActionWrite;
  redo(): ActionWrite;
}

/** Starts one write for each document. `reviewing` is the register of `open`, if the changes are made in its review. */
export function changeActions(
  services: SeriesServices,
  wanted: readonly ActionChange[],
  open: OpenMeeting | null,
  reviewing?: MeetingRegister,
): readonly ActionWrite[] {
  const { me, now, newId, library } = services;
  const registers = registerStoreOf(library).getState().all?.registers ?? [];
  const isOver = open ? isOnRecord(services, open.doc, open.meeting.getState()) : undefined;
  const today = todayIn(services, null);
  const writing = { by: me.name, today, at: now(), newId, open: open?.id, isOver, reviewing, registers };

  function write(changes: readonly ActionChange[]): ActionWrite {
    const { entry, storedIn = entry.of.meeting } = changes[0] as ActionChange;
    const exception = changes.every(({ patch }) => patch?.text !== undefined) ? 'rewording' : undefined;
    const writeIn = (meeting: MeetingId): ActionWrite['result'] =>
      editFrom(services, open)(meeting, (doc) => applyChanges(doc, changes), exception);
    const result =
      storedIn === 'series'
        ? homeOfUpdates(services, entry.of.meeting).then(writeIn, (error: unknown) => fail(errorText(error)))
        : writeIn(storedIn);
    const [undo, redo] = [() => write(changes.map(inverseOf)), () => write(changes.map(redoOf))];
    return { changes, of: entry.of, result, undo, redo };
  }

  const routed = wanted.map((change) => routeChange(change, writing));
  const groups = Map.groupBy(routed, ({ entry, storedIn }) => `${entry.of.meeting} ${storedIn}`);
  return [...groups.values()].map(write);
}

/** Writes routed changes as one step of undo. False if none of their action items is in the document any more. */
export function applyChanges(doc: Y.Doc, changes: readonly ActionChange[]): boolean {
  return command(doc, () => changes.map((change) => applyChange(doc, change)).some(Boolean));
}

/** The formatted words that a change has replaced, and the text that it left, for its undo. */
const replaced = new WeakMap<ActionChange, Pick<ActionChange, 'formatted' | 'over'>>();

/** The line that was deleted from a row, for its undo. */
const removed = new WeakMap<object, RemovedAction>();

function applyChange(doc: Y.Doc, change: ActionChange): boolean {
  const { entry, patch: { text, ...attrs } = {}, formatted, over, newcomer, note, unnote } = change;
  const { item, id, reviewed } = entry;
  const { updates, storedIn, isDeleted } = change;
  if (isDeleted !== undefined) return setDeleted(doc, change);
  if (!storedIn && !editAction(doc, item, id, attrs)) return false;
  if (updates) writeUpdates(doc, updates);
  if (reviewed && updates?.add.some(({ inReview }) => inReview)) recordReview(doc, [{ ...entry, reviewed }]);
  if (storedIn) return true;
  if (newcomer && !findEntity(doc, 'people', newcomer.id))
    addPerson(doc, () => newcomer.id, { name: newcomer.name, kind: 'named' });
  const words = (): string =>
    readRegister(entry.of.meeting, doc).actions.find((line) => line.id === id)?.text ?? '';
  const rewords = text !== undefined && (over === undefined || over === words());
  const before = rewords && rewordAction(doc, item, id, formatted ?? text);
  if (before) replaced.set(change, { formatted: before, over: words() });
  if (note) noteProgress(doc, item, id, note);
  if (unnote) takeBackProgress(doc, item, id, unnote);
  return true;
}

function setDeleted(doc: Y.Doc, { entry, isDeleted }: ActionChange): boolean {
  const line = isDeleted ? removeAction(doc, entry.item, entry.id) : removed.get(entry);
  if (!line) return false;
  removed.set(entry, line);
  return isDeleted || restoreAction(doc, entry.item, line);
}

export function inverseOf(change: ActionChange): ActionChange {
  const { entry, patch, note, updates, storedIn } = change;
  const names = Object.keys(patch ?? {}) as (keyof NonNullable<typeof patch>)[];
  return {
    entry,
    patch: Object.fromEntries(names.map((name) => [name, entry[name]])),
    ...replaced.get(change),
    ...(change.isDeleted && { isDeleted: false }),
    ...(note && { unnote: note }),
    ...(storedIn && { storedIn }),
    ...(updates && { updates: { add: updates.remove ?? [], remove: updates.add } }),
  };
}

export function redoOf(change: ActionChange): ActionChange {
  return { ...change, over: change.entry.text };
}
