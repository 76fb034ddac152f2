import { useEffect, useMemo, useRef } from 'react';
import { type EditMeeting, editOpen, editStored } from '../../../session/library/edit-stored.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';

/** For any meeting, open or not. */
export function useWriteStored(): EditMeeting {
  const { library, now, newId, me, ownZone } = useServices();
  return useMemo(() => editStored({ library, now, newId, me, ownZone }), [library, now, newId, me, ownZone]);
}

/** For the open meeting, and others. An offer to undo outlives the screen, and may outlive the session: then the disk is the way. */
export function useWriteOpen(): EditMeeting {
  const { id, doc } = useOpenMeeting();
  const stored = useWriteStored();
  const left = useRef(false);
  useEffect(() => {
    left.current = false;
    return () => {
      left.current = true;
    };
  }, []);
  return useMemo(() => {
    const open = editOpen(doc);
    return (meeting, act, exception) =>
      meeting === id
        ? (left.current ? stored : open)(meeting, act, 'correction')
        : stored(meeting, act, exception);
  }, [id, doc, stored]);
}
