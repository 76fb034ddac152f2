import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { startWithoutAgenda } from '../../../../shared/doc/commands/quick-start.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Empty } from '../../../ui/display/empty.tsx';
import { useRun } from '../run-context.tsx';
import styles from '../run-view.module.css';

export function NoAgenda(): ReactNode {
  const { doc, sync } = useOpenMeeting();
  const { newId, me } = useServices();
  const { zone, readOnly, canControl, ask, focusMinutes } = useRun();
  const start = (): void => {
    startWithoutAgenda(doc, newId, {
      title: t('run.firstItem'),
      at: sync.clock.now(),
      by: me.name,
      user: me.user,
      zone,
    });
    focusMinutes(true);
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
