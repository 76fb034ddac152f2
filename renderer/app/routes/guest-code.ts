// Preloads the code between an invite link and typing, all in one round trip. The page imports this module first, so the
// downloads run while the page starts and the guest types a name. Nothing of the meeting is asked for before Join.

import { repairFragment } from '../../../shared/invite/encoded-link.ts';
import { loadRunView } from '../../features/run/load-run-view.ts';
import { fetchConnection } from '../../session/meeting/room/connection-code.ts';
import { holdIdleWork } from '../../session/when-idle.ts';
import { readJoinPath } from './paths.ts';

const repaired = repairFragment(location.hash);
if (repaired) history.replaceState(null, '', repaired);

export const isOpenedByInvite: boolean = readJoinPath(location.hash.slice(1)) !== null;

// A view that failed to load says so when it is shown.
if (isOpenedByInvite) {
  holdIdleWork(
    Promise.allSettled([
      import('../../features/join/join-view.tsx'),
      import('../meeting/meeting-frame.tsx'),
      fetchConnection(),
      import('../../features/share/waiting-screen.tsx'),
      loadRunView(),
    ]),
  );
}
