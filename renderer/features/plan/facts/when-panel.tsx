import { CalendarDays } from 'lucide-react';
import { useState } from 'react';
import { editDay } from '../../../../shared/doc/commands/days.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { dateLocale, formatDate, formatDayOfMonth } from '../../../../shared/domain/calendar/display.ts';
import {
  addDays,
  daysBetween,
  type formatDateRange,
  instantOf,
  zoneCity,
  zoneDifference,
  zoneLabel,
} from '../../../../shared/domain/calendar/zones.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/button.tsx';
import { announce } from '../../../ui/live-region.tsx';
import { Panel } from '../../../ui/panel.tsx';
import { Popover } from '../../../ui/popover.tsx';
import { TextField } from '../../../ui/text-field.tsx';
import { asCalendarDate } from '../logic/calendar-date.ts';
import { aheadWords } from '../logic/clock-notes.ts';
import { differenceWords } from '../logic/slot-words.ts';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';
import { LanguageFact } from './language-fact.tsx';
import { RepeatFact } from './repeat-fact.tsx';
import { SeriesFact } from './series-fact.tsx';
import { ZonePicker } from './zone-picker.tsx';

/** Dates, the zone the times are in, the difference to the reader's, the series and the language. */
export function WhenPanel() {
  const { doc, readOnly, ownZone } = usePlan();
  const { now } = useServices();
  const [first, last] = useMeeting(({ days }) => [days[0]?.date, days.at(-1)?.date]);
  const zone = useMeeting((meeting) => meeting.meta.timeZone);
  const ahead = useMeeting(({ days }) => (zone === null ? '' : aheadWords(days, zone, ownZone)));
  const at = first && zone ? instantOf(first, 12 * 60, zone) : now();
  const label = t(first === last ? 'common.date' : 'plan.dates.label');
  const range =
    first && last
      ? first === last
        ? formatDate(first, 'weekday')
        : spell(first, last)
      : t('plan.dates.none');
  return (
    <Panel level={2} title={t('plan.details')} icon={<CalendarDays />} className={styles.details}>
      <ul className={styles.list}>
        <Fact name={label}>
          {readOnly || !first ? (
            <span className={styles.value}>{range}</span>
          ) : (
            <Popover
              label={label}
              trigger={
                <Button
                  variant="quiet"
                  className={styles.edit}
                  aria-label={t('plan.labelled', { label, value: range })}
                >
                  {range}
                </Button>
              }
            >
              {(close) => <DatesForm onDone={close} />}
            </Popover>
          )}
        </Fact>
        {first && <RepeatFact date={first} />}
        <Fact name={t('plan.zone.label')}>
          <ZonePicker
            label={t('plan.zone.meeting')}
            none={t('plan.zone.none')}
            description={t('plan.zone.hint')}
            zone={zone}
            at={at}
            onZone={(timeZone) => editMeta(doc, { timeZone })}
            readOnly={readOnly}
          />
        </Fact>
        {zone !== ownZone && (
          <Fact name={t('plan.zone.yours')}>
            <span className={styles.value}>{ownWords(zone, ownZone)}</span>
          </Fact>
        )}
        <SeriesFact />
        <LanguageFact />
      </ul>
    </Panel>
  );

  function ownWords(meeting: TimeZone | null, own: TimeZone): string {
    if (meeting === null) return zoneLabel(own, at);
    return `${zoneCity(own)}, ${ahead || differenceWords(zoneDifference(meeting, own, at))}`;
  }
}

/** "Tue 10 – Thu 12 March". */
function spell(first: Parameters<typeof formatDateRange>[0], last: typeof first): string {
  const omitsMonth = dateLocale() === 'en-GB' && first.slice(0, 7) === last.slice(0, 7);
  const start = omitsMonth ? formatDayOfMonth(first) : formatDate(first, 'short');
  return `${start} – ${formatDate(last, 'short')}`;
}

/** Moves the whole meeting: every day by as much as the first. */
function DatesForm({ onDone }: { readonly onDone: () => void }) {
  const { doc } = usePlan();
  const days = useMeeting((meeting) => meeting.days);
  const repeats = useMeeting(({ meta }) => meta.repeat !== undefined || meta.occurrence !== undefined);
  const first = days[0]?.date ?? null;
  const [text, setText] = useState<string>(first ?? '');
  const date = asCalendarDate(text);
  const shift = first && date ? daysBetween(first, date) : 0;
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (!date) return;
        doc.transact(() => {
          for (const day of days) editDay(doc, day.id, { date: addDays(day.date, shift) });
        }, LOCAL);
        announce(t('plan.move.toDate', { date: formatDate(date, 'weekday') }));
        onDone();
      }}
    >
      <TextField
        label={days.length > 1 ? t('plan.dates.firstDay') : t('common.date')}
        type="date"
        value={text}
        onChange={setText}
        autoFocus
        description={days.length > 1 ? t('plan.dates.moveHint', { count: days.length }) : undefined}
      />
      <Button type="submit" variant="primary" isDisabled={shift === 0}>
        {repeats ? t('plan.dates.moveOne') : t('plan.dates.move')}
      </Button>
    </form>
  );
}
