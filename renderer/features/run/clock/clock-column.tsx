import { MonitorUp } from 'lucide-react';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useSaveWords } from '../../../session/meeting/saving/use-save-words.ts';
import { useServices } from '../../../session/services.tsx';
import { IconButton } from '../../../ui/controls/button.tsx';
import { cx } from '../../../ui/cx.ts';
import { Kbd } from '../../../ui/keyboard/kbd.tsx';
import { KEYS } from '../../../ui/keyboard/shortcuts.ts';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { NextToSpeak } from '../people/next-to-speak.tsx';
import { PeopleHere } from '../people/people-here.tsx';
import styles from './clock.module.css';
import { ClockControls } from './clock-controls.tsx';
import { ClockFace } from './clock-face.tsx';
import { EndedQuestions } from './ended-questions.tsx';
import { LeftOver } from './left-over.tsx';
import { Pace } from './pace.tsx';
import { Roles } from './roles.tsx';

/** The right column: the clock, how the day is doing, who is expected, what is saved. */
export function ClockColumn(props: { readonly withClock: boolean }) {
  return (
    <aside aria-label={t('run.sidebar')} className={styles.side} data-clock-region>
      <h2 className="visually-hidden">{t('run.sidebar')}</h2>
      {props.withClock && (
        <div className={styles.clock}>
          <ClockFace />
          <TimerButton />
        </div>
      )}
      <div className={styles.sideBody}>
        <ClockControls isInDrawer={!props.withClock} />
        {props.withClock && <EndedQuestions />}
        <Pace only={props.withClock ? undefined : 'late'} />
        {props.withClock && <LeftOver />}
        <Roles />
        <PeopleHere />
        <NextToSpeak />
      </div>
      <SavedFoot />
    </aside>
  );
}

/** What is not saved is an alert of the app's; here it is only said. */
function SavedFoot() {
  const { state, words } = useSaveWords();
  return (
    <div className={styles.foot} data-saving={state}>
      <span
        className={cx(
          state !== 'deleted' && styles.saved,
          state === 'failed' && styles.failed,
          state === 'saving' && styles.saving,
        )}
      >
        {words}
      </span>
      <Kbd keys="Ctrl K" />
    </div>
  );
}

/** The clock for everybody in the room, in a window of its own. */
function TimerButton() {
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
