// Keeps a person's keys and name the same in their log and on this device.

import { hexToBytes } from '@noble/hashes/utils.js';
import { isSeed, publicKeyOf } from '../../../storage/keys/choose-key.ts';
import type { Library } from '../../../storage/library.ts';
import type { Payload } from '../../../sync/relay/payloads.ts';
import type { PersonalLog } from '../../../sync/relay/personal-log.ts';
import { cleanName } from '../../identity.ts';
import { addLostKeys } from '../lost-keys.ts';

/** Adds the log's keys to this device's. None is dropped: each may be the only proof of owning a meeting. */
export async function takeKeys(library: Library, { person, keys }: PersonalLog): Promise<void> {
  const lost = await library.settings.get('secret:lost-keys');
  const present = (await library.signingKeys()).find(isSeed);
  const current = person && !lost.includes(publicKeyOf(person.seed)) ? person.seed : present;
  if (current) await library.adoptSigningKeys(current, [...keys.keys()]);
  await addLostKeys(
    library.settings,
    [...keys].flatMap(([seed, isLost]) => (isLost ? publicKeyOf(seed) : [])),
  );
}

/** The next start of the app is this person's. */
export async function takePerson(library: Library, log: PersonalLog): Promise<void> {
  await takeKeys(library, log);
  await library.settings.update('identity', (kept) => ({ ...kept, user: log.person?.user }));
  await takeName(library, log.person?.name ?? '');
}

async function takeName({ settings }: Library, name: string): Promise<void> {
  if (name !== '') await settings.update('preferences', (kept) => ({ ...kept, name: cleanName(name) }));
  await settings.put('personal.name', cleanName(name));
}

export async function syncKeys(
  library: Library,
  user: string,
  log: PersonalLog,
  append: (payload: Payload) => Promise<void>,
): Promise<void> {
  const { settings } = library;
  await takeKeys(library, log);
  const lost = await settings.get('secret:lost-keys');
  const [current, ...others] = (await library.signingKeys()).filter(isSeed);
  for (const seed of others) {
    const isLost = lost.includes(publicKeyOf(seed));
    if (seed !== current && log.keys.get(seed) !== isLost)
      await append({ type: 'key', seed: hexToBytes(seed), state: isLost ? 'lost' : 'earlier' });
  }
  const name = cleanName((await settings.get('preferences')).name);
  const { person } = log;
  const isRenamed = name !== (await settings.get('personal.name'));
  if (current && (person?.seed !== current || (isRenamed && name !== person.name)))
    await append({ type: 'person', user, name, seed: hexToBytes(current) });
  if (isRenamed) await settings.put('personal.name', name);
  else if (person?.seed === current && person && person.name !== name) await takeName(library, person.name);
}
