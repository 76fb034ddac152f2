// Which Yjs clients wrote what since a state of the document, as far as the CRDT knows: it remembers who put something
// in, never who took something out. Clients become names by writers.ts.

import * as Y from 'yjs';
import type { RichDoc } from '../text/rich-text.ts';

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

/** Clients that set something since: fields and sets of an entity or a root, attributes of a line; no words. */
export function fieldClients(map: Pick<Y.Map<unknown>, '_map'>, since: Clocks): ReadonlySet<number> {
  const clients = new Set<number>();
  for (const part of map._map.values()) {
    // Whoever took a value out is not known.
    if (part.deleted) continue;
    const { client, clock } = part.id;
    if (clock + part.length > (since.get(client) ?? 0)) clients.add(client);
    const type = part.content instanceof Y.ContentType ? part.content.type : null;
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
): ReadonlyMap<object, ReadonlySet<number>> {
  const writers = letterClients(text, since);
  const found = new Map<object, ReadonlySet<number>>();
  let at = 0;
  const visit = (node: unknown): void => {
    if (typeof node !== 'object' || node === null) return;
    if ('text' in node && typeof node.text === 'string') at += node.text.length;
    if (!('content' in node) || !Array.isArray(node.content)) return;
    const start = at;
    node.content.forEach(visit);
    found.set(node.content, new Set(writers.slice(start, at).filter((client) => client !== 0)));
  };
  visit(read);
  return at === writers.length ? found : new Map();
}

/** For each letter the client that wrote it; 0 where it was there before. */
function letterClients(text: Y.XmlFragment, since: Clocks): readonly number[] {
  const letters: number[] = [];
  const visit = (part: unknown): void => {
    if (part instanceof Y.XmlText) {
      for (let item = part._start; item; item = item.right) {
        if (item.deleted || !(item.content instanceof Y.ContentString)) continue;
        const { client, clock } = item.id;
        const old = (since.get(client) ?? 0) - clock;
        for (let i = 0; i < item.length; i += 1) letters.push(i < old ? 0 : client);
      }
    } else if (part instanceof Y.XmlFragment) part.toArray().forEach(visit);
  };
  visit(text);
  return letters;
}
