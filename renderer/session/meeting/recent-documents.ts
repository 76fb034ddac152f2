// Undo stacks point into one Y.Doc, and keep its deleted content from being collected. So the documents of the meetings
// that were edited last stay in memory after they are closed, and the next opening brings them up to date.

import type * as Y from 'yjs';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Library } from '../../storage/library.ts';

const KEPT = 5;

interface Released {
  readonly doc: Y.Doc;
  readonly closing: Promise<void>;
}

const recent = new WeakMap<Library, Map<MeetingId, Released>>();

export function keepDocument(library: Library, id: MeetingId, released: Released): void {
  const kept = recent.get(library) ?? new Map<MeetingId, Released>();
  recent.set(library, kept);
  kept.delete(id);
  kept.set(id, released);
  for (const oldest of [...kept.keys()].slice(0, -KEPT)) kept.delete(oldest);
}

/** Resolves once the document's last session has let go of it. */
export async function takeDocument(library: Library, id: MeetingId): Promise<Y.Doc | undefined> {
  const released = recent.get(library)?.get(id);
  recent.get(library)?.delete(id);
  return released?.closing.then(
    () => released.doc,
    () => undefined,
  );
}
