import { Plus } from 'lucide-react';
import type { DragEvent } from 'react';
import type { DayId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useTimeFormat, useZoneOffer } from '../../../session/meeting/use-time-format.ts';
import { IconButton } from '../../../ui/controls/button.tsx';
import { Segmented } from '../../../ui/controls/segmented.tsx';
import { ZoneSwitch } from '../../../ui/controls/zone-switch.tsx';
import { usePlan } from '../plan-context.tsx';
import styles from '../plan-view.module.css';
import { useAddDays } from './use-add-days.ts';

/** The days as segments, a new day, and whose clocks are shown. What is dragged over a day has that day shown, to be dropped there. */
export function DayBar(props: { readonly day: DayId; readonly onDay: (day: DayId) => void }) {
  const { readOnly, drag } = usePlan();
  const times = useTimeFormat();
  const offer = useZoneOffer();
  // Only what the segments say: what happens inside of a day draws none of them.
  const ids = useMeeting((meeting) => meeting.days.map(({ id }) => id));
  const titles = useMeeting((meeting) => meeting.days.map(({ title }) => title));
  const dates = useMeeting(({ days }) => days.map((day) => plannedDay(times, day).date('dayOfMonth')));
  const options = ids.map((id, index) => {
    const name = titles[index] || (dates[index] ?? '');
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
  if (ids.length === 1 && !offer) return null;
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
      {offer && (
        <>
          <span className={styles.quiet} aria-hidden>
            {t('plan.times.label')}
          </span>
          <ZoneSwitch {...offer} />
        </>
      )}
    </div>
  );
}
