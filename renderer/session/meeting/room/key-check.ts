// A direct link proves only the edit secret, which a removed editor still knows. So links are set up only while a relay
// confirms that the room is not closed. Links that are already open need no relay.

import type { Transport, TransportState } from '../../../sync/transport.ts';

const WAIT_MS = 3_000;

/** A relay too full to create the room has no rotation for it either. */
function isConfirmed({ forwarded, problem }: TransportState): boolean {
  return forwarded === true || problem === 'server-full';
}

/**
 * Whether a WebRTC signal may pass; `null` for "yes, now". Without a confirmation in time it is dropped if `isRequired`,
 * and its sender repeats it.
 */
export function checkKeys(state: Transport['state'], isRequired: () => boolean): Promise<boolean> | null {
  if (isConfirmed(state.getState())) return null;
  return new Promise((resolve) => {
    const finish = (passes: boolean): void => {
      clearTimeout(timer);
      off();
      resolve(passes);
    };
    const timer = setTimeout(() => finish(!isRequired()), WAIT_MS);
    const off = state.subscribe((next) => isConfirmed(next) && finish(true));
  });
}
