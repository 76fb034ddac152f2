import { useState } from 'react';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { dayPlan, plannedDay } from '../../../../session/meeting/agenda/day-plan.ts';
import { useMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../../../session/meeting/use-time-format.ts';
import { Form } from '../../../../ui/controls/form.tsx';
import { TextField } from '../../../../ui/controls/text-field.tsx';
import { parseShift } from '../../logic/shift-starts.ts';
import { useItemActs } from '../use-item-acts.ts';

/** Asks by how much items are to begin earlier or later, and says when the first of them then does. */
export function ShiftForm(props: { readonly items: readonly ItemId[]; readonly onDone: () => void }) {
  const { items, onDone } = props;
  const { shift } = useItemActs();
  const [text, setText] = useState('15');
  const [problem, setProblem] = useState('');
  const by = parseShift(text);
  const times = useTimeFormat();
  const start = useMeeting((meeting) => {
    const day = findItem(meeting.days, items[0] ?? null)?.day;
    const zone = meeting.meta.timeZone;
    const from = day && items[0] && (dayPlan(day, zone).slots.get(items[0])?.from ?? null);
    return day && typeof from === 'number' ? plannedDay(times, day).slot(from + (by ?? 0)) : '';
  });
  const submit = (minutes: number): void => {
    const refusal = shift(items, minutes);
    if (refusal === null) onDone();
    else setProblem(refusal);
  };
  return (
    <Form
      verb={t(by !== null && by < 0 ? 'plan.shift.earlier' : 'plan.shift.later')}
      onSubmit={by !== null && (() => submit(by))}
    >
      <TextField
        label={t('plan.shift.minutes')}
        value={text}
        onChange={(next) => {
          setText(next);
          setProblem('');
        }}
        error={problem}
        autoFocus
        description={by === null ? t('plan.shift.hint') : t('plan.shift.preview', { time: start })}
      />
    </Form>
  );
}
