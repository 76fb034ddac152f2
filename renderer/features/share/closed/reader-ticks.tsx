import { Fragment, type ReactNode } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import type { Candidate } from '../../../session/closed/closed-types.ts';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import styles from './closed.module.css';
import { readerName } from './reader-words.ts';

/** Candidates' ids: who reads the session, and who of the others leaves the room for it. */
export type Ticks = Readonly<Record<'ticked' | 'left', readonly string[]>>;

const withId = (ids: readonly string[], id: string, isIn: boolean): readonly string[] => [
  ...ids.filter((each) => each !== id),
  ...(isIn ? [id] : []),
];

/** The minutes say of voters and attendees that they left the room, so the user is asked about those. */
export const mayLeave = ({ isVoter, doubt }: Candidate): boolean => isVoter === true || doubt === null;

/** One box for each person. The user's own cannot be unticked. Whoever is unticked leaves the room, unless a second box says otherwise. */
export function ReaderTicks(props: {
  readonly candidates: readonly Candidate[];
  readonly ticks: Ticks;
  readonly onChange: (ticks: Ticks) => void;
}): ReactNode {
  const { candidates, onChange } = props;
  const { ticked, left } = props.ticks;
  const isReader = ({ id, isMe }: Candidate): boolean => isMe || ticked.includes(id);
  const readers = candidates.filter(isReader).map(({ person }) => person);
  const labelOf = (candidate: Candidate): string => {
    const { isMe, doubt, role } = candidate;
    const name = readerName(candidate, candidates);
    if (isMe) return t('closed.tick.me');
    const hints = [doubt && t(`closed.tick.${doubt}`), role === null && t('closed.tick.notJoined')];
    return [name, ...hints].filter(Boolean).join(' · ');
  };
  return (
    <fieldset className={styles.ticks} aria-label={t('closed.readers')}>
      {candidates.map((candidate) => (
        <Fragment key={candidate.id}>
          <Checkbox
            label={labelOf(candidate)}
            checked={isReader(candidate)}
            isDisabled={candidate.isMe}
            onChange={(isOn) =>
              onChange({
                ticked: withId(ticked, candidate.id, isOn),
                left: withId(left, candidate.id, !isOn && mayLeave(candidate)),
              })
            }
          />
          {mayLeave(candidate) && !readers.includes(candidate.person) && (
            <div className={styles.stays}>
              <Checkbox
                label={t('closed.stays', { name: readerName(candidate, candidates) })}
                checked={!left.includes(candidate.id)}
                onChange={(isOn) => onChange({ ticked, left: withId(left, candidate.id, !isOn) })}
              />
            </div>
          )}
        </Fragment>
      ))}
    </fieldset>
  );
}
