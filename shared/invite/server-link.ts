// The link that offers a sync server to the desktop app. The app asks before it uses or contacts that server.

import { base64urlnopad, utf8 } from '@scure/base';
import { orNull } from '../base/result.ts';
import { isPeerAddress } from './peer-address.ts';
import { isRelayAddress } from './relay-address.ts';

export function serverLink(relay: string): string {
  return `quorum://server/${base64urlnopad.encode(utf8.decode(relay))}`;
}

/** The relay in a link's last part; `null` if it names none. */
export function readServerCode(code: string): string | null {
  const relay = orNull(() => utf8.encode(base64urlnopad.decode(code))) ?? '';
  return isRelayAddress(relay) && !isPeerAddress(relay) ? relay : null;
}
