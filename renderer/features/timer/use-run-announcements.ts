import { useEffect, useEffectEvent } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useWithheld } from '../../session/meeting/people/use-withheld.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { announceRun } from './run-announcements.ts';

/** Tells screen readers what the open meeting's timer does. */
export function useRunAnnouncements(): void {
  const { meeting, sync } = useOpenMeeting();
  const withheld = useWithheld();
  const isWithheld = useEffectEvent((item: ItemId) => withheld.includes(item));
  useEffect(() => announceRun(meeting, { now: sync.clock.now, isWithheld, say: announce }), [meeting, sync]);
}
