import { MonitorUp } from 'lucide-react';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { IconButton } from '../../../ui/controls/button.tsx';
import { KEYS } from '../../../ui/keyboard/shortcuts.ts';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import styles from './clock.module.css';

/** The clock for everybody in the room, in a window of its own. */
export function TimerButton() {
  const { id } = useOpenMeeting();
  const { host } = useServices();
  const { show } = useToasts();
  return (
    <IconButton
      size="sm"
      label={t('timer.open')}
      shortcut={KEYS.timer}
      icon={<MonitorUp size={16} />}
      className={styles.toTimer}
      onPress={() =>
        host
          .openTimer({ kind: 'timer', meeting: id })
          .catch((error: Error) => show({ text: errorText(error), tone: 'warn' }))
      }
    />
  );
}
