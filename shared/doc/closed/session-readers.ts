// Whether a writer reads an item's closed session, as far as the open meeting's document says. Its entries are not verified
// here, so the answer decides only where that writer's own words go, and never who gets a key.

import type * as Y from 'yjs';
import { readersAmong, seatsAt, sessionsIn } from '../../domain/closed/entries.ts';
import type { ItemId } from '../../domain/ids.ts';
import { entityOf } from '../schema.ts';
import { fieldOf } from '../values.ts';
import { readWriters } from '../writers.ts';
import { CLOSED_WITH, readSigned } from './closed-items.ts';

/** Whether the user behind `client` was a reader at the time `at`, and still is one. */
export function wasReader(doc: Y.Doc, client: number, item: ItemId, at: number): boolean {
  const sessions = sessionsIn(readSigned(doc));
  const writer = sessions.length > 0 && readWriters(doc).get(client);
  const entity = entityOf(doc, 'items', item);
  const items = [item, entity?.get(CLOSED_WITH), fieldOf(entity, 'parent')];
  return sessions.some(
    (session) =>
      writer &&
      items.includes(session.item) &&
      !session.isReopened &&
      // The entries also have the standing agenda's session, from which this meeting's derives.
      !sessions.some(({ parent }) => parent === session.session) &&
      [session.readers, readersAmong(seatsAt(session, at))].every((seats) =>
        seats.some(({ user }) => user === writer.user),
      ),
  );
}
