// What stands in a list item, a cell or a quotation goes with it when somebody deletes that, or moves it, which to Yjs is the
// same. An action item, decision or remark that was put there at that very moment is one that they never saw: who put it there
// puts it back. That is one session, so it comes back once.

import * as Y from 'yjs';
import { NODES_WITH_ID } from '../text/nodes-with-id.ts';
import { hasLine } from './line-ids.ts';
import { REPAIR } from './origins.ts';
import { elementsOf } from './texts.ts';
import { checkVersion } from './upgrade.ts';

/** Clocks `from` to before `to` of one client. */
export interface Run {
  readonly client: number;
  readonly from: number;
  readonly to: number;
}

export type IsNamed = (element: Y.XmlElement) => boolean;

/**
 * To be called before a change from outside that deletes this. What it gives back is to be called after it, and puts back the
 * lines that went along without being named, of the Yjs clients that are one's own.
 */
export function holdOwnLines(
  doc: Y.Doc,
  deletes: readonly Run[],
  isOwn: (client: number) => boolean,
): () => void {
  const isNamed: IsNamed = ({ _item: item }) =>
    deletes.some(
      ({ client, from, to }) => item?.id.client === client && from <= item.id.clock && item.id.clock < to,
    );
  const inside = deletes
    .flatMap((run) => typesIn(doc, run))
    .flatMap((one) => (one instanceof Y.XmlElement ? elementsOf(one, NODES_WITH_ID) : []));
  const held = [...new Set(inside)]
    .filter((line) => line._item && isOwn(line._item.id.client) && !isNamed(line))
    .map((line) => hold(line, isNamed));
  return () => {
    if (held.length === 0 || checkVersion(doc) === 'newer') return;
    doc.transact(() => {
      for (const putBack of held) putBack();
    }, REPAIR);
  };
}

/** The parts of texts that stand among what is deleted. */
export function typesIn({ store }: Y.Doc, { client, from, to }: Run): readonly (Y.XmlElement | Y.XmlText)[] {
  const structs = store.clients.get(client);
  if (!structs || from >= Y.getState(store, client)) return [];
  const found: (Y.XmlElement | Y.XmlText)[] = [];
  for (let index = Y.findIndexSS(structs, from); index < structs.length; index += 1) {
    const struct = structs[index];
    if (!struct || struct.id.clock >= to) break;
    if (struct.deleted || !(struct instanceof Y.Item) || !(struct.content instanceof Y.ContentType)) continue;
    const { type } = struct.content;
    if (type instanceof Y.XmlElement || type instanceof Y.XmlText) found.push(type);
  }
  return found;
}

function hold(line: Y.XmlElement, isNamed: IsNamed): () => void {
  const { doc } = line;
  const id = String(line.getAttribute('id'));
  const copy = line.clone();
  const home = line.parent as Y.XmlElement;
  const text = textAround(home);
  const alike = () => elementsOf(text, [home.nodeName]).filter((one) => headOf(one) === head);
  const head = headOf(home);
  const known = new Set(alike());
  const { holder, next } = placeOf(home, isNamed);
  return () => {
    if (!doc || hasLine(doc, id)) return;
    // Where the same words stand anew is where they were moved to.
    const moved = alike().find((one) => !known.has(one));
    if (moved) moved.push([copy]);
    else holder.insert(next ? holder.toArray().indexOf(next) : holder.length, [copy]);
  };
}

export function textAround(element: Y.XmlElement): Y.XmlFragment {
  let part: Y.XmlFragment = element;
  while (part instanceof Y.XmlElement) part = part.parent as Y.XmlFragment;
  return part;
}

function headOf(home: Y.XmlElement): string {
  return String(home.get(0));
}

/** Where lines may stand, closest to what goes: before `next`, or at the end. */
export function placeOf(home: Y.XmlElement, isNamed: IsNamed) {
  let gone = home;
  for (let part: unknown = home; part instanceof Y.XmlElement; part = part.parent)
    if (isNamed(part)) gone = part;
  let holder = gone.parent as Y.XmlFragment;
  while (holder instanceof Y.XmlElement && /^table(?:Row)?$/.test(holder.nodeName)) {
    gone = holder;
    holder = holder.parent as Y.XmlFragment;
  }
  const parts = holder.toArray().filter((part) => part instanceof Y.XmlElement);
  const at = parts.indexOf(gone);
  const next = parts.slice(at).find((part) => part !== gone && !isNamed(part)) ?? null;
  if (!(holder instanceof Y.XmlElement) || !/List$/.test(holder.nodeName)) return { holder, next };
  const above = parts.slice(0, at).findLast((part) => !isNamed(part));
  return above ? { holder: above, next: null } : { holder: holder.parent as Y.XmlFragment, next: holder };
}
