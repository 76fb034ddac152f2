import { useState } from 'react';
import { useCurrentMeeting } from '../meeting/current-meeting.tsx';
import { isOpenedByInvite } from './opened-by-invite.ts';
import { JOIN, readJoinPath, readMeetingPath } from './paths.ts';

/** True from opening an invite link until its meeting is shown or the guest turns away. Other downloads would delay that. */
export function useIsJoining(path: string): boolean {
  const [isJoining, setJoining] = useState(isOpenedByInvite);
  const isShown = useCurrentMeeting() !== null;
  const isOnTheWay = path === JOIN || readJoinPath(path) !== null || Boolean(readMeetingPath(path));
  if (isJoining && (isShown || !isOnTheWay)) setJoining(false);
  return isJoining;
}
