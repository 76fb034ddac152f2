// When hidden text is erased for good: once nobody can need it for undo or for a merge.

import * as Y from 'yjs';
import { EXPIRED } from '../../../../shared/doc/origins.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { readClocks } from '../../../../shared/doc/written-since.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { doubtedTime } from '../../../storage/doubted-time.ts';
import type { Settings } from '../../../storage/settings.ts';

const RETENTION = 30 * 24 * 60 * 60 * 1000;

/** Deletions carry no time, so each device notes a state vector, and purges what it covers 30 days later. */
export async function purgeExpired(
  settings: Pick<Settings, 'get' | 'put'>,
  { id, doc, mayEdit }: { readonly id: MeetingId; readonly doc: Y.Doc; readonly mayEdit: () => boolean },
  now: number,
): Promise<void> {
  const key = `purge.${id}` as const;
  const [at = 0, vector] = (await settings.get(key)) ?? [];
  const age = now - at - (await doubtedTime(settings, now));
  // A time that was noted while the clock was ahead would put the purge off until then.
  if (vector && at > now) await settings.put(key, [now, vector]);
  if ((vector && age < RETENTION) || !mayEdit()) return;
  if (vector) {
    const clocks = readClocks(vector);
    doc.transact(
      () => purgeDeletedText(doc, ({ client, clock }) => clock < (clocks.get(client) ?? 0)),
      EXPIRED,
    );
  }
  await settings.put(key, [now, Y.encodeStateVector(doc)]);
}
