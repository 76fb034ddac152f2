// The timer for a second screen: one item's clock, readable across a room. It shows the meeting that is open in another
// window of this computer, and changes nothing.

import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { FollowedMeeting } from '../../session/meeting/run/follow-meeting.ts';
import { useKeptAwake } from '../../session/meeting/run/use-kept-awake.ts';
import { RoomTime, useFollowedRun } from './followed-run.tsx';
import { useFollowed } from './use-followed.ts';
import { useWallKeys } from './use-wall-keys.ts';
import styles from './wall.module.css';
import { Wall } from './wall.tsx';

export interface TimerViewProps {
  readonly id: MeetingId;
  /** Where *Esc* leads from a window that cannot close itself. */
  readonly onLeave: () => void;
}

export function TimerView({ id, onLeave }: TimerViewProps) {
  const { followed, problem } = useFollowed(id);
  const keys = useWallKeys(onLeave);
  return (
    <main
      aria-label={t('timer.title')}
      className={styles.place}
      data-mirrored={keys.mirrored}
      data-black={keys.black}
      data-pointer={keys.hinted}
    >
      {followed ? (
        <Followed followed={followed} />
      ) : (
        <section className={styles.wall} data-look="quiet">
          {problem && <h1 className={styles.message}>{problem}</h1>}
        </section>
      )}
      <p className={styles.hint} aria-hidden={!keys.hinted}>
        <kbd>{t('common.key.Esc')}</kbd> {t('timer.key.exit')} <kbd>M</kbd> {t('timer.key.mirror')}{' '}
        <kbd>B</kbd> {t('timer.key.black')} <kbd>F11</kbd> {t('timer.key.fullScreen')}
      </p>
    </main>
  );
}

function Followed({ followed }: { readonly followed: FollowedMeeting }) {
  const { line, room } = followed;
  const facts = useFollowedRun(followed);
  const isShared = useStore(room, (now) => now.isShared);
  const isAlone = useStore(line.heard, ({ heard }) => heard === false) && isShared;
  const { title } = facts;
  useKeptAwake(facts.state.phase === 'running');
  useEffect(() => {
    document.title = t('timer.windowTitle', { title });
  }, [title]);
  return (
    <RoomTime followed={followed} facts={facts}>
      <Wall facts={facts} />
      {isAlone && (
        <p role="status" className={styles.alone}>
          {t('timer.notSynced')}
        </p>
      )}
    </RoomTime>
  );
}
