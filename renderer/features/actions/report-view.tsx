// The task report: the action items and decisions of all meetings of this computer. They are edited here as in their
// meeting, which need not be open.

import { useLayoutEffect, useMemo, useState } from 'react';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { ticketAddresses } from '../../../shared/domain/registers/tickets.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useListedDays } from '../../session/library/use-listed-days.ts';
import { type AllRegisters, useRegisters } from '../../session/library/use-registers.ts';
import { useServices } from '../../session/services.tsx';
import { useListen } from '../../stores/listen.ts';
import { Segmented } from '../../ui/controls/segmented.tsx';
import { cx } from '../../ui/cx.ts';
import { PanelBoundary } from '../../ui/error-boundaries.tsx';
import styles from './actions-view.module.css';
import { DecisionsPane } from './decisions/decisions-pane.tsx';
import { RemarksPane, remarkEntries } from './decisions/remarks-pane.tsx';
import { ActionDetails } from './details/action-details.tsx';
import { AddTaskButton } from './lists/add-task-dialog.tsx';
import { isTaskList, taskReference } from './model/action-entry.ts';
import { BY_DUE, type GroupBy } from './model/arrange-actions.ts';
import { collectDecisions } from './model/decision-entry.ts';
import { ME } from './model/find-actions.ts';
import { PrintedHeading } from './printed-heading.tsx';
import { RegisterContext, type RegisterScreen } from './register-context.ts';
import { ActionsPane } from './table/actions-pane.tsx';
import { meetingPlaces } from './table/filter-bar.tsx';
import { countShown, SHOWN, useActions } from './table/use-actions.ts';
import { NO_FILTER, useFilters } from './table/use-filters.ts';
import { useSelf } from './use-self.ts';

const GROUPS: readonly GroupBy[] = ['week', 'person', 'meeting', 'series', 'status'];

export interface ReportViewProps {
  readonly lineHref: (meeting: MeetingId, item: ItemId, line: string) => string;
  /** The id of an action item that is to be shown whatever the filters were. */
  readonly target?: string;
}

/** `null` while the registers are being read. */
export function ReportView(props: ReportViewProps) {
  const all = useRegisters();
  return all && <Report {...props} all={all} />;
}

function Report({ lineHref, target, all }: ReportViewProps & { readonly all: AllRegisters }) {
  const { now, ownZone } = useServices();
  const { registers, missing } = all;
  const today = wallTime(now(), ownZone).date;
  const { people, me, ownId, ownName, sayWho } = useSelf(all);
  const [look, setLook, keepLook] = useFilters('all', {
    ...NO_FILTER,
    who: me === null ? '' : ME,
    show: 'open',
    group: 'week',
    order: BY_DUE,
  });
  const [shown, setShown] = useState<'actions' | 'decisions' | 'remarks'>('actions');
  const state = useActions({ registers, look, people, me, ownId, ownName, today });
  const { entries, edit, found, chosen } = state;
  const named = target ? entries.filter(({ id }) => id === target) : [];
  const wanted = named.find(({ of }) => isTaskList(of)) ?? named[0];
  const reveal = (): void => {
    if (!wanted) return;
    setShown('actions');
    setLook({ ...NO_FILTER, show: 'all', text: taskReference(wanted) });
    state.choose(wanted.key);
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: each further target is revealed once
  useLayoutEffect(() => reveal(), [wanted?.key]);
  // Choosing the same hit again leads to the same address, and the filters may have changed since.
  useListen(window, { hashchange: () => location.hash.endsWith(`/${target}`) && reveal() });
  const decisions = useMemo(() => collectDecisions(registers), [registers]);
  const remarks = useMemo(() => remarkEntries(registers), [registers]);
  const listed = useListedDays();
  const places = useMemo(() => meetingPlaces(registers, listed), [registers, listed]);
  const screen = useMemo(
    (): RegisterScreen => ({
      isReport: true,
      readOnly: false,
      addressOf: ticketAddresses(registers.flatMap(({ actions }) => actions)),
      ...{ today, people, edit, lineHref, me, sayWho },
    }),
    [registers, today, people, edit, lineHref, me, sayWho],
  );
  return (
    <RegisterContext value={screen}>
      <div className={cx(styles.report, shown === 'actions' && chosen && styles.withDetails)}>
        <main className={styles.main} onPointerDownCapture={keepLook} onKeyDownCapture={keepLook}>
          <PrintedHeading title={t('actions.report')} />
          <div className={styles.head}>
            <h1>{t('actions.report')}</h1>
            <Segmented
              label={t('actions.list')}
              value={shown}
              onChange={setShown}
              options={[
                { id: 'actions', label: t('actions.actionItems'), count: entries.length },
                { id: 'decisions', label: t('actions.decisions'), count: decisions.entries.length },
                {
                  id: 'remarks',
                  label: t('actions.remarks.tab'),
                  count: remarks.filter(({ settled }) => !settled).length,
                },
              ]}
            />
            {shown === 'actions' && (
              <Segmented
                label={t('common.show')}
                value={look.show}
                onChange={(show) => setLook({ show })}
                options={SHOWN.map((each) => ({
                  id: each.id,
                  label: t(each.label),
                  count: countShown(found, each.id, today),
                }))}
              />
            )}
            {shown === 'actions' && <AddTaskButton />}
            {missing > 0 && <p role="status">{t('actions.loading', { count: missing })}</p>}
          </div>
          {shown === 'actions' ? (
            <ActionsPane
              state={state}
              look={look}
              onLook={setLook}
              places={places}
              groups={GROUPS}
              name={t('actions.file.allActions', { date: today })}
              missing={missing}
            />
          ) : shown === 'remarks' ? (
            <RemarksPane entries={remarks} />
          ) : (
            <DecisionsPane
              decisions={decisions}
              only={null}
              look={look}
              onLook={setLook}
              places={places}
              name={t('actions.file.allDecisions', { date: today })}
            />
          )}
        </main>
        {shown === 'actions' && chosen && (
          <PanelBoundary key={chosen.key}>
            <ActionDetails entry={chosen} onClose={() => state.choose(null)} />
          </PanelBoundary>
        )}
      </div>
    </RegisterContext>
  );
}
