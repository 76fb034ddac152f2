// A stand-in is the relay that an editor's desktop app runs for the meetings it edits, so that they go on without the
// computer that shared them. Its address is a peer address whose token begins with a mark.

import type { Invite } from './invite.ts';
import { MAX_RELAYS } from './invite-code.ts';
import { isPeerAddress } from './peer-address.ts';

export const STAND_IN_MARK = '00000000';
/** How many stand-ins that do not answer a meeting keeps dialling at a time. */
export const MAX_UNANSWERED = 20;

export function isStandIn(url: string): boolean {
  return isPeerAddress(url) && url.includes(`:9/${STAND_IN_MARK}`);
}

/** Whether the meeting is shared over the internet with no team server, and has an owner who can remove a stand-in. */
export function usesStandIns({ owner, relays }: Pick<Invite, 'owner' | 'relays'>): boolean {
  return owner !== undefined && relays.some(isPeerAddress) && !relays.some((url) => /^wss:/i.test(url));
}

/** The relays that a member uses whenever they are online. Stand-ins are used only as needed. */
export function fixedRelays({ relays }: Pick<Invite, 'relays'>): readonly string[] {
  return relays.filter((url) => !isStandIn(url));
}

/** A desktop app's addresses: that of the meetings it has shared, and that of its stand-in. */
export interface OwnAddresses {
  readonly address: string | null;
  readonly standIn?: string | undefined;
}

/** The address at which this computer serves the meeting to other members, if it does. */
export function servedAt(invite: Invite, own: OwnAddresses | undefined): string | undefined {
  if (!usesStandIns(invite)) return undefined;
  return invite.relays.find((url) => url === own?.address) ?? (invite.writeKey ? undefined : own?.standIn);
}

/** The invite with its sender's address in place of an earlier sender's, so that it works while the sender is online. */
export function withSender(invite: Invite, sender: string | undefined): Invite {
  if (!sender || invite.relays.includes(sender)) return invite;
  return { ...invite, relays: [...fixedRelays(invite).slice(0, MAX_RELAYS - 1), sender] };
}
