import type * as Y from 'yjs';
import type { Details } from '../../domain/follow-up/updates.ts';
import type { ActionId, DecisionId, ItemId, RemarkId } from '../../domain/ids.ts';
import type { ProgressLine } from '../../domain/registers/register-lines.ts';
import {
  addNote,
  lineAttrs,
  linesWithId,
  notesOf,
  removeLine,
  setLineAttrs,
  type TextLineRef,
} from '../../text/crdt/lines.ts';
import type { Line } from '../../text/crdt/model.ts';
import type { Fields } from '../../text/flatten.ts';
import type { LineNode } from '../../text/rich-text.ts';
import { textOf, toRuns } from '../../text/runs.ts';
import { noteCutsSeen } from '../cut-lines.ts';
import { command } from '../entity.ts';
import { findEntity } from '../locate.ts';
import { textsListedUnder } from '../moved-lines.ts';
import { overrideInherited } from '../series/old-copies.ts';

/** Edits an action item where it stands, in the item's preparation notes or minutes. */
export function editAction(doc: Y.Doc, item: ItemId, action: ActionId, patch: Partial<Details>): boolean {
  return edit(doc, findLine(doc, item, 'actionItem', action), patch);
}

/** Adds a progress note below the others of an action item. */
export function noteProgress(doc: Y.Doc, item: ItemId, action: ActionId, note: ProgressLine): boolean {
  const found = findLine(doc, item, 'actionItem', action);
  if (!found) return false;
  const { date, by, text } = note;
  command(doc, () => {
    noteCutsSeen(found.text);
    addNote(found, { date, by }, toRuns([{ type: 'text', text }], false));
  });
  return true;
}

/** Takes back `noteProgress`. A note that somebody changed since stays. */
export function takeBackProgress(doc: Y.Doc, item: ItemId, action: ActionId, note: ProgressLine): boolean {
  const found = findLine(doc, item, 'actionItem', action);
  const line = found && notesOf(found).findLast((one) => says(one, note));
  if (!line) return false;
  command(doc, () => removeLine({ ...found, line }));
  return true;
}

function says(line: Line, { date, by, text }: ProgressLine): boolean {
  const attrs = lineAttrs(line);
  return attrs.date === date && attrs.by === by && textOf(line.spans) === text;
}

/** Says which earlier decision, of this meeting or another, no longer holds because of this one; `null` for none. */
export function replaceDecision(
  doc: Y.Doc,
  item: ItemId,
  decision: DecisionId,
  replaces: DecisionId | null,
): boolean {
  return replaces !== decision && edit(doc, findLine(doc, item, 'decision', decision), { replaces });
}

/** Says that a question was answered, or a parked topic taken up; or that it is open again. */
export function settleRemark(doc: Y.Doc, item: ItemId, remark: RemarkId, settled: boolean): boolean {
  return edit(doc, findLine(doc, item, 'remark', remark), { settled });
}

function edit(doc: Y.Doc, line: TextLineRef | null, attrs: Fields): boolean {
  if (!line) return false;
  command(doc, () => {
    overrideInherited(line, attrs);
    setLineAttrs(line, attrs);
  });
  return true;
}

function findLine(doc: Y.Doc, item: ItemId, kind: LineNode['type'], id: string): TextLineRef | null {
  if (!findEntity(doc, 'items', item)) return null;
  for (const text of textsListedUnder(doc, item)) {
    const found = linesWithId(text).find((each) => each.id === id && each.line.fields.type === kind);
    if (found) return found;
  }
  return null;
}
