// How far a meeting is synced with each relay. A cache: without it the log is read again, and nothing is lost.

import * as v from 'valibot';
import type { Library } from '../../storage/library.ts';
import { CHECKPOINTS } from '../../storage/meeting-rows.ts';
import { relayKeysOf } from '../../sync/relay/keys.ts';
import type { OnlineRelay } from '../../sync/relay/relay-pool.ts';
import type { Room } from '../sync-types.ts';

const RUNS = v.pipe(
  v.array(v.object({ client: v.number(), from: v.number(), to: v.number() })),
  v.readonly(),
);
const CHECKPOINT = v.object({
  cursor: v.object({ seq: v.number(), hash: v.string() }),
  coverage: v.object({ runs: RUNS, deletes: RUNS }),
  /** The relay has all of the local log up to this row. */
  through: v.number(),
  erasures: v.optional(v.number()),
  /** The attachments that the meeting listed then. */
  files: v.optional(v.array(v.string())),
  /** The name under which this device is in the log's member list. */
  registeredAs: v.nullable(v.string()),
  /** The user who last made sure of being in that list. */
  registeredBy: v.optional(v.string()),
});
export type Checkpoint = v.InferOutput<typeof CHECKPOINT>;

const MAX_CHECKPOINTS = 8;

export async function loadCheckpoint(
  { settings }: Library,
  room: Room,
  relay: OnlineRelay,
): Promise<Checkpoint | null> {
  const all = await settings.get(CHECKPOINTS + room.invite.meeting);
  const kept: unknown = all instanceof Map ? all.get(nameOf(room, relay)) : null;
  return v.is(CHECKPOINT, kept) ? kept : null;
}

export async function saveCheckpoint(
  { settings }: Library,
  room: Room,
  relay: OnlineRelay,
  checkpoint: Checkpoint,
): Promise<void> {
  const name = nameOf(room, relay);
  await settings.update(CHECKPOINTS + room.invite.meeting, (all) => {
    const others = all instanceof Map ? [...all].filter(([other]) => other !== name) : [];
    return new Map([...others.slice(1 - MAX_CHECKPOINTS), [name, checkpoint]]);
  });
}

/** Joining again starts afresh, since leaving forgets the member list. So does an upgrade from a release that skipped grants. */
function nameOf({ invite, joinedAt }: Room, { info }: OnlineRelay): string {
  const { room, canWrite } = relayKeysOf(invite);
  return `${room} ${canWrite} ${joinedAt} ${info.storeId} 2`;
}
