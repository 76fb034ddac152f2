// The tokens that this device knows for each server. Stored invites keep the token that they were made with, and the current
// one is put in when a socket opens or a link is shown. It is in no record, so nobody who has left can read it.

import { isRelayAddress } from '../../../shared/invite/relay-address.ts';
import type { SettingValue } from '../../../shared/settings/settings.ts';
import { secured, serverOf, splitToken, withToken } from '../../platform/relay-token.ts';
import type { Settings } from '../../storage/settings.ts';

export const TOKENS = 'secret:relay-tokens';

export type RelayTokens = SettingValue<typeof TOKENS>;

/** The address as it works today, for a link or a code. */
export function currentAddress(relay: string, tokens: RelayTokens): string {
  const current = withToken(secured(relay), tokens[serverOf(relay)]?.accepted);
  return isRelayAddress(current) ? current : relay;
}

/** `accepted`: the server has just let this address in. `offered`: it came in a link, and is tried if the others are refused. */
export async function noteToken(
  settings: Settings,
  relay: string,
  as: 'accepted' | 'offered',
): Promise<void> {
  const [server, { token }] = [serverOf(relay), splitToken(relay)];
  if (token === '' || (await settings.get(TOKENS))[server]?.accepted === token) return;
  await settings.update(TOKENS, (all) => ({ ...all, [server]: { ...all[server], [as]: token } }));
}
