import * as Y from 'yjs';
import { clockOf } from '../../../../shared/crdt/internals.ts';
import { checkDocument } from '../../../../shared/doc/check-document.ts';
import { checkVersion, upgrade } from '../../../../shared/doc/upgrade.ts';
import { restoreWithheld } from '../../../../shared/doc/without-deleted.ts';
import { PeerChange } from '../../../sync/validation/peer-change.ts';
import { createUpdateValidator } from '../../../sync/validation/update-validator.ts';

export type Applied = 'changed' | 'unchanged' | 'invalid' | 'newer-version';

const FROM_FILE = new PeerChange({
  protocol: 0,
  schema: 0,
  user: 'file',
  device: 'file',
  session: 'file',
  client: 0,
  name: '',
});

/** Validates a file's history like a peer's. It may spoil `doc` before it proves invalid, so try it on a copy first. */
export function applyHistory(doc: Y.Doc, state: Uint8Array): Applied {
  const seen = { changed: false, accepted: false };
  const validator = createUpdateValidator({
    doc,
    banList: { refuse: () => {}, strike: () => {} },
    now: () => 0,
    onChange: () => {
      seen.changed = true;
    },
  });
  const done = (): void => {
    seen.accepted = true;
  };
  const before = Y.encodeStateAsUpdate(doc);
  validator.take({ change: FROM_FILE, update: state, asked: true, done });
  const version = checkVersion(doc);
  if (version === 'newer') return 'newer-version';
  if (!seen.accepted || version === 'empty' || version === 'broken' || checkDocument(doc).length > 0)
    return 'invalid';
  upgrade(doc);
  const clock = clockOf(doc, doc.clientID);
  restoreWithheld(doc, [before, state]);
  return seen.changed || clockOf(doc, doc.clientID) > clock ? 'changed' : 'unchanged';
}
