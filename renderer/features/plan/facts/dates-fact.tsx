import { CalendarDays, Plus } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { editDay } from '../../../../shared/doc/commands/days.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { dateLocale, formatDate, formatDayOfMonth } from '../../../../shared/domain/calendar/display.ts';
import { addDays, daysBetween } from '../../../../shared/domain/calendar/zones.ts';
import type { DayId } from '../../../../shared/domain/ids.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { plannedDates } from '../../../session/meeting/agenda/day-plan.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useMeetingCalendar, useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { Popover } from '../../../ui/overlays/popover.tsx';
import { useAddDays } from '../days/use-add-days.ts';
import { asCalendarDate } from '../logic/calendar-date.ts';
import { usePlan } from '../plan-context.tsx';
import { LineButton, LineText } from './fact.tsx';
import styles from './facts.module.css';

/** Nothing while the meeting has no day: the page then asks for one. */
export function DatesFact({ onDay }: { readonly onDay: (day: DayId) => void }): ReactNode {
  const { readOnly } = usePlan();
  const times = useTimeFormat();
  const value = useMeeting(({ days }) => plannedDates(times, days, spell));
  const isOneDate = useMeeting(({ days }) => days[0]?.date === days.at(-1)?.date);
  if (value === null) return null;
  const label = t(isOneDate ? 'common.date' : 'plan.dates.label');
  if (readOnly) return <LineText icon={<CalendarDays />}>{value}</LineText>;
  return (
    <Popover
      label={label}
      trigger={
        <LineButton icon={<CalendarDays />} aria-label={t('plan.labelled', { label, value })}>
          {value}
        </LineButton>
      }
    >
      {(close) => <DatesForm onDay={onDay} onDone={close} />}
    </Popover>
  );
}

/** "Tue 10 – Thu 12 March". */
function spell(first: CalendarDate, last: CalendarDate): string {
  if (first === last) return formatDate(first, 'weekday');
  const omitsMonth = dateLocale() === 'en-GB' && first.slice(0, 7) === last.slice(0, 7);
  const start = omitsMonth ? formatDayOfMonth(first) : formatDate(first, 'short');
  return `${start} – ${formatDate(last, 'short')}`;
}

/** Moves the whole meeting: every day by as much as the first. */
function DatesForm(props: { readonly onDay: (day: DayId) => void; readonly onDone: () => void }) {
  const { onDay, onDone } = props;
  const { addFrom, next } = useAddDays();
  const { doc } = usePlan();
  const calendar = useMeetingCalendar();
  const days = useMeeting((meeting) => meeting.days);
  const first = days[0]?.date ?? null;
  const isUndated = days.some(({ undated }) => undated);
  const [text, setText] = useState<string>(days[0]?.undated ? '' : (first ?? ''));
  const date = asCalendarDate(text);
  const shift = first && date ? daysBetween(first, date) : 0;
  const label = days.length > 1 ? t('plan.dates.firstDay') : t('common.date');
  const submit = (): void => {
    if (!date) return;
    doc.transact(() => {
      for (const day of days) editDay(doc, day.id, { date: addDays(day.date, shift) });
    }, LOCAL);
    announce(t('plan.move.toDate', { date: calendar(date).date('weekday') }));
    onDone();
  };
  return (
    <Form className={styles.form} onSubmit={submit}>
      <TextField
        label={first ? calendar(first).labelDate(label) : label}
        type="date"
        value={text}
        onChange={setText}
        autoFocus
        description={days.length > 1 ? t('plan.dates.moveHint', { count: days.length }) : undefined}
      />
      <Button type="submit" variant="primary" isDisabled={isUndated ? !date : shift === 0}>
        {t(isUndated ? 'common.save' : 'plan.dates.move')}
      </Button>
      <Button
        variant="quiet"
        icon={<Plus />}
        onPress={() => {
          onDay(addFrom(next, 1));
          onDone();
        }}
      >
        {t('plan.day.addDate')}
      </Button>
    </Form>
  );
}
