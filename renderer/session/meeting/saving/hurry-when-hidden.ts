import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { StoredMeeting } from '../../../storage/log/stored-meeting.ts';

/** A hidden page may be frozen or thrown away without another word. */
export function hurryWhenHidden(stored: StoredMeeting): Dispose {
  const onHide = () => {
    if (document.visibilityState === 'hidden') stored.hurry();
  };
  document.addEventListener('visibilitychange', onHide);
  window.addEventListener('pagehide', stored.hurry);
  return () => {
    document.removeEventListener('visibilitychange', onHide);
    window.removeEventListener('pagehide', stored.hurry);
  };
}
