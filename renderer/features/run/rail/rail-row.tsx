// One line of the agenda rail. What it shows is worked out as plain text first, so that a tick of the clock renders
// no line again.

import { Check, Lock, Pin } from 'lucide-react';
import { memo, useState } from 'react';
import { Link } from 'wouter';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Block, Day } from '../../../../shared/domain/meeting.ts';
import { hasPlannedLength, isCrowdedOut } from '../../../../shared/domain/plan/plan-times.ts';
import { wasAddedDuring } from '../../../../shared/domain/plan/unplanned.ts';
import { heldTimes } from '../../../../shared/domain/run/held-times.ts';
import { wasDiscussed } from '../../../../shared/domain/run/left-for-later.ts';
import type { ProjectedItem } from '../../../../shared/domain/run/project-day.ts';
import { isDayEnd } from '../../../../shared/domain/run/run-order.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { finishLine } from '../../../editor/open-minutes.ts';
import { isRoughTime, roughly } from '../../../session/meeting/agenda/day-plan.ts';
import type { ItemMoves } from '../../../session/meeting/agenda/use-item-moves.ts';
import { homeOf, useReadableItem } from '../../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { usePeopleAt } from '../../../session/meeting/people/use-people.ts';
import { hasMinutes } from '../../../session/meeting/run/has-minutes.ts';
import { runDay } from '../../../session/meeting/run/run-day.ts';
import { cx } from '../../../ui/cx.ts';
import { PeerDots } from '../../../ui/display/peer-dots.tsx';
import { useRun } from '../run-context.tsx';
import styles from './rail.module.css';
import { type RailLine, railLine } from './rail-line.ts';
import { RailMenu } from './rail-menu.tsx';
import type { DropMark } from './use-rail-moves.ts';

export function RailRow(props: {
  readonly item: AgendaItem;
  readonly day: Day;
  readonly block: Block;
  readonly projected: ProjectedItem | undefined;
  readonly moves: ItemMoves;
  readonly mark: DropMark | null;
}) {
  const { day, block, projected, moves, mark } = props;
  const [isMenuOpen, setMenuOpen] = useState(false);
  const round = block.items.find(({ slots }) => slots.includes(props.item));
  const readable = useReadableItem(props.item);
  const open = useOpenMeeting();
  const { id, meeting } = open;
  const { days, state, passed, plans, zone, times, shown, confidential, folded, titleOf, readOnly, show } =
    useRun();
  // The reason for a cancellation may say as much as the title.
  const item = folded.has(readable.id)
    ? { ...readable, title: titleOf(readable), cancelled: readable.cancelled && '' }
    : readable;
  const plan = plans.get(day.id);
  const slot = plan?.slots.get(item.id);
  // The rail names the zone once, above its rows.
  const format = runDay({ days, times: times.bare, state, zone }, day);
  const isTimed = hasPlannedLength(day);
  const endedAt = isDayEnd({ item, day })
    ? heldTimes(days, state, zone).get(day.id)?.sittings.at(-1)?.end
    : null;
  const line = railLine({
    item,
    format,
    isTimed,
    slot,
    state,
    passed,
    projected,
    endedAt,
    wasDiscussed:
      passed.has(item.id) &&
      wasDiscussed(item, state, {
        hasMinutes: (id) => hasMinutes((homeOf(open, id) ?? open).doc, id),
        isAdded: wasAddedDuring(day, state.stays, meeting.getState()),
      }),
    isRough: isRoughTime(day, item.id),
    isCrowdedOut: plan !== undefined && isCrowdedOut(item.id, day, plan),
  });
  return (
    <li
      className={styles.place}
      data-files-of={item.id}
      data-item={item.id}
      data-block={block.id}
      data-round={round?.id}
      data-slot={round && ''}
      data-drop={mark?.item === item.id ? mark.edge : undefined}
      draggable={!readOnly}
      onContextMenu={(event) => {
        if (readOnly) return;
        event.preventDefault();
        setMenuOpen(true);
      }}
    >
      <Row
        {...line}
        id={item.id}
        href={`/m/${id}/run/${item.id}`}
        isSlot={round !== undefined}
        isConfidential={confidential.has(item.id)}
        show={show}
        isShown={shown?.item.id === item.id}
      />
      {(isMenuOpen || shown?.item.id === item.id) && (
        <RailMenu
          item={item.id}
          title={line.title}
          moves={moves}
          isOpen={isMenuOpen}
          onOpenChange={setMenuOpen}
        />
      )}
    </li>
  );
}

interface RowProps extends RailLine {
  readonly id: ItemId;
  readonly href: string;
  readonly isSlot: boolean;
  readonly isConfidential: boolean;
  readonly isShown: boolean;
  readonly show: (item: ItemId) => void;
}

const Row = memo(function Row(props: RowProps) {
  const { state } = props;
  return (
    <Link
      href={props.href}
      draggable={false}
      data-cell="title"
      onClick={(event) => {
        event.preventDefault();
        finishLine(props.id);
        // Unlike the address, this scrolls to an item that is selected already.
        props.show(props.id);
      }}
      className={cx(
        styles.row,
        styles[state],
        props.isBreak && styles.break,
        props.isSlot && styles.slot,
        props.isShown && styles.shown,
      )}
      {...(props.isShown && { 'aria-current': 'true' as const })}
    >
      <span className={cx(styles.time, props.isRough && styles.rough)}>
        {roughly(props.time, props.isRough)}
      </span>
      <span className={styles.title}>
        {state === 'cancelled' ? <s>{props.title}</s> : props.title}
        {props.isConfidential && (
          <Lock size={12} className={styles.lock} role="img" aria-label={t('run.confidential')} />
        )}
        <PeopleThere item={props.id} />
      </span>
      <span className={styles.end}>
        <RowEnd {...props} />
      </span>
      {state === 'live' && <span className="visually-hidden">{t('run.agenda.live')}</span>}
      {props.note && <span className={styles.second}>{props.note}</span>}
    </Link>
  );
});

function PeopleThere({ item }: { readonly item: ItemId }) {
  return <PeerDots people={usePeopleAt(item, 'run')} />;
}

function RowEnd(props: RowProps) {
  if (props.state === 'done') return <Check size={14} aria-label={t('common.status.done')} />;
  if (props.isPinned) return <Pin size={14} aria-label={t('run.agenda.fixed')} />;
  return props.length;
}
