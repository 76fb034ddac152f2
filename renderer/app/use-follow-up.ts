import { useEffect, useEffectEvent, useState } from 'react';
import type { MeetingId } from '../../shared/domain/ids.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { PreferencesStore } from '../features/settings/preferences.ts';
import { showNotice } from '../platform/system-notice.ts';
import type { FollowUp, FollowUpContext } from '../session/series/follow-up.ts';
import { useServices } from '../session/services.tsx';
import { whenIdle } from '../session/when-idle.ts';
import { useToasts } from '../ui/toast.tsx';
import { REPORT } from './paths.ts';

/** Runs the work between meetings for as long as this window is open. */
export function useFollowUp(openMeeting: MeetingId | null, preferences: PreferencesStore): void {
  const services = useServices();
  const toasts = useToasts();
  const [running, setRunning] = useState<FollowUp | null>(null);
  const context = useEffectEvent(
    (): FollowUpContext => ({
      services,
      openMeeting,
      onMarked: (count) => toasts.show({ text: t('app.markedLater', { count }), tone: 'warn' }),
      // Without the tasks' wording: the screen may be shared, and a task confidential.
      onDue: ({ length }) => {
        const title = t('app.due.title', { count: length });
        const text = t('app.due.text');
        toasts.show({ text: `${title}. ${text}`, subject: 'due-tasks' });
        if (preferences.getState().notices) showNotice({ title, text, name: 'quorum:due', route: REPORT });
      },
    }),
  );
  useEffect(() => {
    let started: FollowUp | null = null;
    let isMounted = true;
    whenIdle(() => {
      import('../session/series/follow-up.ts').then(({ startFollowUp }) => {
        if (!isMounted) return;
        started = startFollowUp(context);
        setRunning(started);
      }, console.warn);
    });
    return () => {
      isMounted = false;
      started?.dispose();
    };
  }, []);
  useEffect(() => {
    if (openMeeting === null) void running?.check();
  }, [running, openMeeting]);
}
