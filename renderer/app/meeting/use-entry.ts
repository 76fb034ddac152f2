// Leads from an address that names only a meeting, or names a place in it by hashes, to the view that it stands for.

import { useEffect, useEffectEvent, useLayoutEffect, useState } from 'react';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import type { SyncStatus } from '../../session/sync-types.ts';
import { useListen } from '../../stores/listen.ts';
import { useRedirect } from '../../ui/use-redirect.ts';
import { resolveLink } from '../routes/linked-place.ts';
import { dayPath, type MeetingPlace, openingPath } from '../routes/paths.ts';
import { viewOfDay } from '../routes/view-of-day.ts';

function isCatchingUp({ state }: SyncStatus): boolean {
  return state === 'looking' || state === 'connecting';
}

/**
 * Returns whether the meeting is still being waited for. A first copy comes in parts and a stored one may be stale, so the
 * address is chosen once more when this device has caught up, unless the user has done something by then.
 */
export function useEntry(place: MeetingPlace, isWaiting: boolean): boolean {
  const { id, doc, sync } = useOpenMeeting();
  const { now, ownZone } = useServices();
  const redirect = useRedirect(dayPath(id));
  const [hasWaited, setHasWaited] = useState(isWaiting);
  const [led, setLed] = useState<{ readonly from: MeetingPlace; readonly to: string } | null>(null);
  const targetOf = useEffectEvent((from: MeetingPlace): string =>
    from.hashes ? resolveLink(doc, from) : openingPath(id, viewOfDay(readMeeting(doc), now(), ownZone)),
  );
  const enter = useEffectEvent((): void => {
    const to = targetOf(place);
    setHasWaited(false);
    setLed(isCatchingUp(sync.status.getState()) ? { from: place, to } : null);
    redirect(to);
  });
  const isDue = hasWaited || place.ofDay === true;
  // Before anything is painted: the view that the address had would only be made to be thrown away (100 ms at 40 items).
  useLayoutEffect(() => {
    if (isWaiting) setHasWaited(true);
    else if (isDue) enter();
  }, [isWaiting, isDue]);

  useEffect(() => {
    if (!led) return;
    const look = (status: SyncStatus): void => {
      if (isCatchingUp(status)) return;
      setLed(null);
      const to = targetOf(led.from);
      if (to !== led.to) redirect(to);
    };
    look(sync.status.getState());
    return sync.status.subscribe(look);
  }, [led, sync, redirect]);
  const stay = (): void => setLed(null);
  useListen(
    led && window,
    { keydown: stay, beforeinput: stay, pointerdown: stay, click: stay, wheel: stay },
    { capture: true },
  );
  return isWaiting || hasWaited;
}
