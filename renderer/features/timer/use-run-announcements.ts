import { useEffect } from 'react';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { announce } from '../../ui/overlays/live-region.tsx';
import { announceRun } from './run-announcements.ts';

/** Tells screen readers what the open meeting's timer does. */
export function useRunAnnouncements(): void {
  const { meeting, sync } = useOpenMeeting();
  useEffect(() => announceRun(meeting, { now: sync.clock.now, say: announce }), [meeting, sync]);
}
