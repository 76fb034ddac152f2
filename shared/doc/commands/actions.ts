import * as Y from 'yjs';
import type { ActionId, DecisionId, ItemId, RemarkId } from '../../domain/ids.ts';
import type { ProgressLine } from '../../domain/registers/register-lines.ts';
import type { ActionItemNode } from '../../text/rich-text.ts';
import { RICH_NODES } from '../../text/rich-text-check.ts';
import { command } from '../entity.ts';
import { findEntity } from '../locate.ts';
import { elementsOf, itemText, setAttr } from '../texts.ts';

export type ActionPatch = Partial<
  Pick<ActionItemNode['attrs'], 'assignees' | 'helpers' | 'due' | 'status' | 'deferredTo'>
>;

/** Edits an action item where it stands, in the item's preparation notes or minutes. */
export function editAction(doc: Y.Doc, item: ItemId, action: ActionId, patch: ActionPatch): boolean {
  const element = findLine(doc, item, 'actionItem', action);
  if (!element) return false;
  command(doc, () => {
    for (const [name, value] of Object.entries(patch)) {
      if (value !== undefined && !isEqual(attrOf(element, name), value)) setAttr(element, name, value);
    }
  });
  return true;
}

/** Adds a progress note below the others of an action item. */
export function noteProgress(doc: Y.Doc, item: ItemId, action: ActionId, note: ProgressLine): boolean {
  const element = findLine(doc, item, 'actionItem', action);
  if (!element) return false;
  command(doc, () => {
    const line = new Y.XmlElement('progressNote');
    setAttr(line, 'date', note.date);
    setAttr(line, 'by', note.by);
    line.insert(0, [new Y.XmlText(note.text)]);
    element.insert(element.length, [line]);
  });
  return true;
}

/** Takes back `noteProgress`. A note that somebody changed since stays. */
export function takeBackProgress(doc: Y.Doc, item: ItemId, action: ActionId, note: ProgressLine): boolean {
  const element = findLine(doc, item, 'actionItem', action);
  const index =
    element?.toArray().findLastIndex((part) => part instanceof Y.XmlElement && says(part, note)) ?? -1;
  if (!element || index < 0) return false;
  command(doc, () => element.delete(index, 1));
  return true;
}

function says(part: Y.XmlElement, { date, by, text }: ProgressLine): boolean {
  const attrs: Readonly<Record<string, unknown>> = part.getAttributes();
  const words = part.toArray().join('');
  return (
    part.nodeName === 'progressNote' &&
    (attrs.date ?? null) === date &&
    (attrs.by ?? null) === by &&
    words === text
  );
}

/** Says which earlier decision, of this meeting or another, no longer holds because of this one; `null` for none. */
export function replaceDecision(
  doc: Y.Doc,
  item: ItemId,
  decision: DecisionId,
  replaces: DecisionId | null,
): boolean {
  const element = findLine(doc, item, 'decision', decision);
  if (!element || replaces === decision) return false;
  if ((element.getAttribute('replaces') ?? null) !== replaces) {
    command(doc, () => setAttr(element, 'replaces', replaces));
  }
  return true;
}

/** Says that a question was answered, or a parked topic taken up; or that it is open again. */
export function settleRemark(doc: Y.Doc, item: ItemId, remark: RemarkId, settled: boolean): boolean {
  const element = findLine(doc, item, 'remark', remark);
  if (!element) return false;
  const attrs: Readonly<Record<string, unknown>> = element.getAttributes();
  if ((attrs.settled ?? false) !== settled) command(doc, () => setAttr(element, 'settled', settled));
  return true;
}

function findLine(
  doc: Y.Doc,
  item: ItemId,
  kind: 'actionItem' | 'decision' | 'remark',
  id: string,
): Y.XmlElement | null {
  if (!findEntity(doc, 'items', item)) return null;
  const texts = [itemText(doc, item, 'minutes'), itemText(doc, item, 'prep')];
  const lines = texts.flatMap((text) => (text ? elementsOf(text, [kind]) : []));
  return lines.find((line) => line.getAttribute('id') === id) ?? null;
}

function attrOf(element: Y.XmlElement, name: string): unknown {
  const attrs: Readonly<Record<string, unknown>> = element.getAttributes();
  return attrs[name] ?? RICH_NODES.actionItem.attrs[name as keyof ActionPatch].fallback;
}

/** Attributes are JSON values: strings, null, lists of ids. */
function isEqual(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
