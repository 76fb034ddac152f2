// Adding and losing a person's devices.

import {
  enterPersonal,
  newDevice,
  shutOut,
  storedPersonal,
} from '../../../../renderer/session/access/personal/manage-devices.ts';
import { askToPair, offerPairing } from '../../../../renderer/session/access/personal/pairing.ts';
import {
  decodePersonalCode,
  encodePersonalCode,
  type PersonalCode,
} from '../../../../shared/invite/personal-code.ts';
import { type Device, eventually, startDevice } from './team.ts';

export const personalOf = (device: Device) => storedPersonal(device.hub, newDevice('first', 'Laptop'));

function throughText(code: PersonalCode): PersonalCode {
  const decoded = decodePersonalCode(`https://example.org/#/devices/${encodePersonalCode(code)}`);
  if (!decoded.ok) throw new Error(decoded.error.code);
  return decoded.value;
}

export function ask(device: Device, code: PersonalCode, onNumber = (_: string) => {}) {
  return askToPair(device.hub, throughText(code), newDevice('second', 'Phone'), {
    onNumber,
    signal: new AbortController().signal,
  });
}

export async function restart(device: Device): Promise<Device> {
  await device.quit();
  return startDevice(device.services.me.name, undefined, device.place);
}

export async function addDevice(first: Device, used?: Device): Promise<Device> {
  const second = used ?? (await startDevice(first.services.me.name));
  await second.library.settings.put('identity', { user: 'stranger', device: `phone-${second.place.name}` });
  const { code, close } = offerPairing(first.hub, await personalOf(first), ({ confirm }) => void confirm());
  await ask(second, code).finally(close);
  return restart(second);
}

export async function lose(by: Device, lost: Device): Promise<void> {
  const key = (await lost.library.settings.get('secret:personal'))?.self.key ?? '';
  await eventually(async () =>
    (await by.library.settings.get('secret:personal'))?.devices.map((each) => each.key),
  ).toContain(key);
  await shutOut(by.hub, key);
}

export async function recoverDevice(from: Device): Promise<Device> {
  const { secret, relays } = await personalOf(from);
  const empty = await startDevice(from.services.me.name);
  await empty.library.settings.put('identity', { user: 'nobody', device: `new-${empty.place.name}` });
  await enterPersonal(empty.hub, secret, relays, newDevice('new', 'New laptop'));
  return restart(empty);
}
