import type { Proposal } from '../../../../shared/domain/meeting.ts';
import {
  formatDuration,
  formatEstimate,
  likelyRange,
  parseEstimate,
  sumEstimates,
} from '../../../../shared/domain/plan/estimate.ts';
import { minutes } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { dayPlan } from '../../../session/meeting/agenda/day-plan.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import styles from './proposals.module.css';
import type { Shown } from './shown-proposals.ts';

/** "2 h 15 – 3 h in total, 40 min free": doubtful times count with all they may come to. */
export function ProposalTotals(props: { readonly proposals: readonly Proposal[]; readonly shown: Shown }) {
  const { proposals, shown } = props;
  const free = useMeeting((meeting) =>
    meeting.days.reduce((sum, day) => {
      let gaps = 0;
      for (const slot of dayPlan(day, meeting.meta.timeZone).slots.values()) gaps += slot.gap;
      return sum + gaps;
    }, 0),
  );
  if (proposals.length === 0) return null;
  const estimates = proposals.map(({ estimate }) => {
    const parsed = parseEstimate(estimate);
    return parsed && { ...likelyRange(parsed), sure: parsed.sure };
  });
  const unknown = estimates.filter((estimate) => estimate === null).length;
  const words = [
    unknown < estimates.length &&
      t('proposals.total.sum', { duration: formatEstimate(sumEstimates(estimates)) }),
    unknown > 0 && t('proposals.total.unknown', { count: unknown }),
    shown === 'open' && free > 0 && t('proposals.total.free', { duration: formatDuration(minutes(free)) }),
  ];
  return <p className={styles.totals}>{words.filter(Boolean).join(', ')}</p>;
}
