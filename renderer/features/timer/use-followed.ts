import { useEffect, useState } from 'react';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { t, translate } from '../../../shared/i18n/translate.ts';
import { type FollowedMeeting, followMeeting } from '../../session/meeting/run/follow-meeting.ts';
import { useServices } from '../../session/services.tsx';

export interface Followed {
  readonly followed: FollowedMeeting | null;
  /** Why there is none; `null` while it is still being read. */
  readonly problem: string | null;
}

const NOTHING: Followed = { followed: null, problem: null };

/** The meeting as other windows of this computer have it, as long as it is shown. */
export function useFollowed(id: MeetingId): Followed {
  const { library, now } = useServices();
  const [state, setState] = useState(NOTHING);
  useEffect(() => {
    let left = false;
    let followed: FollowedMeeting | null = null;
    followMeeting({ library, now }, id).then(
      (result) => {
        if (!result.ok) {
          const { code, reason } = result.error;
          setState({
            followed: null,
            problem: code === 'not-found' ? t('app.open.timerNotFound') : translate(reason),
          });
        } else if (left) result.value.dispose().catch(console.error);
        else {
          followed = result.value;
          setState({ followed, problem: null });
        }
      },
      (error: unknown) =>
        // A bug: the error boundary shows it.
        setState(() => {
          throw error;
        }),
    );
    return () => {
      left = true;
      setState(NOTHING);
      followed?.dispose().catch(console.error);
    };
  }, [library, now, id]);
  return state;
}
