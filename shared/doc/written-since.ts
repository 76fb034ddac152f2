// Which Yjs clients wrote what since a state of the document, as far as the CRDT knows: it remembers who put something
// in, never who took something out. Clients become names by writers.ts.

import * as Y from 'yjs';
import { entriesOf } from '../crdt/internals.ts';
import { fieldWriter, lineAttrs, type TextLineRef } from '../text/crdt/lines.ts';
import { charsOf } from '../text/crdt/model.ts';
import { layoutOf } from '../text/crdt/read/text-index.ts';
import type { RichDoc } from '../text/rich-text.ts';
import { toInline } from '../text/runs.ts';

/** For each client the clock up to which its writing was known. */
export type Clocks = ReadonlyMap<number, number>;

export function clocksOf(doc: Y.Doc): Clocks {
  return Y.decodeStateVector(Y.encodeStateVector(doc));
}

/** From a Yjs state vector. */
export function readClocks(vector: Uint8Array): Clocks {
  return Y.decodeStateVector(vector);
}

/** Clients whose writing is in `to` and not in `from`. */
export function clientsBetween(from: Clocks, to: Clocks): readonly number[] {
  return [...to].filter(([client, clock]) => clock > (from.get(client) ?? 0)).map(([client]) => client);
}

/** Clients that set something since: fields and sets of an entity or a root; no words. */
export function fieldClients(map: Y.Map<unknown>, since: Clocks): ReadonlySet<number> {
  const clients = new Set<number>();
  for (const [key, part] of entriesOf(map)) {
    // Whoever took a value out is not known.
    if (part.deleted) continue;
    const { client, clock } = part.id;
    if (clock + part.length > (since.get(client) ?? 0)) clients.add(client);
    const type = map.get(key);
    if (type instanceof Y.Map) for (const inner of fieldClients(type, since)) clients.add(inner);
  }
  return clients;
}

/**
 * For each piece of content of a text (the `content` of a paragraph, a decision) the clients that wrote letters of it
 * since. Empty where the text as it is read and the text as it stands do not match letter by letter.
 */
export function lineClients(
  text: Y.XmlFragment,
  read: RichDoc,
  since: Clocks,
  /** `read` before its disputes were labelled. */
  written: RichDoc = read,
): ReadonlyMap<object, ReadonlySet<number>> {
  const writers = letterClients(text, since);
  const found = new Map<object, ReadonlySet<number>>();
  let at = 0;
  const visit = (node: unknown, shown: unknown): void => {
    if (typeof node !== 'object' || node === null) return;
    if ('text' in node && typeof node.text === 'string') at += node.text.length;
    if (!('content' in node) || !Array.isArray(node.content)) return;
    const start = at;
    const { content = [] } = Object(shown);
    for (const [index, child] of node.content.entries()) visit(child, content[index]);
    found.set(content, new Set(writers.slice(start, at).filter((client) => client !== 0)));
  };
  visit(written, read);
  return at === writers.length ? found : new Map();
}

/** For each letter the client that wrote it; 0 where it was there before. */
function letterClients(text: Y.XmlFragment, since: Clocks): readonly number[] {
  return layoutOf(text).lines.flatMap(({ spans, fields }) =>
    charsOf(spans)
      .filter(
        (char) => char.text !== '\n' || toInline([char], fields.type === 'codeBlock')[0]?.type === 'text',
      )
      .map(({ client, clock }) => (clock < (since.get(client) ?? 0) ? 0 : client)),
  );
}

/** Clients that set an attribute of a line since. */
export function attributeClients(ref: TextLineRef, since: Clocks): readonly number[] {
  return ['type', ...Object.keys(lineAttrs(ref.line))].flatMap((name) => {
    const id = fieldWriter(ref, name);
    return id && id.clock >= (since.get(id.client) ?? 0) ? id.client : [];
  });
}
