// Preloads the code between an invite link and typing. The page imports this module first, so the downloads run while the
// page starts and the guest types a name. Nothing of the meeting is asked for before Join.

import { loadRunView } from '../../features/run/load-run-view.ts';
import { fetchConnection } from '../../session/meeting/room/connection-code.ts';
import { holdIdleWork } from '../../session/when-idle.ts';
import { isOpenedByInvite } from './opened-by-invite.ts';
import { readMeetingPath } from './paths.ts';

/**
 * To join, to read and to write. Downloads share the link, so each step has it alone, and runs while the next one arrives.
 * A view that failed to load says so when it is shown.
 */
async function fetchInSteps(): Promise<void> {
  await Promise.allSettled([
    import('../meeting/meeting-frame.tsx'),
    import('../../features/join/join-view.tsx'),
    fetchConnection(),
    import('../../features/share/waiting-screen.tsx'),
  ]);
  await loadRunView(false);
  // For a guest who has joined already, the meeting goes first. Its frame then calls `fetchGuestEditor`.
  if (!readMeetingPath(location.hash.slice(1))) await loadRunView(true);
}

if (isOpenedByInvite) holdIdleWork(fetchInSteps());
