import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { use } from 'react';
import { startWithoutAgenda } from '../../../../shared/doc/commands/quick-start.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { requestCaret } from '../../../editor/open-minutes.ts';
import { PasteAgendaContext, takeAgenda } from '../../../session/meeting/agenda/copied.ts';
import { submitEntries } from '../../../session/meeting/agenda/submit-entries.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { appendPress } from '../../../session/meeting/run/press.ts';
import { useServices } from '../../../session/services.tsx';
import { useListen } from '../../../stores/listen.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Empty } from '../../../ui/display/empty.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { useRun } from '../run-context.tsx';
import styles from '../run-view.module.css';

export function NoAgenda(): ReactNode {
  const open = useOpenMeeting();
  const { doc, sync } = open;
  const { newId, me } = useServices();
  const { days, times, zone, readOnly, canControl, ask } = useRun();
  const toasts = useToasts();
  const paste = use(PasteAgendaContext);
  useListen(readOnly ? null : document, {
    paste: (event) => {
      const isInField =
        event.target instanceof Element && event.target.closest('input, textarea, [role=dialog]');
      const copied = !isInField && takeAgenda(event);
      if (copied) paste({ day: days[0]?.id ?? null, copied });
    },
  });
  const start = (): void => {
    const item = submitEntries(open, { newId, me, times }, null, (text) => toasts.show({ text }));
    if (item) appendPress(open, { newId, me }, { type: 'start', item });
    else
      startWithoutAgenda(doc, newId, {
        title: t('run.firstItem'),
        at: sync.clock.now(),
        by: me.name,
        user: me.user,
        zone,
      });
    requestCaret('change');
  };
  return (
    <main className={styles.nothing} aria-label={t('common.minutes')}>
      <h1 className="visually-hidden">{t('common.minutes')}</h1>
      <Empty
        title={t('run.noAgenda')}
        text={readOnly ? undefined : t('run.noAgendaHint')}
        action={
          canControl ? (
            <Button variant="primary" icon={<Play />} onPress={start}>
              {t('run.startMeeting')}
            </Button>
          ) : (
            !readOnly && <Button onPress={() => ask('take-over')}>{t('run.takeOver.open')}</Button>
          )
        }
      />
    </main>
  );
}
