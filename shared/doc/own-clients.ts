// The Yjs client ids under which this window has written to a document. Peers know a session by its client id, so a
// document that outlives its session takes a new one; what it wrote before is still its own to undo.

import type * as Y from 'yjs';

const former = new WeakMap<Y.Doc, readonly number[]>();

export function ownClients(doc: Y.Doc): readonly number[] {
  return [...(former.get(doc) ?? []), doc.clientID];
}

export function renewClient(doc: Y.Doc, client: number): void {
  former.set(doc, ownClients(doc));
  doc.clientID = client;
}
