// Changes of action items as values: written into a document, shown before they are there, and turned round to undo them.

import {
  type ActionPatch,
  editAction,
  noteProgress,
  takeBackProgress,
} from '../../../shared/doc/commands/actions.ts';
import { command } from '../../../shared/doc/entity.ts';
import type { ActionLine, ProgressLine } from '../../../shared/domain/registers/register-lines.ts';
import type { ActionStatus } from '../../../shared/text/rich-text.ts';
import type { ActionEntry } from './action-entry.ts';

export interface ActionChange {
  /** As it was. */
  readonly entry: ActionEntry;
  readonly patch?: ActionPatch;
  /** A progress note to add. */
  readonly note?: ProgressLine;
  /** A progress note to take back. */
  readonly unnote?: ProgressLine;
}

type Document = Parameters<typeof editAction>[0];

/** One step of undo. False where none of them is in the document any more. */
export function applyChanges(doc: Document, changes: readonly ActionChange[]): boolean {
  return command(doc, () => changes.map((change) => applyChange(doc, change)).some(Boolean));
}

function applyChange(
  doc: Document,
  { entry: { item, id }, patch = {}, note, unnote }: ActionChange,
): boolean {
  const found = editAction(doc, item, id, patch);
  if (note) noteProgress(doc, item, id, note);
  if (unnote) takeBackProgress(doc, item, id, unnote);
  return found;
}

/** What the row says once it is done. */
export function changedLine({ entry, patch = {}, note, unnote }: ActionChange): Partial<ActionLine> {
  if (note) return { ...patch, progress: [...entry.progress, note] };
  return unnote ? { ...patch, progress: entry.progress } : patch;
}

export function inverseOf({ entry, patch, note }: ActionChange): ActionChange {
  const names = Object.keys(patch ?? {}) as (keyof ActionPatch)[];
  const before: ActionPatch = Object.fromEntries(names.map((name) => [name, entry[name]]));
  return { entry, patch: before, ...(note && { unnote: note }) };
}

/** What it is deferred to goes with another state. */
export function toStatus(entry: ActionEntry, status: ActionStatus): ActionChange {
  return { entry, patch: { status, deferredTo: status === 'deferred' ? entry.deferredTo : null } };
}
