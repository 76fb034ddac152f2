// Shuts a lost device out of each link that lists one of its keys. An owner rotates the link's keys; a member asks the owner to.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { taskListId } from '../../../shared/domain/series/next-id.ts';
import { deriveKey } from '../../../shared/invite/room-keys.ts';
import type { RelayClient } from '../../../shared/relay/client-types.ts';
import { ownerSigner, relayKeysOf } from '../../sync/relay/keys.ts';
import { writeSuccession } from '../../sync/relay/records.ts';
import { RelayError, withLog } from '../../sync/relay/room-admin.ts';
import { appendAll } from '../../sync/relay/rotate-room.ts';
import type { SharedMeeting } from '../library/rooms/shared-meetings.ts';
import type { Room } from '../sync-types.ts';
import type { BackgroundContext } from './background-pass.ts';
import { planChange, storeChange } from './stored-changes.ts';

export interface ExposedLink {
  /** The same on every device, and before and after the link's keys change. */
  readonly id: string;
  readonly title: string;
  readonly room: Room;
  readonly lostKeys: readonly string[];
}

/**
 * A series counts once, by its own document where that lists a lost key. A deleted meeting counts too, since others may still
 * use it, unless a meeting that is not deleted has the same link.
 */
export function exposedLinks(
  meetings: readonly SharedMeeting[],
  isLost: (key: string) => boolean,
): readonly ExposedLink[] {
  const links = new Map<string, ExposedLink>();
  const linkOf = ({ id, room, summary }: SharedMeeting): string =>
    (room?.invite.series && summary.seriesId) || id;
  const inUse = new Set(meetings.filter(({ summary }) => summary.deletedAt === null).map(linkOf));
  for (const meeting of meetings) {
    const { id, room, summary } = meeting;
    const link = linkOf(meeting);
    if (summary.deletedAt !== null && inUse.has(link)) continue;
    if (!room || room.ended || room.offline || id === taskListId(null) || summary.kind === 'closed') continue;
    const { series, owner } = room.invite;
    const keys = [...(room.members ?? []).map(({ key }) => key), ...(owner ? [bytesToHex(owner)] : [])];
    const lostKeys = [...new Set(keys.filter(isLost))].sort();
    if (lostKeys.length === 0 || (links.has(link) && id !== link)) continue;
    const name = bytesToHex(sha256(utf8ToBytes(`${link} ${lostKeys}`)));
    links.set(link, { id: name, title: (series && summary.series) || summary.title, room, lostKeys });
  }
  return [...links.values()];
}

/** Whether this person resets the link, and does not wait for its owner. `lostKeys` are the person's own. */
export function isOwnLink({ room: { invite, self }, lostKeys }: ExposedLink): boolean {
  const owner = invite.owner && bytesToHex(invite.owner);
  return !owner || owner === self || lostKeys.includes(owner);
}

export async function replaceLostKeys(
  { hub: shared, me }: BackgroundContext,
  { id, title, room, lostKeys }: ExposedLink,
  client: RelayClient,
): Promise<void> {
  const { library, device } = await shared.inRoom(room);
  const { invite } = room;
  const own = (device.lost ?? []).filter((key) => lostKeys.includes(key.id));
  const names = (room.members ?? [])
    .filter(({ key }) => lostKeys.includes(key) && key !== device.id && !own.some((each) => each.id === key))
    .map(({ name }) => name);
  // A link of the first release has no owner, so whoever lost the device resets it.
  if (ownerSigner(invite, device) && (own.length > 0 || (invite.owner && names.length > 0))) {
    if ((await library.settings.get('secret:replacements')).some((each) => each.id === id)) return;
    const self = { key: device.id, user: me().user, name: me().name, role: 'edit' } as const;
    // Derived, so that the owner's devices all make the same rotation.
    const seed = deriveKey(device.seed, `replacement/${id}`);
    if (!(await storeChange(library.settings, planChange({ invite, self, seed }))))
      throw new RelayError('stale-policy');
    await library.settings.update('secret:replacements', (kept) => [
      ...kept.map((each) =>
        each.title === title && each.names.join() === names.join() ? { ...each, names: [] } : each,
      ),
      { id, title, names },
    ]);
  } else if (own.length > 0)
    await withLog({ client, device, keys: relayKeysOf(invite) }, async (log, entries, end) => {
      const isAsked = (key: string): boolean =>
        entries.some((entry) => entry.type === 'succession' && entry.key === key && entry.next === device.id);
      const due = end ? [] : own.filter((key) => !isAsked(key.id));
      await appendAll(
        log,
        due.map((key) => writeSuccession(log.keys, key, device.publicKey)),
      );
    });
}
