import { editItem } from '../../../../../shared/doc/commands/items.ts';
import { LOCAL } from '../../../../../shared/doc/origins.ts';
import { parseTypedClock } from '../../../../../shared/domain/calendar/display.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { roughly } from '../../../../session/meeting/agenda/day-plan.ts';
import { moveDay, typedStart } from '../../../../session/meeting/agenda/typed-start.ts';
import { announce } from '../../../../ui/overlays/live-region.tsx';
import { EditCell } from '../../edit-cell.tsx';
import { type RowTimes, speakSlot } from '../../logic/slot-words.ts';
import { usePlan } from '../../plan-context.tsx';
import styles from '../day-table.module.css';

/** A start that can be typed. Typing pins it, Backspace takes the pin away. It is read in the zone of its column. */
export function TimeCell(props: {
  readonly item: AgendaItem;
  readonly name: string;
  readonly times: RowTimes;
  readonly wasFrom: number | null;
}) {
  const { item, name, times } = props;
  const { doc, readOnly, read } = usePlan();
  const { from, to, isRough = false } = times;
  const format = times.format.bare;
  const own = format.differs && format.times.zoneChoice === 'own';
  const unpin = () => {
    if (item.start === null) return;
    editItem(doc, item.id, { start: null });
    announce(t('plan.time.unpinned'));
  };
  const commit = (text: string): string | null => {
    if (text === '') {
      unpin();
      return null;
    }
    const typed = parseTypedClock(text);
    if (typed === null) return t('plan.time.invalid', { text });
    const meeting = read();
    const day = findItem(meeting.days, item.id)?.day;
    if (!day) return null;
    const placed = typedStart(meeting, format.times, day, item.id, typed);
    if (!placed.ok) return placed.error;
    doc.transact(() => {
      moveDay(doc, day, placed.value.date);
      editItem(doc, item.id, { start: placed.value.start });
    }, LOCAL);
    announce(t('plan.time.pinned'));
    return null;
  };
  const value = from === null ? '' : format.editable(from);
  return (
    <EditCell
      cell="time"
      autosave={false}
      label={t('plan.time.startOf', { name, own })}
      spoken={speakSlot(times)}
      value={value}
      onCommit={commit}
      onClear={item.start === null ? undefined : unpin}
      readOnly={readOnly}
      placeholder="9:10"
    >
      {props.wasFrom === null ? (
        roughly(format.slot(from, isRough ? null : to), isRough) || (
          <span data-narrow={t('plan.time.none')}>
            <span className={styles.wide}>–</span>
          </span>
        )
      ) : (
        <span className={styles.preview}>
          <s>{format.slot(props.wasFrom)}</s> {format.slot(from)}
        </span>
      )}
    </EditCell>
  );
}
