// Action items and decisions of the open meeting, gathered from its texts. Editing here edits the line in the minutes; the
// tables are derived anew from them.

import { ArrowRight, Diamond, MessageCircleQuestionMark, Plus, SquareCheck } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import { withSecretTalkMarked } from '../../../shared/domain/files/confidential-quotes.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { withSeriesClaims } from '../../../shared/domain/people/claims.ts';
import { knowPeople } from '../../../shared/domain/people/known-people.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { rosterOf, tasksOf } from '../../../shared/domain/registers/tasks.ts';
import { ticketAddresses } from '../../../shared/domain/registers/tickets.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { datedName } from '../../../shared/publish/dated-name.ts';
import { useRegisters } from '../../session/library/use-registers.ts';
import { useTranscriptCues } from '../../session/meeting/files/use-transcript-cues.ts';
import { useLocked, useOpenMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { useReview } from '../../session/meeting/use-review.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { cx } from '../../ui/cx.ts';
import { PanelBoundary } from '../../ui/error-boundaries.tsx';
import styles from './actions-view.module.css';
import { DecisionsPane } from './decisions/decisions-pane.tsx';
import { RemarksPane, remarkEntries } from './decisions/remarks-pane.tsx';
import { ActionDetails } from './details/action-details.tsx';
import { LastSynced } from './last-synced.tsx';
import { ReviewList } from './lists/review-tasks.tsx';
import { isOpen } from './model/action-entry.ts';
import { BY_DUE, type GroupBy } from './model/arrange-actions.ts';
import { collectDecisions } from './model/decision-entry.ts';
import { PrintedHeading } from './printed-heading.tsx';
import { RegisterContext, type RegisterScreen } from './register-context.ts';
import { ActionsPane } from './table/actions-pane.tsx';
import { itemPlaces } from './table/filter-bar.tsx';
import { countShown, SHOWN, useActions } from './table/use-actions.ts';
import { NO_FILTER, useFilters } from './table/use-filters.ts';
import { useMe } from './use-me.ts';

const GROUPS: readonly GroupBy[] = ['due', 'person', 'item', 'status'];

const TITLES = {
  actions: 'actions.actionItems',
  decisions: 'actions.decisions',
  remarks: 'actions.remarks.title',
} as const;

export interface ActionsViewProps {
  readonly record: MeetingRecord;
  readonly lineHref: (meeting: MeetingId, item: ItemId, line: string) => string;
  /** Address of the register of all meetings. */
  readonly allHref: string;
  readonly onAdd: () => void;
}

export function ActionsView({ record, lineHref, allHref, onAdd }: ActionsViewProps) {
  const { now, ownZone, me: user } = useServices();
  const { id, doc } = useOpenMeeting();
  const readOnly = useReadOnly();
  const isLocked = useLocked();
  const today = wallTime(now(), ownZone).date;
  const cues = useTranscriptCues();
  const all = useRegisters();
  const listed = all?.registers.find(({ meeting }) => meeting === id);
  const seriesId = listed ? listed.seriesId : record.meta.seriesId;
  const register = useMemo(() => {
    const { seriesId: _, ...own } = withSecretTalkMarked(readRegister(id, doc, record), cues);
    return { ...own, ...(seriesId && { seriesId }) };
  }, [id, doc, record, cues, seriesId]);
  const registers = useMemo(() => [register], [register]);
  const others = useMemo(() => all?.registers.filter(({ meeting }) => meeting !== id) ?? [], [all, id]);
  const people = useMemo(() => {
    // Somebody who was assigned later may be listed only in another meeting.
    const rosters = tasksOf([register], others).flatMap((task) =>
      [...task.assignees, ...task.helpers].map((id) => rosterOf(task, id)),
    );
    return knowPeople([
      ...withSeriesClaims(register, all),
      ...new Set(rosters.filter((of) => of !== register)),
    ]);
  }, [register, others, all]);
  const { me, sayWho } = useMe(people);
  const [shown, setShown] = useState<'actions' | 'decisions' | 'remarks'>('actions');
  // Where nothing is left to do, what was done is what one came to see.
  const [start] = useState(() => ({
    ...NO_FILTER,
    show: tasksOf(registers, others).some(isOpen) ? ('open' as const) : ('all' as const),
    group: 'due' as const,
    order: BY_DUE,
  }));
  const [look, setLook] = useFilters(id, start);
  const state = useActions({ registers, others, look, people, me, ownName: user.name, today });
  const { edit, found, chosen } = state;
  const review = useReview();
  const remarks = useMemo(() => remarkEntries(registers), [registers]);
  const screen = useMemo(
    (): RegisterScreen => ({
      isReport: false,
      addressOf: ticketAddresses(register.actions),
      ...{ today, people, readOnly, edit, lineHref, me, sayWho },
    }),
    [register, today, people, readOnly, edit, lineHref, me, sayWho],
  );
  return (
    <RegisterContext value={screen}>
      <div className={cx(styles.view, shown === 'actions' && chosen && styles.withDetails)}>
        <nav className={styles.filters} aria-label={t('actions.listsAndFilters')}>
          <Filter
            label={t('actions.actionItems')}
            icon={<SquareCheck />}
            count={register.actions.length}
            on={shown === 'actions'}
            onPress={() => setShown('actions')}
          />
          <Filter
            label={t('actions.decisions')}
            icon={<Diamond />}
            count={register.decisions.length}
            on={shown === 'decisions'}
            onPress={() => setShown('decisions')}
          />
          <Filter
            label={t('actions.remarks.tab')}
            icon={<MessageCircleQuestionMark />}
            count={remarks.filter(({ settled }) => !settled).length}
            on={shown === 'remarks'}
            onPress={() => setShown('remarks')}
          />
          {shown === 'actions' && (
            <>
              <h2>{t('common.show')}</h2>
              {SHOWN.map(({ id: show, label }) => {
                const count = countShown(found, show, today);
                return (
                  <Filter
                    key={show}
                    label={t(label)}
                    count={count}
                    late={show === 'overdue' && count > 0}
                    on={look.show === show}
                    onPress={() => setLook({ show })}
                  />
                );
              })}
            </>
          )}
          <a href={allHref} className={styles.all}>
            {t('actions.allMeetings')} <ArrowRight size={14} />
          </a>
        </nav>
        <main className={styles.main}>
          <h1 className="visually-hidden">{t(TITLES[shown])}</h1>
          <PrintedHeading title={`${fileTitle(register)}: ${t(TITLES[shown])}`} />
          <LastSynced />
          {shown === 'actions' ? (
            <ActionsPane
              state={state}
              look={look}
              onLook={setLook}
              places={itemPlaces(register.actions)}
              groups={GROUPS}
              name={t('actions.file.actions', { title: fileTitle(register) })}
              adding={
                !isLocked && (
                  <Button icon={<Plus size={14} />} aria-label={t('actions.add')} onPress={onAdd}>
                    <span className={styles.wideOnly}>{t('actions.add')}</span>
                  </Button>
                )
              }
              below={
                review &&
                review.tasks.length + review.missing > 0 && (
                  <ReviewList
                    review={review}
                    title={t('actions.review.earlier')}
                    lineHref={lineHref}
                    standsAlone
                  />
                )
              }
            />
          ) : shown === 'decisions' ? (
            <MeetingDecisions register={register} others={others} />
          ) : (
            <RemarksPane entries={remarks} />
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

/** Those of the other meetings say what a later one replaced, and can be replaced. */
function MeetingDecisions(props: {
  readonly register: MeetingRegister;
  readonly others: readonly MeetingRegister[];
}) {
  const { register, others } = props;
  const [look, setLook] = useState({ text: '', place: '' });
  const decisions = useMemo(() => collectDecisions([register, ...others]), [register, others]);
  return (
    <DecisionsPane
      decisions={decisions}
      only={register.meeting}
      look={look}
      onLook={(change) => setLook((before) => ({ ...before, ...change }))}
      places={itemPlaces(register.decisions)}
      name={t('actions.file.decisions', { title: fileTitle(register) })}
    />
  );
}

function Filter(props: {
  readonly label: string;
  readonly icon?: ReactNode;
  readonly count: number;
  readonly late?: boolean | undefined;
  readonly on: boolean;
  readonly onPress: () => void;
}) {
  return (
    <button type="button" aria-pressed={props.on} className={styles.filter} onClick={props.onPress}>
      {props.icon}
      {props.label}
      <span className={cx(styles.count, props.late && styles.late)}>{props.count}</span>
    </button>
  );
}

function fileTitle({ title, firstDay }: MeetingRegister): string {
  return datedName(title, firstDay, t('common.untitledMeeting'));
}
