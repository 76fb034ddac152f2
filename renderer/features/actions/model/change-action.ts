// Changes of action items as values: written into a document, shown before they are there, and turned round to undo them.

import {
  type ActionPatch,
  editAction,
  noteProgress,
  takeBackProgress,
} from '../../../../shared/doc/commands/actions.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { rewordAction } from '../../../../shared/doc/commands/rewrite-action.ts';
import { command } from '../../../../shared/doc/entity.ts';
import { recordReview } from '../../../../shared/doc/follow-up/review.ts';
import { type UpdateWrite, writeUpdates } from '../../../../shared/doc/follow-up/updates.ts';
import { findEntity } from '../../../../shared/doc/locate.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import { UNREVIEWED } from '../../../../shared/domain/follow-up/history.ts';
import type { FieldChange } from '../../../../shared/domain/follow-up/updates.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { PersonLine, ProgressLine } from '../../../../shared/domain/registers/register-lines.ts';
import { withHistory } from '../../../../shared/domain/registers/tasks.ts';
import type { ActionStatus, RichInline } from '../../../../shared/text/rich-text.ts';
import type { ActionEntry } from './action-entry.ts';

type TaskPatch = ActionPatch & { readonly text?: string };

export interface ActionChange {
  /** As it was. */
  readonly entry: ActionEntry;
  readonly patch?: TaskPatch;
  /** The patch's text with its formatting. */
  readonly formatted?: readonly RichInline[];
  /** For undo and redo: the text that the patch may replace. Other words were written since, and stay. */
  readonly over?: string;
  /** Somebody whom the patch names and the task's meeting does not list. */
  readonly newcomer?: PersonLine;
  /** A progress note to add. */
  readonly note?: ProgressLine;
  /** A progress note to take back. */
  readonly unnote?: ProgressLine;
  /** The side of a conflict that is chosen. It is written even if it is the one that is shown. */
  readonly choice?: FieldChange;
  readonly updates?: UpdateWrite;
  /** Where `updates` are written in place of the line: in that document, or where the series keeps those from between meetings. */
  readonly storedIn?: MeetingId | 'series';
}

type Document = Parameters<typeof editAction>[0];

/** One step of undo. False where none of them is in the document any more. */
export function applyChanges(doc: Document, changes: readonly ActionChange[]): boolean {
  return command(doc, () => changes.map((change) => applyChange(doc, change)).some(Boolean));
}

/** The formatted words that a change has replaced, and the text that it left, for its undo. */
const replaced = new WeakMap<ActionChange, Pick<ActionChange, 'formatted' | 'over'>>();

function applyChange(doc: Document, change: ActionChange): boolean {
  const { entry, patch: { text, ...attrs } = {}, formatted, over, newcomer, note, unnote } = change;
  const { item, id, reviewed } = entry;
  const { updates, storedIn } = change;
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

/** What the row says once it is done. */
export function changedLine({
  entry,
  patch,
  newcomer,
  note,
  unnote,
  updates,
}: ActionChange): Partial<ActionEntry> {
  const { add = [], remove = [] } = updates ?? {};
  const placed = new Map(entry.history?.map((each) => [each.update.id, each]));
  for (const { id } of remove) if (!add.some((update) => update.id === id)) placed.delete(id);
  for (const update of add)
    placed.set(update.id, { of: entry.of, rank: UNREVIEWED, ...placed.get(update.id), update });
  const [agreed, history] = [entry.agreed ?? entry, [...placed.values()]];
  return {
    ...(updates && { agreed, history, progress: withHistory(agreed, history).progress }),
    ...patch,
    ...(newcomer && { of: { ...entry.of, people: [...entry.of.people, newcomer] } }),
    ...((note || unnote) && { progress: note ? [...entry.progress, note] : entry.progress }),
  };
}

export function inverseOf(change: ActionChange): ActionChange {
  const { entry, patch, note, updates, storedIn } = change;
  const names = Object.keys(patch ?? {}) as (keyof TaskPatch)[];
  const before: TaskPatch = Object.fromEntries(names.map((name) => [name, entry[name]]));
  return {
    entry,
    patch: before,
    ...replaced.get(change),
    ...(note && { unnote: note }),
    ...(storedIn && { storedIn }),
    ...(updates && { updates: { add: updates.remove ?? [], remove: updates.add } }),
  };
}

export function redoOf(change: ActionChange): ActionChange {
  return { ...change, over: change.entry.text };
}

/** What it is deferred to goes with another state. */
export function toStatus(entry: ActionEntry, status: ActionStatus): ActionChange {
  return { entry, patch: { status, deferredTo: status === 'deferred' ? entry.deferredTo : null } };
}
