import { useEffect, useEffectEvent } from 'react';
import { createDisposer, type Dispose } from '../../../shared/base/disposer.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { mapPublic, publicCount } from '../../../shared/publish/gate/public.ts';
import type { PreferencesStore } from '../../features/settings/preferences.ts';
import { showNotice } from '../../platform/system-notice.ts';
import { isOnlyReading } from '../../session/meeting/people/only-reading.ts';
import { keepListed } from '../../session/series/keep-listed.ts';
import { useServices } from '../../session/services.tsx';
import { whenIdle } from '../../session/when-idle.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { REPORT } from '../routes/paths.ts';
import { useCurrentMeeting } from './current-meeting.tsx';

/** Milliseconds. Settings stores the name with each letter. */
const NAME_DEBOUNCE = 1_000;

/** For as long as this window is open: reminds of due tasks, gives series documents to meetings that lack one, and keeps the user listed. */
export function useFollowUp(preferences: PreferencesStore, isJoining: boolean, isInSettings: boolean): void {
  const current = useServices();
  const toasts = useToasts();
  const services = useEffectEvent(() => current);
  // Without the tasks' wording: the screen may be shared, and a task confidential.
  const onDue = useEffectEvent((tasks: readonly unknown[]) => {
    const notice = mapPublic(publicCount(tasks), (count) => ({
      title: t('app.due.title', { count }),
      text: t('app.due.text'),
      name: 'quorum:due',
      route: REPORT,
    }));
    const open = useCurrentMeeting.getState();
    // Home lists them too.
    if (!open || !isOnlyReading(open, current))
      toasts.show({ text: `${notice.title}. ${notice.text}`, subject: 'due-tasks' });
    if (preferences.getState().notices) showNotice(notice);
  });
  useEffect(() => {
    if (isJoining) return;
    const off = createDisposer();
    let isMounted = true;
    whenIdle(() => {
      Promise.all([
        import('../../session/series/reminders.ts'),
        import('../../session/series/adopt-meetings.ts'),
      ]).then(([{ startReminders }, { keepAdopting }]) => {
        if (!isMounted) return;
        off.add(startReminders(services, onDue).dispose);
        off.add(keepAdopting(services));
      }, console.warn);
    });
    return () => {
      isMounted = false;
      off.dispose();
    };
  }, [isJoining]);
  const { name } = current.me;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new name is carried into the meetings anew
  useEffect(() => {
    // Half a name would stay in past meetings, which take only the first.
    if (isInSettings) return;
    let stop: Dispose | null = null;
    const timer = setTimeout(() => {
      stop = keepListed(services());
    }, NAME_DEBOUNCE);
    return () => {
      clearTimeout(timer);
      stop?.();
    };
  }, [name, isInSettings]);
}
