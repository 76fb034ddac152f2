// The Plan view: facts and days in the centre, proposals at the side. Holds what only this window knows (the day shown,
// whether the drawer is open); all else is read from the meeting by the parts.

import { Lightbulb } from 'lucide-react';
import { type FocusEvent, useCallback, useEffect, useState } from 'react';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { canonicalId } from '../../../shared/doc/duplicates/copies.ts';
import type { DayId, ItemId, ProposalId } from '../../../shared/domain/ids.ts';
import { agendaItems, findItem } from '../../../shared/domain/plan/find-item.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { askedRound } from '../../session/meeting/agenda/to-round.ts';
import { useMeeting, useSync } from '../../session/meeting/meeting-context.tsx';
import { Overview } from '../../session/meeting/overview.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { InlineText } from '../../ui/editing/inline-text.tsx';
import { PanelBoundary } from '../../ui/error-boundaries.tsx';
import { DrawerStop } from '../../ui/keyboard/drawer-stop.tsx';
import { DayBar } from './days/day-bar.tsx';
import { DayTable } from './days/day-table.tsx';
import { FirstDay } from './days/first-day.tsx';
import { UsualTimes } from './days/rows/usual-time.tsx';
import { Facts } from './facts/facts.tsx';
import { PasteHost } from './paste/paste-host.tsx';
import { PlanProvider, usePlan } from './plan-context.tsx';
import styles from './plan-view.module.css';
import { ProposalsColumn } from './proposals/proposals-column.tsx';
import { type ProposalGoal, ShowProposalContext } from './show-proposal.ts';
import { StartDayButton } from './start-day.tsx';
import { useDrawer } from './use-drawer.ts';

/** `target` is the proposal that the address names; it is shown once it is there. */
export function PlanView({ target }: { readonly target?: string }) {
  return (
    <PlanProvider>
      <UsualTimes>
        <PlanLayout target={target} />
      </UsualTimes>
    </PlanProvider>
  );
}

function PlanLayout({ target }: { readonly target: string | undefined }) {
  const dayIds = useMeeting((meeting) => meeting.days.map(({ id }) => id));
  const { doc, read } = usePlan();
  const [wanted, setWanted] = useState<DayId | null>(() => {
    const item = askedRound();
    return item && (findItem(read().days, item)?.day.id ?? null);
  });
  // A series may have topics waiting in its inbox.
  const drawer = useDrawer(
    useMeeting(({ proposals, meta }) => proposals.length > 0 || Boolean(meta.seriesId)),
  );
  const tellRow = useRowTold();
  const [goal, setGoal] = useState<ProposalGoal | null>(null);
  const { open: openDrawer } = drawer;
  const showProposal = useCallback(
    (proposal: ProposalId) => {
      openDrawer();
      setGoal({ proposal });
    },
    [openDrawer],
  );
  const addressed = useMeeting((meeting) => meeting.proposals.find(({ id }) => id === target)?.id ?? null);
  useEffect(() => {
    if (addressed !== null) showProposal(addressed);
  }, [addressed, showProposal]);
  const isTemplate = useMeeting((meeting) => meeting.meta.template);
  const isSeries = useMeeting((meeting) => meeting.meta.kind === 'series');
  // A day that somebody else added too may have their id by now.
  const canonical = wanted && canonicalId(doc, 'days', wanted);
  const day = dayIds.find((id) => id === canonical) ?? dayIds[0] ?? null;
  return (
    <ShowProposalContext value={showProposal}>
      <PasteHost day={day} onDay={setWanted}>
        <div className={styles.plan} data-side={drawer.isOpen && !isSeries ? 'open' : 'closed'}>
          <main className={styles.main} aria-label={t('common.view.plan')} onFocus={tellRow}>
            <PlanHead onProposals={isSeries ? null : drawer.toggle} isOpen={drawer.isOpen} />
            <Overview />
            {isTemplate && (
              <p className={styles.quiet}>
                {isSeries ? t('plan.standing.hint') : t('plan.templateHint', { days: dayIds.length || 1 })}
              </p>
            )}
            <Facts onDay={setWanted} />
            {day === null ? (
              <FirstDay onDay={setWanted} />
            ) : (
              <>
                <DayBar day={day} onDay={setWanted} />
                <DayTable dayId={day} onDay={setWanted} />
              </>
            )}
          </main>
          {/* The proposals of a series are its inbox, which its own page shows. */}
          {!isSeries && drawer.replacesColumn && <DrawerStop onToggle={drawer.toggle} />}
          {!isSeries && (
            <PanelBoundary as="aside">
              <ProposalsColumn day={day} onDay={setWanted} goal={goal} onClose={drawer.close} />
            </PanelBoundary>
          )}
          <StartDayButton />
        </div>
      </PasteHost>
    </ShowProposalContext>
  );
}

/** Tells the others which row one is at: the one that has, or last had, the focus. */
function useRowTold(): (event: FocusEvent) => void {
  const sync = useSync();
  return ({ target }) => {
    const item = target.closest<HTMLElement>('[data-item]')?.dataset.item;
    sync.setPlace({ view: 'plan', item: item ? (item as ItemId) : null });
  };
}

/** After the title's field has closed and given the focus back. */
function focusQuickEntry(): void {
  queueMicrotask(() => document.querySelector<HTMLElement>('[data-cell="quick"]')?.focus());
}

function PlanHead(props: { readonly onProposals: (() => void) | null; readonly isOpen: boolean }) {
  const { doc, readOnly } = usePlan();
  const title = useMeeting((meeting) => meeting.meta.title);
  const isEmpty = useMeeting(({ days }) => agendaItems(days).length === 0);
  const open = useMeeting(
    (meeting) => meeting.proposals.filter((proposal) => proposal.state === 'open').length,
  );
  return (
    <div className={styles.planHead}>
      <InlineText
        as="h1"
        label={t('plan.meetingTitle')}
        value={title}
        placeholder={t('common.untitledMeeting')}
        onCommit={(text) => editMeta(doc, { title: text })}
        readOnly={readOnly}
        startEditing={title === ''}
        onKeyExit={isEmpty ? focusQuickEntry : undefined}
        className={styles.title}
      />
      {props.onProposals && (
        <Button
          size="sm"
          variant="quiet"
          icon={<Lightbulb size={14} />}
          className={styles.proposalsButton}
          onPress={props.onProposals}
          aria-expanded={props.isOpen}
        >
          {t('common.proposals')} {open > 0 && open}
        </Button>
      )}
    </div>
  );
}
