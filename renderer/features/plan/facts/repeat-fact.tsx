import { type ReactNode, useState } from 'react';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { skipOccurrence } from '../../../../shared/doc/commands/recurrence.ts';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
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
import { useMeeting } from '../../../session/meeting-context.tsx';
import { newSeriesName } from '../../../session/series/next-defaults.ts';
import { useMeetings } from '../../../session/use-meetings.ts';
import { Button } from '../../../ui/button.tsx';
import { Popover } from '../../../ui/popover.tsx';
import { Select } from '../../../ui/select.tsx';
import { TextField } from '../../../ui/text-field.tsx';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';

const NEVER = 'Does not repeat';

export function RepeatFact({ date }: { readonly date: CalendarDate }): ReactNode {
  const { readOnly } = usePlan();
  const meta = useMeeting((meeting) => meeting.meta);
  if (meta.template) return null;
  const rule = parseRecurrence(meta.repeat);
  const text = rule ? describeRecurrence(rule) : NEVER;
  return (
    <Fact name="Repeat">
      {readOnly ? (
        <span className={styles.value}>{text}</span>
      ) : (
        <Popover
          label="Repeat"
          trigger={
            <Button variant="quiet" className={styles.edit} aria-label={`Repeat: ${text}`}>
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
  const labels = new Map(rules.map((each) => [formatRecurrence(each), describeRecurrence(each)]));
  labels.set('custom', 'Every few weeks…').set('never', NEVER);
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
    undoable(`Skipped ${formatDate(date, 'short')}`, () => skipOccurrence(doc));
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
        label="How often"
        items={[...labels].map(([id, label]) => ({ id, label }))}
        value={choice}
        onChange={setChoice}
      />
      {choice === 'custom' && (
        <TextField
          label="Weeks between meetings"
          inputMode="numeric"
          value={weeks}
          onChange={setWeeks}
          error={isValid ? '' : `Enter a number from 1 to ${MAX_WEEKS}.`}
        />
      )}
      <p aria-live="polite">
        {rule &&
          `Next: ${formatDate(advance(rule, date).anchor, 'weekday')}. It is created when this meeting is over.`}
      </p>
      <Button type="submit" variant="primary" isDisabled={!isValid}>
        Save
      </Button>
      {current && !hasStarted && <Button onPress={skip}>Skip {formatDate(date, 'short')}</Button>}
    </form>
  );
}
