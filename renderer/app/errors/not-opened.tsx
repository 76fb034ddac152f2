import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import { t, translate } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import type { Opening, OpeningMode } from '../meeting/use-opening.ts';
import { damageAdvice } from './damage-advice.ts';
import { Failure } from './failure.tsx';
import { NotHere } from './not-here.tsx';
import { RecoverButton } from './recover-button.tsx';

/** A meeting that does not open: what is known of it, and what can be opened instead. */
export function NotOpened(props: {
  readonly error: Extract<Opening, { kind: 'failed' }>['error'];
  readonly onReopen: (mode: OpeningMode) => void;
}) {
  const { error, onReopen } = props;
  const services = useServices();
  const times = timeFormat(services);
  switch (error.code) {
    case 'not-found':
      return <NotHere title={translate(error.reason)} />;
    case 'damaged':
      return (
        <Failure
          title={translate(error.reason)}
          text={damageAdvice(error.damage, times)}
          detail={t('app.open.unreadable', { count: error.damage.unreadable.length })}
          actions={
            <>
              {error.damage.wholeUntil !== null && (
                <Button variant="primary" onPress={() => onReopen('whole-copy')}>
                  {t('app.open.intactCopy')}
                </Button>
              )}
              <Button onPress={() => onReopen('recovered')}>{t('app.open.recover')}</Button>
            </>
          }
        />
      );
    case 'storage':
      return (
        <Failure
          title={translate(error.reason)}
          text={t(`app.storage.advice.${error.problem.code}`)}
          detail={error.problem.detail}
          actions={
            error.problem.code === 'storage-broken' &&
            !services.host.backupFolder && <RecoverButton detail={error.problem.detail} />
          }
          onRetry={() => onReopen('normal')}
        />
      );
  }
}
