import { type ReactNode, useState } from 'react';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { skipOccurrence } from '../../../../shared/doc/commands/recurrence.ts';
import { dateLocale, formatDate } from '../../../../shared/domain/calendar/display.ts';
import {
  advance,
  describeRecurrence,
  formatRecurrence,
  MAX_WEEKS,
  monthlyRules,
  parseRecurrence,
  type Recurrence,
} from '../../../../shared/domain/series/recurrence.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t, translate } from '../../../../shared/i18n/translate.ts';
import { useMeetings } from '../../../session/library/use-meetings.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { newSeriesName } from '../../../session/series/next-defaults.ts';
import { Button } from '../../../ui/button.tsx';
import { Popover } from '../../../ui/popover.tsx';
import { Select } from '../../../ui/select.tsx';
import { TextField } from '../../../ui/text-field.tsx';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';

export function RepeatFact({ date }: { readonly date: CalendarDate }): ReactNode {
  const { readOnly } = usePlan();
  const meta = useMeeting((meeting) => meeting.meta);
  if (meta.template) return null;
  const rule = parseRecurrence(meta.repeat);
  const text = rule ? translate(describeRecurrence(rule, dateLocale())) : t('plan.repeat.never');
  return (
    <Fact name={t('plan.repeat.label')}>
      {readOnly ? (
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
          {(close) => <RepeatForm date={date} current={rule} onDone={close} />}
        </Popover>
      )}
    </Fact>
  );
}

function RepeatForm(props: {
  readonly date: CalendarDate;
  readonly current: Recurrence | null;
  readonly onDone: () => void;
}): ReactNode {
  const { date, current, onDone } = props;
  const { doc, read, undoable } = usePlan();
  const meetings = useMeetings() ?? [];
  const hasStarted = useMeeting(({ run }) => run.length > 0);
  const weekly: Recurrence = { anchor: date, kind: 'weekly', n: 1 };
  const rules = [weekly, { ...weekly, n: 2 }, ...monthlyRules(date), current ?? weekly];
  const labels = new Map(
    rules.map((each) => [formatRecurrence(each), translate(describeRecurrence(each, dateLocale()))]),
  );
  labels.set('custom', t('plan.repeat.custom')).set('never', t('plan.repeat.never'));
  const [choice, setChoice] = useState(formatRecurrence(current ?? weekly));
  const [weeks, setWeeks] = useState('3');
  const rule = parseRecurrence(
    choice === 'custom' ? formatRecurrence({ ...weekly, n: Number(weeks) }) : choice,
  );
  const isValid = rule !== null || choice === 'never';
  const save = (): void => {
    const { meta, publications } = read();
    const needsName = rule && meta.series === '' && publications.length === 0;
    editMeta(doc, {
      repeat: rule ? formatRecurrence(rule) : '',
      ...(needsName && { series: newSeriesName(meta.title, meetings) }),
    });
    onDone();
  };
  const skip = (): void => {
    undoable(t('plan.repeat.skipped', { date: formatDate(date, 'short') }), () => skipOccurrence(doc));
    onDone();
  };
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (isValid) save();
      }}
    >
      <Select
        label={t('plan.repeat.frequency')}
        items={[...labels].map(([id, label]) => ({ id, label }))}
        value={choice}
        onChange={setChoice}
      />
      {choice === 'custom' && (
        <TextField
          label={t('plan.repeat.weeks')}
          inputMode="numeric"
          value={weeks}
          onChange={setWeeks}
          error={isValid ? '' : t('plan.repeat.weeksInvalid', { max: MAX_WEEKS })}
        />
      )}
      <p aria-live="polite">
        {rule && t('plan.repeat.next', { date: formatDate(advance(rule, date).anchor, 'weekday') })}
      </p>
      <Button type="submit" variant="primary" isDisabled={!isValid}>
        {t('common.save')}
      </Button>
      {current && !hasStarted && (
        <Button onPress={skip}>{t('plan.repeat.skip', { date: formatDate(date, 'short') })}</Button>
      )}
    </form>
  );
}
