import { useEffect, useRef, useState } from 'react';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { type OpenMeeting, openMeeting } from '../../session/meeting/open-meeting.ts';
import { parkOrClose, takeParked } from '../../session/meeting/parked-meeting.ts';
import { useServices } from '../../session/services.tsx';

/** How a meeting is opened: as it is, or when it is damaged, what can be read of it or its whole copy. */
export type OpeningMode = 'normal' | 'recovered' | 'whole-copy';

type OpenProblem = Extract<Awaited<ReturnType<typeof openMeeting>>, { ok: false }>['error'];

export type Opening =
  | { readonly kind: 'busy' }
  | { readonly kind: 'open'; readonly open: OpenMeeting }
  | { readonly kind: 'failed'; readonly error: OpenProblem };

/** Opens the meeting and releases it when the address leaves it. */
export function useOpening(id: MeetingId): {
  readonly opening: Opening;
  readonly reopen: (mode: OpeningMode) => void;
} {
  const { library, host, now, newId, me, relays, ownZone } = useServices();
  const [zone] = useState(ownZone);
  const who = useRef(me);
  const [opening, setOpening] = useState<Opening>({ kind: 'busy' });
  const [attempt, setAttempt] = useState<{ readonly mode: OpeningMode }>({ mode: 'normal' });
  useEffect(() => {
    who.current = me;
    if (opening.kind === 'open') opening.open.sync.setName(me.name);
  }, [me, opening]);
  useEffect(() => {
    let left = false;
    let opened: OpenMeeting | null = null;
    const close = (open: OpenMeeting) => parkOrClose(library, open);
    const parked = takeParked(library, id);
    if (parked) {
      setOpening({ kind: 'open', open: parked });
      return () => close(parked);
    }
    setOpening({ kind: 'busy' });
    openMeeting({ library, host, now, newId, relays, ownZone: zone, me: who.current }, id, attempt.mode).then(
      (result) => {
        if (!result.ok) {
          if (!left) setOpening({ kind: 'failed', error: result.error });
        } else if (left) close(result.value);
        else {
          opened = result.value;
          setOpening({ kind: 'open', open: opened });
        }
      },
      (error: unknown) => {
        // A bug, not a damaged meeting: the error boundary shows it.
        if (!left) {
          setOpening(() => {
            throw error;
          });
        }
      },
    );
    return () => {
      left = true;
      if (opened) close(opened);
    };
  }, [library, host, now, newId, relays, zone, id, attempt]);
  const isMissing = opening.kind === 'failed' && opening.error.code === 'not-found';
  const arrived = useRef<MeetingId | null>(null);
  useEffect(() => {
    if (!isMissing) return;
    // A meeting of a shared series may still be on its way.
    return library.watch((list) => {
      if (arrived.current === id || !list.some((meeting) => meeting.id === id)) return;
      arrived.current = id;
      setAttempt({ mode: 'normal' });
    });
  }, [library, id, isMissing]);
  return { opening, reopen: (mode) => setAttempt({ mode }) };
}
