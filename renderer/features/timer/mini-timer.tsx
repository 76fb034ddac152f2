// The small timer over all other windows of a desktop: for whoever shows slides or another program and runs the meeting.

import { StepForward, X } from 'lucide-react';
import { useStore } from 'zustand';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { itemTitle } from '../../session/meeting/agenda/item-title.ts';
import { clockBar } from '../../session/meeting/run/clock-bar.ts';
import { numerals, timerName } from '../../session/meeting/run/clock-words.ts';
import type { FollowedMeeting } from '../../session/meeting/run/follow-meeting.ts';
import { useClock } from '../../session/meeting/run/use-clock.ts';
import { useListen } from '../../stores/listen.ts';
import { IconButton } from '../../ui/controls/button.tsx';
import { isSecondClick } from '../../ui/controls/second-click.ts';
import { RoomTime, type TimerFacts, useFollowedRun } from './followed-run.tsx';
import styles from './mini-timer.module.css';
import { useFollowed } from './use-followed.ts';
import { clockLook } from './wall-scene.ts';

export function MiniTimer(props: { readonly id: MeetingId; readonly onLeave: () => void }) {
  const { onLeave } = props;
  const { followed, problem } = useFollowed(props.id);
  useListen(window, { keydown: ({ key }) => key === 'Escape' && onLeave() });
  return (
    <main aria-label={t('timer.title')} className={styles.mini}>
      {followed && <Followed followed={followed} />}
      {problem && <p className={styles.problem}>{problem}</p>}
      <IconButton size="sm" label={t('timer.close')} hideTooltip icon={<X size={14} />} onPress={onLeave} />
    </main>
  );
}

function Followed({ followed }: { readonly followed: FollowedMeeting }) {
  const facts = useFollowedRun(followed);
  return (
    <RoomTime followed={followed} facts={facts}>
      <Running followed={followed} facts={facts} />
    </RoomTime>
  );
}

function Running(props: { readonly followed: FollowedMeeting; readonly facts: TimerFacts }) {
  const { followed, facts } = props;
  const clock = useClock(facts);
  const { state, next, days } = facts;
  const { filled } = clockBar(clock);
  const title = (state.item && itemTitle(days, state.item)) ?? '';
  // The window with the meeting makes the press: without it there is nobody to ask.
  const isAlone = useStore(followed.line.heard, ({ heard }) => heard === false);
  const canControl = useStore(followed.line.heard, (line) => line.canControl);

  return (
    <div className={styles.running} data-look={clockLook(clock)} title={title}>
      <h1 className="visually-hidden">{title || t('timer.title')}</h1>
      <div role="timer" aria-label={timerName(clock)} className={styles.numerals}>
        <span aria-hidden>{numerals(clock, 'remaining')}</span>
      </div>
      {next && canControl && (
        <IconButton
          label={t(state.item === null ? 'run.startNamed' : 'run.nextNamed', {
            title: shownTitle(next.item),
          })}
          hideTooltip
          // Otherwise the next space that is typed would press it again.
          preventFocusOnPress
          isDisabled={isAlone}
          icon={<StepForward size={16} />}
          onPress={() => {
            if (!isSecondClick()) followed.line.next(state.item);
          }}
        />
      )}
      <div aria-hidden className={styles.bar}>
        <i style={{ width: `${filled ?? 0}%` }} />
      </div>
    </div>
  );
}
