import type * as Y from 'yjs';
import { closedEntriesOf, setReaders } from '../../../shared/doc/closed/closed-items.ts';
import type { Entry } from '../../../shared/domain/closed/entries.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';

const KEY = '0'.repeat(64);

/** Gives a document an unsigned entry that closes the item for these users. With `signedAt` it adds them later. */
export function closeItem(doc: Y.Doc, item: ItemId, users: readonly string[], signedAt = 0): void {
  const entry: Entry = {
    ...{ session: 'session' as MeetingId, open: 'open' as MeetingId, item, parent: null, origin: '' },
    ...{ at: 0, since: '', generation: closedEntriesOf(doc).size, by: KEY, signedAt, under: '' },
    ...{ isReopened: false, room: 'room', ephemeralKey: KEY, envelopes: [] },
    seats: users.map((user) => ({ id: user, user, name: user, role: 'edit', changes: 1 })),
  };
  closedEntriesOf(doc).set(`entry ${entry.generation}`, JSON.stringify(entry));
  setReaders(doc, item, 'ticked');
}
