import { type ReactNode, use } from 'react';
import { floorInside } from '../../../../shared/domain/closed/outside.ts';
import { sayIn } from '../../../../shared/domain/voting/motion-words.ts';
import { lastMomentOf, numberKnown, quorumWords } from '../../../../shared/domain/voting/quorum.ts';
import { quorumOf } from '../../../../shared/domain/voting/tally.ts';
import { shownLanguage, t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { HeadcountFields } from '../../../ui/text/headcount-fields.tsx';
import { missingForQuorum } from '../../../ui/text/motion-facts.ts';
import { VotingContext } from '../../../ui/text/voting.ts';
import { usePeople } from '../use-names.ts';
import styles from './attendance.module.css';
import { useRoom } from './room-context.tsx';
import { useOutside } from './use-outside.ts';

/** Whether enough voting members are in the room, and the numbers that attendance does not give. */
export function QuorumStatus(): ReactNode {
  const meta = useMeeting((meeting) => meeting.meta);
  const people = usePeople();
  const { attendance, sitting } = useRoom();
  const { headcount } = use(VotingContext);
  const outside = useOutside();
  if (!meta.voting || !outside) return null;
  const floor = floorInside(meta, people, attendance, lastMomentOf([sitting]), outside);
  const quorum = quorumOf(floor.conditions);
  // Where all members are listed, ticking them comes first.
  const isUntaken = numberKnown(floor) === null && meta.voting.members === null;
  const isUnchecked = quorum?.verdict === 'unchecked';
  return (
    <>
      {quorum && (
        <section
          role="status"
          className={styles.quorum}
          data-met={isUnchecked ? undefined : quorum.verdict === 'met'}
        >
          {isUntaken
            ? t('voting.takeAttendance')
            : isUnchecked && headcount
              ? missingForQuorum(floor.conditions)
              : quorumWords(quorum, sayIn(shownLanguage()))}
        </section>
      )}
      {!isUntaken && <HeadcountFields floor={floor} />}
    </>
  );
}
