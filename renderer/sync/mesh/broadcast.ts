// Every change of the document to where it has to go, and how many of our own nobody else has.
//
// Own changes are all that neither came over a link nor was read from storage. What another window of this profile writes
// comes in from storage (LOADED): a window in the room sends it itself and counts it as its own. What was written by one
// that is not (the task report) is sent from here.

import type * as Y from 'yjs';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { LOADED } from '../../../shared/doc/origins.ts';
import type { Hello } from '../link/link-types.ts';
import { PeerChange, RelayChange } from '../validation/peer-change.ts';
import type { Outbox } from './outbox.ts';
import { onwards, type Wire } from './wire.ts';

export interface Broadcast {
  /** Counts own changes, those included that nobody had when the session began. */
  readonly version: number;
  /** Own changes that no other device has. */
  readonly unsent: number;
  /** Others from whom changes came in the last moments. */
  readonly writers: number;
  /** The other end of this link has more of them than before. */
  confirm(wire: Wire): void;
  readonly dispose: Dispose;
}

interface BroadcastOptions {
  readonly doc: Y.Doc;
  readonly self: Hello;
  readonly wires: ReadonlySet<Wire>;
  readonly outbox: Outbox;
  readonly unsent: number;
  readonly now: () => number;
  readonly onChange: () => void;
}

/** Who wrote within this time is writing. */
const WRITING_MS = 1_000;

export function createBroadcast(options: BroadcastOptions): Broadcast {
  const { doc, self, wires, outbox, unsent, now, onChange } = options;
  const wroteAt = new Map<string, number>();
  let version = unsent;
  let confirmed = 0;

  const onUpdate = (update: Uint8Array, origin: unknown, _: Y.Doc, transaction: Y.Transaction) => {
    // Peers get it from the relay too. One that cannot reach the relay sees our digest differ, and resyncs.
    if (origin instanceof RelayChange) return onChange();
    const open = [...wires].filter((wire) => wire.open);
    if (origin instanceof PeerChange) {
      wroteAt.set(origin.from.session, now());
      outbox.change(update, onwards(open, origin));
    } else if (origin === LOADED) {
      const windows = open.flatMap(({ open }) =>
        open?.hello.device === self.device ? open.hello.client : [],
      );
      const writers = writersOf(transaction);
      const isSent = writers.length > 0 && writers.every((client) => windows.includes(client));
      if (!isSent) outbox.change(update, open);
    } else {
      version += 1;
      outbox.change(update, open);
    }
    onChange();
  };

  doc.on('update', onUpdate);
  return {
    get version() {
      return version;
    },
    get unsent() {
      return version - confirmed;
    },
    get writers() {
      for (const [session, at] of wroteAt) if (now() - at > WRITING_MS) wroteAt.delete(session);
      return wroteAt.size;
    },
    confirm: ({ open, acks }) => {
      if (!open || open.hello.device === self.device) return;
      confirmed = Math.max(confirmed, acks.confirmed);
    },
    dispose: () => doc.off('update', onUpdate),
  };
}

/** The Yjs clients who wrote something in it; none where it only takes out. */
function writersOf({ beforeState, afterState }: Y.Transaction): readonly number[] {
  return [...afterState].flatMap(([client, clock]) => (beforeState.get(client) === clock ? [] : client));
}
