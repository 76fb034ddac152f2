import { inviteLink } from '../../shared/invite/find-invite.ts';
import type { Invite } from '../../shared/invite/invite.ts';
import { isLoopback, relayOfPage, relayPage } from './relay-places.ts';

/** Where this page came from, when that server is one of the room's relays. */
export interface OwnPage {
  readonly relay: string;
  readonly page: string;
}

/**
 * The invite as a link that opens in a browser: at this page's own server if it is a relay of the room, else at the first
 * relay that others can reach. With no such page the app itself opens it (`quorum:`).
 */
export function addressOfInvite(invite: Invite, own: OwnPage | null): string {
  return inviteLink(invite, pageOfInvite(invite, own)?.page ?? 'quorum:');
}

/** The page that the link opens, and the relay that serves it. */
export function pageOfInvite({ relays }: Pick<Invite, 'relays'>, own: OwnPage | null): OwnPage | null {
  if (own && relays.includes(own.relay) && !isLoopback(own.relay)) return own;
  const relay =
    relays.find((each) => !isLoopback(each) && relayPage(each) !== null) ?? relays.find(relayPage);
  const page = relay && relayPage(relay);
  return relay && page ? { relay, page } : null;
}

/** Nobody on another computer gets anywhere with it. */
export function isOnlyLocal(invite: Pick<Invite, 'relays'>): boolean {
  return invite.relays.every(isLoopback);
}

export function ownPage(): OwnPage | null {
  const relay = relayOfPage(location);
  return relay === null ? null : { relay, page: location.origin + location.pathname };
}
