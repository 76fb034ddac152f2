import * as Y from 'yjs';
import { clientsOf, clockOf } from '../../../shared/crdt/internals.ts';
import { LOADED } from '../../../shared/doc/origins.ts';
import { renewClient } from '../../../shared/doc/own-clients.ts';

/**
 * `kept` with everything that `loaded` has, under its client id. Gives `loaded` itself where the disk lacks something of
 * `kept`, as after a restore: later updates would build on what is not stored.
 */
export function reuseDocument(kept: Y.Doc, loaded: Y.Doc): Y.Doc {
  const isStored = (client: number) => clockOf(kept, client) <= clockOf(loaded, client);
  if (!clientsOf(kept).every(isStored)) return loaded;
  Y.applyUpdate(kept, Y.encodeStateAsUpdate(loaded, Y.encodeStateVector(kept)), LOADED);
  renewClient(kept, loaded.clientID);
  loaded.destroy();
  return kept;
}
