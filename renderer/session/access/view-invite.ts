import { type Invite, withAccess, withSeries } from '../../../shared/invite/invite.ts';
import { relayKeysOf } from '../../sync/relay/keys.ts';

/** The same invite, with keys that only read. */
export function viewInvite(invite: Invite): Invite {
  return withSeries(
    withAccess(invite, relayKeysOf(invite).viewAccess),
    invite.series && relayKeysOf(invite.series).viewAccess,
  );
}
