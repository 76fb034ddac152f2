// Which meeting is open, for what stands beside its frame: the palette finds its items, the window carries its title.

import { useEffect } from 'react';
import { create } from 'zustand';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';

export const useCurrentMeeting = create<OpenMeeting | null>(() => null);

/** Makes the open meeting the current one while its frame is on screen. */
export function useAsCurrent(): void {
  const open = useOpenMeeting();
  useEffect(() => {
    useCurrentMeeting.setState(open, true);
    return () => useCurrentMeeting.setState(null, true);
  }, [open]);
}
