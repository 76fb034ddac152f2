import { editItem } from '../../../../../shared/doc/commands/items.ts';
import { typedElsewhere } from '../../../../../shared/domain/calendar/day-clock.ts';
import { formatClock, parseTypedClock } from '../../../../../shared/domain/calendar/display.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import { timeOfDay } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { announce } from '../../../../ui/overlays/live-region.tsx';
import { EditCell } from '../../edit-cell.tsx';
import { formatSlot, type RowTimes, speakSlot } from '../../logic/slot-words.ts';
import { usePlan } from '../../plan-context.tsx';
import styles from '../day-table.module.css';

/** A start that can be typed. Typing pins it, Backspace takes the pin away. `own` shows and reads the reader's zone. */
export function TimeCell(props: {
  readonly item: AgendaItem;
  readonly name: string;
  readonly times: RowTimes;
  readonly own: boolean;
  readonly wasStart: number | null;
}) {
  const { item, name, times, own } = props;
  const { doc, readOnly, read, ownZone } = usePlan();
  const [start, end] = own ? [times.ownStart, times.ownEnd] : [times.start, times.end];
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
    const { days, meta } = read();
    const date = findItem(days, item.id)?.day.date;
    const pinned =
      own && date !== undefined && meta.timeZone !== null
        ? typedElsewhere(typed, start ?? 0, date, ownZone, meta.timeZone)
        : typed;
    editItem(doc, item.id, { start: pinned });
    announce(t('plan.time.pinned'));
    return null;
  };
  const value = start === null ? '' : formatClock(timeOfDay(start));
  return (
    <EditCell
      cell="time"
      autosave={false}
      label={t('plan.time.startOf', { name, own })}
      spoken={speakSlot(times, own)}
      value={value}
      onCommit={commit}
      onClear={item.start === null ? undefined : unpin}
      readOnly={readOnly}
      placeholder="9:10"
    >
      {props.wasStart === null ? (
        formatSlot(start, end) || '–'
      ) : (
        <span className={styles.preview}>
          <s>{formatSlot(props.wasStart, null)}</s> {formatSlot(start, null)}
        </span>
      )}
    </EditCell>
  );
}
