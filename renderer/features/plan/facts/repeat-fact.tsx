import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { dateLocale } from '../../../../shared/domain/calendar/display.ts';
import { describeRecurrence, parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { currentRule } from '../../../../shared/domain/series/series-plan.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t, translate } from '../../../../shared/i18n/translate.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useEditableDocument, useSeriesOf } from '../../../session/series/use-series.ts';
import { Button } from '../../../ui/button.tsx';
import { Popover } from '../../../ui/popover.tsx';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';
import { RepeatForm } from './repeat-form.tsx';

export function RepeatFact({ date }: { readonly date: CalendarDate }): ReactNode {
  const { readOnly } = usePlan();
  const { id, sync } = useOpenMeeting();
  const meta = useMeeting((meeting) => meeting.meta);
  const series = useSeriesOf(id, meta.seriesId);
  const document = useEditableDocument(series);
  const room = useStore(sync.room, (state) => state.room);
  if (meta.template) return null;
  const rule = series?.document ? currentRule(series.plan) : parseRecurrence(meta.repeat);
  // Whoever was invited to this meeting alone, or still waits for its series, cannot know the rule.
  const isUnknown = room?.guest && series && !series.document && !rule;
  const never = isUnknown ? t('plan.repeat.unknown') : t('plan.repeat.never');
  const text = rule ? translate(describeRecurrence(rule, dateLocale())) : never;
  const mayChange = series?.document ? document !== null : !room?.guest || (room.invite.series && !series);
  return (
    <Fact name={t('plan.repeat.label')}>
      {readOnly || !mayChange ? (
        <span className={styles.value}>{text}</span>
      ) : (
        <Popover
          label={t('plan.repeat.label')}
          trigger={
            <Button
              variant="quiet"
              className={styles.edit}
              aria-label={t('plan.labelled', { label: t('plan.repeat.label'), value: text })}
            >
              {text}
            </Button>
          }
        >
          {(close) => <RepeatForm date={date} current={rule} series={series ?? null} onDone={close} />}
        </Popover>
      )}
    </Fact>
  );
}
