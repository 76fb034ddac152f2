// Where an invite link works, and what has to stay on for that, in words.

import { t } from '../../../../shared/i18n/translate.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import { isPeerAddress } from '../../../../shared/invite/peer-address.ts';
import { fixedRelays, servedAt } from '../../../../shared/invite/stand-in.ts';
import type { LanState } from '../../../../shared/ipc/contract.ts';
import { isOnlyLocal, type OwnPage, pageOfInvite } from '../../../platform/invite-address.ts';
import { isOwnRelay, ownPeerProblem } from '../../../platform/peer-problem.ts';
import { isLoopback, isOnLocalNetwork, mayBeDesktopApp, relayName } from '../../../platform/relay-places.ts';

type Reach = 'networkHere' | 'network' | 'internetHere' | 'internet' | 'server';

function reachOf(relay: string, hosted: LanState | null): Reach {
  if (isPeerAddress(relay)) return isOwnRelay(relay, hosted) ? 'internetHere' : 'internet';
  if (hosted?.addresses.some((address) => address.relay === relay)) return 'networkHere';
  return isOnLocalNetwork(relay) && mayBeDesktopApp(relay) ? 'network' : 'server';
}

/** One line for each kind of way to the meeting. A browser can take only the one whose page the link opens. */
export function linkReach(invite: Invite, own: OwnPage | null, hosted: LanState | null): readonly string[] {
  if (isOnlyLocal(invite)) return [t('share.reach.device')];
  const opened = pageOfInvite(invite, own)?.relay;
  const lines = new Map<Reach, string>();
  for (const relay of opened ? [opened, ...invite.relays] : invite.relays) {
    const reach = reachOf(relay, hosted);
    if (isLoopback(relay) || lines.has(reach)) continue;
    // The dialog warns of the problem instead.
    if (ownPeerProblem([relay], hosted, true)) continue;
    const where = t(`share.reach.${reach}`, { server: relayName(relay) });
    lines.set(reach, `${where} ${t(relay === opened ? 'share.reach.browser' : 'share.reach.app')}`);
  }
  if (lines.has('internetHere')) lines.delete('internet');
  return [...lines.values()];
}

export type HostingRole = 'host' | 'standIn';

/** How the others depend on this computer to sync. With a team's server, they do not. */
export function hostingRole(invite: Invite, hosted: LanState | null): HostingRole | null {
  const ways = fixedRelays(invite).flatMap((relay) => (isLoopback(relay) ? [] : reachOf(relay, hosted)));
  if (invite.relays.some((relay) => /^wss:/i.test(relay))) return null;
  if (ways.includes('networkHere') || ways.includes('internetHere')) return 'host';
  return servedAt(invite, hosted?.peer) ? 'standIn' : null;
}
