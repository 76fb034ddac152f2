// One day: its head, then a table of blocks and items whose times are computed as you type. Knows how the parts fit
// together; each row edits its own item.

import { memo, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { zoneCity } from '../../../../shared/domain/calendar/zones.ts';
import type { DayId, ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { dayPlan, plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { askedRound, forgetAskedRound } from '../../../session/meeting/agenda/to-round.ts';
import { useItemMoves } from '../../../session/meeting/agenda/use-item-moves.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { extraMinutes, withExtraMinutes } from '../../../session/meeting/run/change-duration.ts';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { useFocusOnMove } from '../../../ui/keyboard/use-focus-on-move.ts';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { dayWarnings } from '../logic/day-warnings.ts';
import { minutesTooLong } from '../logic/warning.ts';
import { usePlan, usePlanPeople } from '../plan-context.tsx';
import { BulkBar } from './bulk-bar.tsx';
import {
  type DayActs,
  DayActsContext,
  type ItemDialogKind,
  type Picked,
  PickedContext,
} from './day-acts.tsx';
import { DayHead } from './day-head.tsx';
import styles from './day-table.module.css';
import { ItemDialogs } from './dialogs/item-dialogs.tsx';
import { useDragItems } from './moving/use-drag-items.ts';
import { focusMenu, handleRowKey, shiftClicks } from './row-keys.ts';
import { DayRows } from './rows/day-rows.tsx';
import { useIgnoredWarnings } from './rows/use-ignored-warnings.ts';
import { useItemActs } from './use-item-acts.ts';
import { useSelection } from './use-selection.ts';

export function DayTable(props: { readonly dayId: DayId; readonly onDay: (day: DayId | null) => void }) {
  const { dayId, onDay } = props;
  const { readOnly, read } = usePlan();
  const times = useTimeFormat();
  const { byId } = usePlanPeople();
  const day = useMeeting((meeting) => meeting.days.find(({ id }) => id === dayId) ?? null);
  const zone = useMeeting((meeting) => meeting.meta.timeZone);
  const [dialog, setDialog] = useState<{ kind: ItemDialogKind; items: readonly ItemId[] } | null>(() => {
    const item = askedRound();
    return item && { kind: 'list', items: [item] };
  });
  useEffect(forgetAskedRound, []);
  const closeDialog = useCallback(() => {
    setDialog(null);
    const [first] = dialog?.items ?? [];
    if (first) focusMenu(first);
  }, [dialog]);
  const [fresh, setFresh] = useState<ItemId | null>(null);
  const [anchors, setAnchors] = useState<readonly ItemId[]>([]);
  const table = useRef<HTMLTableElement>(null);
  const onDayIndex = useCallback((index: number) => onDay(read().days[index]?.id ?? null), [onDay, read]);
  const moves = useItemMoves({ announce, onDay: onDayIndex, saysStart: true });
  useFocusOnMove(table);
  const { selected, select } = useSelection(day);
  const { remove } = useItemActs();
  const acts = useMemo<DayActs>(
    () => ({
      moves,
      select,
      openDialog: (kind, items) => setDialog({ kind, items }),
      startTitle: setFresh,
      setAnchors,
    }),
    [moves, select],
  );
  const [picked, pick] = useState<Picked | null>(null);
  const picking = useMemo(() => ({ picked, pick }), [picked]);
  const drag = useDragItems(day, zone, moves, select.groupOf);
  const plan = day && dayPlan(day, zone);
  const extra = useMeeting(extraMinutes);
  const warnings = useMemo(() => {
    const current = day && withExtraMinutes(day, extra);
    return current ? dayWarnings(current, dayPlan(current, zone), byId, zone) : [];
  }, [day, extra, byId, zone]);
  const [open, leave] = useIgnoredWarnings(warnings);
  if (!day || !plan) return null;

  const format = plannedDay(times, day);
  const isEmpty = day.blocks.every((block) => block.items.length === 0);
  const name = format.date('weekday');
  return (
    <DayActsContext value={acts}>
      <section className={styles.day} aria-label={name}>
        <DayHead
          day={day}
          plan={drag.preview?.plan ?? plan}
          format={format}
          tooLong={minutesTooLong(open)}
          onDay={onDay}
        />
        <table
          ref={table}
          aria-label={t('plan.table.label', { date: name })}
          className={styles.table}
          data-times={format.differs ? 'both' : 'one'}
          onKeyDown={(event) => handleRowKey(event, readOnly ? null : { select, step: moves.step, remove })}
          {...(readOnly ? {} : { ...drag.handlers, ...shiftClicks(select) })}
        >
          {!isEmpty && (
            <thead>
              <TableHead format={format} />
            </thead>
          )}
          <PickedContext value={picking}>
            <DayRows
              day={day}
              plan={plan}
              format={format}
              warnings={open}
              onLeave={leave}
              fresh={fresh}
              anchors={anchors}
              drag={drag.preview}
              selected={selected}
            />
          </PickedContext>
        </table>
        {isEmpty && drag.preview === null && (
          <p className={styles.emptyHint}>{t(readOnly ? 'plan.table.empty' : 'plan.table.emptyHint')}</p>
        )}
        {/* It would lie over the rows that something is dragged to. */}
        {drag.preview === null && selected.length > 0 && <BulkBar items={selected} />}
        <ItemDialogs open={dialog} onClose={closeDialog} />
      </section>
    </DayActsContext>
  );
}

const TableHead = memo(function TableHead({ format }: { readonly format: DayFormat }) {
  const { meetingZone, ownZone, zone } = format.times;
  const [first, second] = format.differs
    ? [zone, zone === ownZone ? meetingZone : ownZone]
    : [meetingZone, null];
  return (
    <tr className={styles.head}>
      <Head className={styles.grip} hidden>
        {t('plan.move.submit')}
      </Head>
      <Head className={styles.time}>{first === null ? t('plan.table.time') : zoneCity(first)}</Head>
      <Head className={styles.own}>{second && zoneCity(second)}</Head>
      <Head className={styles.minutes}>{t('plan.table.minutes')}</Head>
      <Head className={styles.topic}>{t('plan.topic')}</Head>
      <Head className={styles.who}>{t('plan.table.presenters')}</Head>
      <Head className={styles.menu} hidden>
        {t('plan.table.actions')}
      </Head>
    </tr>
  );
});

function Head(props: {
  readonly className: string | undefined;
  readonly hidden?: boolean;
  readonly children: React.ReactNode;
}) {
  return (
    <th scope="col" className={props.className}>
      {props.hidden ? <span className="visually-hidden">{props.children}</span> : props.children}
    </th>
  );
}
