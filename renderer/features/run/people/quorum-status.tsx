import type { ReactNode } from 'react';
import { sayIn } from '../../../../shared/domain/voting/motion-words.ts';
import { floorAt, lastMomentOf, quorumState, quorumWords } from '../../../../shared/domain/voting/quorum.ts';
import { shownLanguage, t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { usePeople } from '../use-names.ts';
import styles from './attendance.module.css';
import { useRoom } from './room-context.tsx';

/** Whether enough voting members are in the room. Nothing for a meeting without a quorum rule. */
export function QuorumStatus(): ReactNode {
  const rules = useMeeting(({ meta }) => meta.voting);
  const people = usePeople();
  const { attendance, sitting } = useRoom();
  if (!rules || rules.quorum === 'none') return null;
  const state = quorumState(floorAt(rules, people, attendance, lastMomentOf([sitting])).conditions);
  return (
    <section role="status" className={styles.quorum} data-met={state?.isMet}>
      {state ? quorumWords(state, sayIn(shownLanguage())) : t('voting.takeAttendance')}
    </section>
  );
}
