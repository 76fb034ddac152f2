import type { ReactNode } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import type { Candidate } from '../../../session/closed/closed-types.ts';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import styles from './closed.module.css';
import { readerName } from './reader-words.ts';

/** One box for each person. The user's own cannot be unticked. */
export function ReaderTicks(props: {
  readonly candidates: readonly Candidate[];
  readonly ticked: readonly string[];
  readonly onChange: (ticked: readonly string[]) => void;
}): ReactNode {
  const { candidates, ticked, onChange } = props;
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
        <Checkbox
          key={candidate.id}
          label={labelOf(candidate)}
          checked={candidate.isMe || ticked.includes(candidate.id)}
          isDisabled={candidate.isMe}
          onChange={(isOn) =>
            onChange(isOn ? [...ticked, candidate.id] : ticked.filter((id) => id !== candidate.id))
          }
        />
      ))}
    </fieldset>
  );
}
