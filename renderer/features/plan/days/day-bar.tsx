import { Plus } from 'lucide-react';
import type { DragEvent } from 'react';
import { formatDayOfMonth } from '../../../../shared/domain/calendar/display.ts';
import type { DayId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { IconButton } from '../../../ui/controls/button.tsx';
import { Segmented } from '../../../ui/controls/segmented.tsx';
import { usePlan } from '../plan-context.tsx';
import styles from '../plan-view.module.css';
import type { TimesShown } from './day-table.tsx';
import { useAddDays } from './use-add-days.ts';

const TIMES: readonly TimesShown[] = ['both', 'meeting', 'mine'];

/** The days as segments, a new day, and whose clocks are shown. What is dragged over a day has that day shown, to be dropped there. */
export function DayBar(props: {
  readonly day: DayId;
  readonly onDay: (day: DayId) => void;
  readonly times: TimesShown;
  readonly onTimes: (times: TimesShown) => void;
}) {
  const { readOnly, ownZone, drag } = usePlan();
  // Only what the segments say: what happens inside of a day draws none of them.
  const ids = useMeeting((meeting) => meeting.days.map(({ id }) => id));
  const titles = useMeeting((meeting) => meeting.days.map(({ title }) => title));
  const dates = useMeeting((meeting) => meeting.days.map(({ date }) => date));
  const zone = useMeeting((meeting) => meeting.meta.timeZone);
  const options = ids.map((id, index) => {
    const date = dates[index];
    const name = titles[index] || (date ? formatDayOfMonth(date) : '');
    return { id, label: t('plan.day.numbered', { number: index + 1, name }) };
  });
  const { addFrom, next } = useAddDays();
  const dragOver = {
    onDragEnter: ({ currentTarget, target }: DragEvent<HTMLElement>) => {
      const segments = [...currentTarget.querySelectorAll('button')];
      const day = ids[segments.findIndex((segment) => segment.contains(target as Node))];
      if (drag.current && day !== undefined && day !== props.day) props.onDay(day);
    },
  };
  const hasTwoZones = zone !== null && zone !== ownZone;
  if (ids.length === 1 && !hasTwoZones) return null;
  return (
    <div className={styles.dayBar}>
      {ids.length > 1 && (
        <span {...dragOver}>
          <Segmented
            label={t('plan.day.label')}
            size="sm"
            options={options}
            value={props.day}
            onChange={props.onDay}
          />
        </span>
      )}
      {!readOnly && ids.length > 1 && (
        <IconButton
          size="sm"
          label={t('plan.day.add')}
          icon={<Plus size={14} />}
          onPress={() => props.onDay(addFrom(next, 1))}
        />
      )}
      <span className={styles.grow} />
      {hasTwoZones && (
        <>
          <span className={styles.quiet} aria-hidden>
            {t('plan.times.label')}
          </span>
          <Segmented
            label={t('plan.times.label')}
            size="sm"
            options={TIMES.map((id) => ({ id, label: t(`plan.times.${id}`) }))}
            value={props.times}
            onChange={props.onTimes}
          />
        </>
      )}
    </div>
  );
}
