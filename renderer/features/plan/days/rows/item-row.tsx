// One row of a day's table: an item, a break or the sub-slot of a round. Memoised: it draws again only when its own
// item, its own times or the people change.

import { Lock, Pin } from 'lucide-react';
import type { ReactNode } from 'react';
import { memo, useEffect } from 'react';
import { zoneCity } from '../../../../../shared/domain/calendar/zones.ts';
import type { BlockId, ItemId } from '../../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { parseEstimate } from '../../../../../shared/domain/plan/estimate.ts';
import { itemEstimate } from '../../../../../shared/domain/plan/plan-times.ts';
import { isFinished } from '../../../../../shared/domain/registers/tasks.ts';
import { deltaWord } from '../../../../../shared/domain/run/run-report.ts';
import { readsAsReview } from '../../../../../shared/domain/series/review-title.ts';
import { isReviewItem } from '../../../../../shared/domain/series/standing.ts';
import { MINUTE, minutes } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { nameItem } from '../../../../session/meeting/agenda/name-item.ts';
import { useReadableItem } from '../../../../session/meeting/closed/use-closed.ts';
import { useMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { usePeopleAt } from '../../../../session/meeting/people/use-people.ts';
import { extraMinutes, totalMinutes } from '../../../../session/meeting/run/change-duration.ts';
import { useChangeDuration } from '../../../../session/meeting/run/use-change-duration.ts';
import { useIsReviewItem, useReview } from '../../../../session/meeting/use-review.ts';
import { useServices } from '../../../../session/services.tsx';
import { cx } from '../../../../ui/cx.ts';
import { Chip } from '../../../../ui/display/chip.tsx';
import { PeerDots } from '../../../../ui/display/peer-dots.tsx';
import { useToasts } from '../../../../ui/overlays/toast.tsx';
import { TicketName } from '../../../../ui/text/tickets.tsx';
import { EditCell } from '../../edit-cell.tsx';
import { KIND_NAMES } from '../../logic/kind-names.ts';
import { foreignCity, otherZone, type RowTimes, shortMinutes } from '../../logic/slot-words.ts';
import { usePlan } from '../../plan-context.tsx';
import { FromProposals } from '../../proposals/from-proposals.tsx';
import { useDayActs } from '../day-acts.tsx';
import styles from '../day-table.module.css';
import { Grip } from '../moving/grip.tsx';
import { InItemHome } from './in-item-home.tsx';
import { ItemMenu } from './item-menu.tsx';
import { PreparationRow } from './preparation-row.tsx';
import { PresentersCell } from './presenters-cell.tsx';
import { TimeCell } from './time-cell.tsx';
import { UsualTime } from './usual-time.tsx';
import { ZoneName } from './zone-name.tsx';

export interface ItemRowProps extends RowTimes {
  readonly item: AgendaItem;
  readonly hasWarning: boolean;
  readonly isNew: boolean;
  readonly block: BlockId;
  /** The round it is a slot of. */
  readonly round: ItemId | null;
  /** It is where it would be dropped. */
  readonly dragged: boolean;
  /** Of how many selected rows it is one; 0 when it is not. */
  readonly together: number;
  /** When it starts now, while something is dragged that would change it. */
  readonly wasFrom: number | null;
}

export const ItemRow = memo(function ItemRow(props: ItemRowProps) {
  const { round, together, isNew } = props;
  const item = useReadableItem(props.item);
  const isSlot = round !== null;
  const { readOnly } = usePlan();
  const { startTitle } = useDayActs();
  // Once: a row that comes back from another day is made anew, and would take the caret from wherever it is then.
  useEffect(() => {
    if (isNew) startTitle(null);
  }, [isNew, startTitle]);
  const other = otherZone(props.format);
  const isCut = item.cancelled !== null;
  const name = item.title || (item.kind === 'topic' ? t('common.untitledItem') : t(KIND_NAMES[item.kind]));
  const row = (
    <tr
      data-item={item.id}
      data-files-of={item.id}
      data-block={props.block}
      data-slot={isSlot || undefined}
      data-round={round ?? undefined}
      data-dragged={props.dragged || undefined}
      aria-selected={together > 0 || undefined}
      className={cx(
        styles.row,
        item.kind === 'break' && styles.break,
        isCut && styles.cut,
        props.hasWarning && styles.warned,
        isSlot && styles.slot,
        together > 0 && styles.selected,
      )}
    >
      <td className={styles.grip}>
        {readOnly ? (
          props.pinned && <Pin size={14} aria-hidden />
        ) : (
          <Grip item={props.item} name={name} pinned={props.pinned} isSelected={together > 0} />
        )}
      </td>
      <td className={styles.time}>
        <TimeCell item={item} name={name} times={props} wasFrom={props.wasFrom} />
        <ZoneName city={foreignCity(props.format, props.from)} />
      </td>
      <td className={styles.own}>
        {other?.bare.slot(props.from)}
        <ZoneName city={other && props.from !== null ? zoneCity(other.times.zone) : null} />
      </td>
      <td className={styles.minutes}>
        <MinutesCell item={item} name={name} />
      </td>
      <td className={styles.topic}>
        <h3 className={styles.title}>
          <InItemHome item={item.id}>
            <TitleCell {...props} item={item} name={name} />
          </InItemHome>
        </h3>
        <RowPeople item={item.id} />
        {item.kind === 'round' && <Chip>{t('plan.round')}</Chip>}
        {item.confidential && (
          <Chip icon={<Lock aria-hidden />}>
            {t(item === props.item ? 'plan.item.confidential' : 'closed.session')}
          </Chip>
        )}
        {(isReviewItem(item) || readsAsReview(item.title)) && <ReviewCount item={item.id} />}
        <FromProposals item={item.id} />
        <UsualTime item={props.item} />
        {isCut && (
          <Chip className={styles.reason}>
            {item.cancelled
              ? t('plan.item.cancelledBecause', { reason: item.cancelled })
              : t('plan.item.cancelled')}
          </Chip>
        )}
        {item.tickets.map((ticket) => (
          <span key={ticket} className={styles.ticket}>
            <TicketName name={ticket} />
          </span>
        ))}
      </td>
      <td className={styles.who}>
        <InItemHome item={item.id}>
          <PresentersCell item={item} name={name} />
        </InItemHome>
      </td>
      <td className={styles.menu}>
        <ItemMenu item={props.item} name={name} isSlot={isSlot} together={Math.max(1, together)} />
      </td>
    </tr>
  );
  return (
    <>
      {row}
      {!isCut && (
        <PreparationRow
          item={item.id}
          name={name}
          isConfidential={item.confidential}
          block={props.block}
          round={round}
        />
      )}
    </>
  );
});

function TitleCell(props: ItemRowProps & { readonly name: string }): ReactNode {
  const { item, name, round, isNew } = props;
  const { doc, newId, readOnly } = usePlan();
  const { me } = useServices();
  const changeDuration = useChangeDuration();
  const { setAnchors } = useDayActs();
  const isCut = item.cancelled !== null;
  return (
    <EditCell
      cell="title"
      label={t('plan.topic')}
      spoken={isCut ? t('plan.item.cancelledName', { name }) : name}
      value={item.title}
      startEditing={isNew}
      findNext={() => document.querySelector(`[data-adds-to="${CSS.escape(round ?? props.block)}"]`)}
      onEnterAfterClick={() => setAnchors([item.id])}
      autosave={item.title !== ''}
      onCommit={(title) => nameItem(doc, newId, item, title, props.format.times, me, changeDuration)}
      readOnly={readOnly}
      placeholder={item.kind === 'break' ? t('common.kind.break') : t('plan.topic')}
    >
      {name}
    </EditCell>
  );
}

/** Who is at this row; apart, so that comings and goings draw no row. */
const RowPeople = memo(function RowPeople({ item }: { readonly item: ItemId }) {
  return <PeerDots people={usePeopleAt(item, 'plan')} />;
});

/** The length as it was written; a round without one shows the sum of its sub-slots in brackets. Minutes added in the run follow. */
const MinutesCell = memo(function MinutesCell(props: { readonly item: AgendaItem; readonly name: string }) {
  const { item, name } = props;
  const { readOnly } = usePlan();
  const changeDuration = useChangeDuration();
  const toasts = useToasts();
  const extra = useMeeting((meeting) => extraMinutes(meeting).get(item.id));
  const total = totalMinutes(item, extra);
  const clear = (): void => {
    const problem = changeDuration(item.id, '');
    if (problem !== null) toasts.show({ text: problem });
  };
  const written = item.duration.trim();
  const estimate = itemEstimate(item);
  const derived = written === '' && estimate ? `(${Math.round(estimate.low / MINUTE)})` : '–';
  const seen = shortMinutes(written) || derived;
  return (
    <EditCell
      cell="minutes"
      autosave={false}
      label={t('plan.duration.of', { name })}
      spoken={
        extra
          ? t('run.duration.spokenTotal', { planned: speakMinutes(item, seen), count: total })
          : speakMinutes(item, seen)
      }
      value={extra ? String(total) : written}
      onCommit={(duration) => changeDuration(item.id, duration)}
      onClear={written === '' ? undefined : clear}
      readOnly={readOnly}
      placeholder="30"
    >
      {extra ? (
        <span className={styles.extra}>{`${seen} ${deltaWord(minutes(extra))}`}</span>
      ) : (
        <span
          data-narrow={estimate || written === '' ? t('plan.duration.minutes', { minutes: '' }) : undefined}
        >
          {seen}
        </span>
      )}
    </EditCell>
  );
});

/** "45–60 minutes", "60 minutes, uncertain" for 60?. */
function speakMinutes(item: AgendaItem, seen: string): string {
  const estimate = itemEstimate(item);
  if (!estimate)
    return item.duration.trim() === ''
      ? t('plan.duration.none')
      : t('plan.duration.invalid', { text: item.duration });
  const sure = parseEstimate(item.duration)?.sure ?? estimate.sure;
  return t('plan.duration.spoken', { minutes: seen.replace(/[()?]/g, ''), sure });
}

/** How many tasks wait in the review item. */
function ReviewCount({ item }: { readonly item: ItemId }): ReactNode {
  return useIsReviewItem(item) && <Count />;
}

function Count(): ReactNode {
  const count = useReview()?.tasks.filter((task) => !isFinished(task)).length ?? 0;
  return count > 0 && <Chip>{t('actions.review.count', { count })}</Chip>;
}
