// Topics that wait for a place in the agenda: what was asked for, by whom, how long it would take in all. The open ones are
// the backlog; what is settled is one press away.

import { Lightbulb, Plus, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { DayId } from '../../../../shared/domain/ids.ts';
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
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { Segmented } from '../../../ui/controls/segmented.tsx';
import { Empty } from '../../../ui/display/empty.tsx';
import { usePlan, usePlanPeople } from '../plan-context.tsx';
import type { ProposalGoal } from '../show-proposal.ts';
import { type OpenDialog, ProposalDialogs } from './proposal-dialogs.tsx';
import { ProposalFilter } from './proposal-filter.tsx';
import { ProposalList } from './proposal-list.tsx';
import styles from './proposals.module.css';
import { ProposeForm } from './propose-form.tsx';
import { SeriesInbox } from './series-inbox.tsx';
import { SHOWN_AS, type Shown, shownProposals, type Wanted } from './shown-proposals.ts';

const ALL_OPEN: Wanted = { shown: 'open', find: '', sort: 'order' };

export function ProposalsColumn(props: {
  readonly day: DayId | null;
  readonly onDay: (day: DayId) => void;
  /** The proposal that is to be brought into sight. */
  readonly goal: ProposalGoal | null;
  readonly onClose: () => void;
}) {
  const { goal } = props;
  const { read, readOnly } = usePlan();
  const { byId } = usePlanPeople();
  const proposals = useMeeting((meeting) => meeting.proposals);
  const [wanted, setWanted] = useState(ALL_OPEN);
  const [proposing, setProposing] = useState(false);
  const propose = useRef<HTMLButtonElement>(null);
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  useEffect(() => {
    const aim = read().proposals.find(({ id }) => id === goal?.proposal);
    if (aim) setWanted((last) => ({ ...last, shown: SHOWN_AS[aim.state], find: '' }));
  }, [goal, read]);
  const closeDialog = () => {
    setDialog(null);
    const after = read().proposals.find(({ id }) => id === dialog?.proposal);
    if (after && SHOWN_AS[after.state] !== wanted.shown) dialog?.focusBeside();
  };
  const count = (state: Shown) => proposals.filter((proposal) => SHOWN_AS[proposal.state] === state).length;
  const listed = shownProposals(proposals, wanted, byId);
  return (
    <aside className={styles.column} aria-label={t('common.proposals')}>
      <div className={styles.head}>
        <h2>{t('common.proposals')}</h2>
        <span className={styles.count}>{proposals.length}</span>
        <span className={styles.grow} />
        {!readOnly && (
          <Button
            ref={propose}
            size="sm"
            data-propose
            icon={<Plus size={14} />}
            onPress={() => setProposing(true)}
          >
            {t('proposals.propose')}
          </Button>
        )}
        <IconButton
          size="sm"
          label={t('proposals.close')}
          hideTooltip
          icon={<X size={14} />}
          onPress={props.onClose}
        />
      </div>
      {proposing && (
        <ProposeForm
          onClose={() => {
            setProposing(false);
            // The dialog of a pasted list gives the focus back in the next frame, to a field that is gone.
            requestAnimationFrame(() => requestAnimationFrame(() => propose.current?.focus()));
          }}
        />
      )}
      {proposals.length > 0 && (
        <>
          <Segmented
            label={t('proposals.filter.label')}
            size="sm"
            className={styles.filter}
            options={[
              { id: 'open', label: t('proposals.filter.open'), count: count('open') },
              { id: 'scheduled', label: t('proposals.filter.scheduled'), count: count('scheduled') },
              { id: 'declined', label: t('proposals.filter.declined'), count: count('declined') },
            ]}
            value={wanted.shown}
            onChange={(shown) => setWanted({ ...wanted, shown })}
          />
          <ProposalFilter wanted={wanted} of={count(wanted.shown)} onWanted={setWanted} />
          <ProposalTotals proposals={listed} shown={wanted.shown} />
        </>
      )}
      <div className={styles.scroll}>
        {listed.length > 0 && (
          <ProposalList
            listed={listed}
            isSorted={wanted.sort !== 'order'}
            day={props.day}
            goal={goal}
            onDialog={setDialog}
            onDay={props.onDay}
          />
        )}
        <SeriesInbox day={props.day} />
        {listed.length === 0 && !proposing && (
          <NothingHere shown={wanted.shown} isFound={wanted.find === ''} hasAny={proposals.length > 0} />
        )}
      </div>
      <ProposalDialogs open={dialog} day={props.day} onDay={props.onDay} onClose={closeDialog} />
    </aside>
  );
}

function NothingHere(props: { readonly shown: Shown; readonly isFound: boolean; readonly hasAny: boolean }) {
  const { shown, isFound, hasAny } = props;
  if (!hasAny)
    return <Empty icon={<Lightbulb />} title={t('proposals.empty')} text={t('proposals.emptyHint')} />;
  const words = t(`proposals.none.${shown}`);
  return <p className={styles.none}>{isFound ? words : t('proposals.search.none')}</p>;
}

/** "2 h 15 – 3 h in total, 40 min free": doubtful times count with all they may come to. */
function ProposalTotals(props: { readonly proposals: readonly Proposal[]; readonly shown: Shown }) {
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
