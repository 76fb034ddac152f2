// The part of a backup that lets a new profile take the old one's place in a shared meeting: invite, signing key, name,
// and the addresses at which it hosted.
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { isPeerAddress } from '../../../shared/invite/peer-address.ts';
import type { BackupTarget } from '../../../shared/ipc/backups.ts';
import { readSetting } from '../../../shared/settings/settings.ts';
import { chooseSigningKey } from '../keys/choose-key.ts';
import { keepEarlierKey, readSigningKeys } from '../keys/signing-keys.ts';
import { SIGNING_KEY } from '../keys/vault.ts';
import type { LibraryDb } from '../library-db.ts';
import { ROOMS, roomKey } from '../meeting-rows.ts';
import { createSettings } from '../settings.ts';
import type { Archive } from './archive.ts';

type Sharing = Pick<Archive, 'room' | 'identity' | 'signingKey' | 'userName' | 'hostedAt'>;

export interface RestoredSharing {
  /** It was shared, but this device's keychain cannot open its keys. */
  readonly lostKeys?: true;
  /** The backup's computer hosted it on its network, as this one now will. */
  readonly resumesHosting?: true;
  /** The backup's computer hosted it over the internet, at an address that is in no backup. */
  readonly wasPeerHosted?: true;
}

const textsOf = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [];
const relaysOf = (room: unknown): string[] => textsOf(Object(room).invite?.relays);
const setting = async (db: LibraryDb, key: string): Promise<unknown> => (await db.settings.get(key))?.value;

export async function readSharing(db: LibraryDb, id: MeetingId, target: BackupTarget): Promise<Sharing> {
  const stored = await setting(db, roomKey(id));
  const memory = db.vault.open(roomKey(id), stored);
  const { room } = Object(memory);
  const keys = await readSigningKeys(db);
  const key = chooseSigningKey(keys, Object(room)) ?? keys[0];
  const { get } = createSettings(db);
  const own = (await get('hosting.restored'))[id] ?? (await get('hosting.addresses'));
  return {
    // An export is for another device, whose keychain could not open the keys.
    room: target === 'export' ? memory : stored,
    signingKey: target === 'export' ? key : db.vault.encrypt(SIGNING_KEY, key),
    identity: await setting(db, 'identity'),
    userName: (await get('preferences')).name,
    hostedAt: relaysOf(room).includes(own[0] ?? '') ? [...own] : [],
  };
}

/**
 * Asks the keychain, which a transaction cannot wait for, and returns the work to do inside one. A copy stays unshared,
 * but its key is kept all the same: it may own the original. So is an unshared meeting's, which opens its closed sessions.
 * What this device knows of a meeting's sharing is newer than the backup, and stays.
 */
export async function prepareSharing(
  db: LibraryDb,
  id: MeetingId,
  as: 'missing' | 'copy' | 'merge',
  archive: Archive,
): Promise<() => Promise<RestoredSharing>> {
  const hasKeys =
    (await db.vault.unlock(roomKey(id), archive.room)) &&
    (await db.vault.unlock(SIGNING_KEY, archive.signingKey));
  const known = await readSigningKeys(db);
  return async () => {
    const memory = hasKeys ? db.vault.open(roomKey(id), archive.room) : undefined;
    const { room } = Object(memory);
    const name = archive.userName ?? memberName(room);
    if (name)
      await createSettings(db).update('preferences', (kept) => ({ ...kept, name: kept.name || name }));
    const present = await setting(db, roomKey(id));
    const takesRoom = as === 'merge' ? present === undefined : as === 'missing' && !Object(present).room;
    if (!hasKeys) return takesRoom && Object(archive.room).room ? { lostKeys: true } : {};
    await restoreIdentity(db, archive, known, !takesRoom || !memory);
    if (!takesRoom || !memory) return {};
    await db.settings.put({ key: roomKey(id), value: db.vault.encrypt(roomKey(id), memory) });
    return room && !room.ended ? restoreHosting(db, id, room, archive) : {};
  };
}

function memberName(room: unknown): string {
  const { members, self } = Object(room);
  const own = Array.isArray(members) ? members.find((member) => Object(member).key === self) : undefined;
  return textsOf([Object(own).name])[0] ?? '';
}

/** The backup's identity becomes this device's only while no shared meeting depends on the present one. No key is lost. */
async function restoreIdentity(
  db: LibraryDb,
  archive: Archive,
  known: readonly unknown[],
  isUnshared: boolean,
): Promise<void> {
  const key = db.vault.open(SIGNING_KEY, archive.signingKey);
  const isNew = Boolean(key) && !known.includes(key);
  // The device id stays: the computer that made the backup may still be in use.
  const { user } = readSetting('identity', archive.identity);
  if (!isNew && user === (await createSettings(db).get('identity')).user) return;
  const rooms = db.settings.where('key').startsWith(ROOMS);
  if (isUnshared || (await rooms.filter(({ value }) => Boolean(Object(value).room)).first())) {
    if (isNew) await keepEarlierKey(db, key);
    return;
  }
  await createSettings(db).update('identity', (kept) => ({ ...kept, user }));
  if (!isNew) return;
  const present = await setting(db, SIGNING_KEY);
  if (present) await keepEarlierKey(db, present);
  await db.settings.put({ key: SIGNING_KEY, value: db.vault.encrypt(SIGNING_KEY, key) });
}

async function restoreHosting(
  db: LibraryDb,
  id: MeetingId,
  room: unknown,
  archive: Archive,
): Promise<RestoredSharing> {
  const { invite, self } = Object(room);
  const isOwner = invite?.owner instanceof Uint8Array && bytesToHex(invite.owner) === self;
  const hostedAt = archive.hostedAt ?? (isOwner ? desktopAddresses(relaysOf(room)) : []);
  if (hostedAt.length > 0)
    await createSettings(db).update('hosting.restored', (kept) => ({ ...kept, [id]: hostedAt }));
  return {
    ...(hostedAt.length > 0 && { resumesHosting: true }),
    ...(isOwner && relaysOf(room).some(isPeerAddress) && { wasPeerHosted: true }),
  };
}

/** For backups that do not say: only the desktop app lists IP addresses and a `.local` name, all with one port. */
function desktopAddresses(relays: readonly string[]): string[] {
  const name = relays.find((relay) => /^ws:\/\/[\w-]+\.local:\d+\/signal$/.test(relay));
  if (!name) return [];
  const ending = name.slice(name.lastIndexOf(':'));
  const numeric = relays.filter(
    (relay) => /^ws:\/\/(?:[\d.]+|\[[\da-f:]+\]):/.test(relay) && relay.endsWith(ending),
  );
  return numeric.length > 0 ? [...numeric, name] : [];
}
