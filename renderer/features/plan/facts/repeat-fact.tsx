import { Repeat } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { dateLocale } from '../../../../shared/domain/calendar/display.ts';
import { hasOwnAgenda } from '../../../../shared/domain/series/own-agenda.ts';
import { describeRecurrence, parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { currentRule } from '../../../../shared/domain/series/series-plan.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t, translate } from '../../../../shared/i18n/translate.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useMeetingCalendar } from '../../../session/meeting/use-time-format.ts';
import { useEditableDocument, useSeriesOf } from '../../../session/series/use-series.ts';
import { Popover } from '../../../ui/overlays/popover.tsx';
import { usePlan } from '../plan-context.tsx';
import { LineButton, LineText } from './fact.tsx';
import { AddRegularMeeting } from './regular-meeting.tsx';
import { RepeatForm } from './repeat-form.tsx';

export function RepeatFact({ date }: { readonly date: CalendarDate }): ReactNode {
  const { readOnly } = usePlan();
  const { id, sync } = useOpenMeeting();
  const meta = useMeeting((meeting) => meeting.meta);
  const series = useSeriesOf(id, meta.seriesId);
  const document = useEditableDocument(series);
  const room = useStore(sync.room, (state) => state.room);
  const calendar = useMeetingCalendar();
  const [addsRegular, setAddsRegular] = useState(false);
  if (meta.template) return null;
  const rule = series?.document ? currentRule(series.plan) : parseRecurrence(meta.repeat);
  const own = series?.all.find(({ meeting }) => meeting === id);
  // The rule is that of the regular meetings.
  if (rule && series && own && hasOwnAgenda(own, series)) return null;
  const text = rule && calendar(date).labelDate(translate(describeRecurrence(rule, dateLocale())));
  const mayChange = series?.document ? document !== null : !room?.guest || (room.invite.series && !series);
  // A merged series has no dates of its own to change.
  if (readOnly || !mayChange || series?.mergedInto)
    return text && <LineText icon={<Repeat />}>{text}</LineText>;
  const label = t('plan.repeat.label');
  return (
    <>
      <Popover
        label={label}
        trigger={
          <LineButton
            icon={<Repeat />}
            aria-label={t('plan.labelled', { label, value: text ?? t('plan.repeat.never') })}
          >
            {text ?? label}
          </LineButton>
        }
      >
        {(close) => (
          <RepeatForm
            date={date}
            current={rule}
            series={series ?? null}
            onRegular={() => setAddsRegular(true)}
            onDone={close}
          />
        )}
      </Popover>
      {addsRegular && <AddRegularMeeting onClose={() => setAddsRegular(false)} />}
    </>
  );
}
