// Finds the documents of merged series that have a link of their own. A merge changes no key, so that link gives nothing else.

import { bytesToHex } from '@noble/hashes/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { readSecretOf } from '../../../shared/invite/room-keys.ts';
import type { LibraryDb } from '../library-db.ts';
import { createSettings, type Settings } from '../settings.ts';

/** The series document says it for all its meetings. Where that is not on this device, each meeting says it for itself. */
export async function findApart(
  db: LibraryDb,
  all: readonly MeetingRegister[],
): Promise<ReadonlySet<MeetingId>> {
  const settings = createSettings(db);
  const documents = new Set(all.flatMap(({ meeting, kind }) => (kind === 'series' ? meeting : [])));
  const answers = new Map<MeetingId, boolean>();
  const apart = new Set<MeetingId>();
  for (const { meeting, mergedFrom, seriesId } of all) {
    if (!mergedFrom || !seriesId) continue;
    const asked = documents.has(mergedFrom) ? mergedFrom : meeting;
    // Keys that cannot be read may be those of another link.
    if (!answers.has(asked))
      answers.set(asked, await hasOwnLink(settings, asked, seriesId).catch(() => true));
    if (answers.get(asked)) apart.add(meeting);
  }
  return apart;
}

async function hasOwnLink(settings: Settings, id: MeetingId, series: MeetingId): Promise<boolean> {
  const own = await linkIn(settings, id);
  return own !== null && own !== (await linkIn(settings, series));
}

/** Identifies the series link that a document has or is waiting for, or else its own room. `null` while it is private. */
async function linkIn(settings: Settings, id: MeetingId): Promise<string | null> {
  const { room, follows } = await settings.get(`room:${id}`);
  const holder = room ?? (follows && (await settings.get(`room:${follows}`)).room);
  return holder ? bytesToHex(readSecretOf(holder.invite.series ?? holder.invite)) : null;
}

const marked = new WeakMap<MeetingRegister, MeetingRegister>();

/** Returns the same object for the same register. */
export function markApart(register: MeetingRegister): MeetingRegister {
  const found = marked.get(register) ?? { ...register, isApart: true };
  marked.set(register, found);
  return found;
}
