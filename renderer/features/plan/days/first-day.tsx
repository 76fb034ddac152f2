// A meeting without a day: what is asked first, and all that is asked, is when it is. The cursor then waits in the line
// that takes the first item.

import { CalendarDays, ClipboardPaste } from 'lucide-react';
import { use, useState } from 'react';
import { addDays } from '../../../../shared/domain/calendar/zones.ts';
import type { DayId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { NOTHING_COPIED, PasteAgendaContext } from '../../../session/meeting/agenda/copied.ts';
import { useMeetingCalendar } from '../../../session/meeting/use-time-format.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { Empty } from '../../../ui/display/empty.tsx';
import { holdTyping } from '../../../ui/hold-typing.ts';
import { asCalendarDate } from '../logic/calendar-date.ts';
import { usePlan } from '../plan-context.tsx';
import styles from './first-day.module.css';
import { useAddDays } from './use-add-days.ts';

const LENGTHS = ['1', '2', '3', '4', '5', '6', '7'];

export function FirstDay({ onDay }: { readonly onDay: (day: DayId) => void }) {
  const { readOnly } = usePlan();
  return (
    <Empty
      icon={<CalendarDays />}
      title={readOnly ? t('plan.dates.none') : t('plan.dates.question')}
      text={readOnly ? undefined : t('plan.dates.changeLater')}
      action={!readOnly && <FirstDayForm onDay={onDay} />}
    />
  );
}

function FirstDayForm({ onDay }: { readonly onDay: (day: DayId) => void }) {
  const { addFrom, next } = useAddDays();
  const paste = use(PasteAgendaContext);
  const [text, setText] = useState<string>(next);
  const [length, setLength] = useState('1');
  const date = asCalendarDate(text);
  const count = Number(length);
  const calendar = useMeetingCalendar();
  const submit = (): void => {
    if (!date) return;
    holdTyping();
    onDay(addFrom(date, count));
    requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-cell="quick"]')?.focus());
  };
  return (
    <Form className={styles.form} onSubmit={submit}>
      <div className={styles.fields}>
        <TextField
          label={t(count === 1 ? 'common.date' : 'plan.dates.firstDay')}
          type="date"
          value={text}
          onChange={setText}
        />
        <Select
          label={t('plan.dates.length')}
          items={LENGTHS.map((id) => ({ id, label: t('plan.dates.dayCount', { count: Number(id) }) }))}
          value={length}
          onChange={setLength}
        />
      </div>
      <p className={styles.said} aria-live="polite">
        {date &&
          (count === 1
            ? calendar(date).date('weekday')
            : t('plan.range', {
                from: calendar(date).bare.date('weekday'),
                to: calendar(addDays(date, count - 1)).date('weekday'),
              }))}
      </p>
      <div className={styles.acts}>
        <Button type="submit" variant="primary" isDisabled={!date}>
          {count === 1 ? t('plan.dates.set') : t('plan.dates.addDays', { count })}
        </Button>
        <Button
          variant="quiet"
          icon={<ClipboardPaste />}
          onPress={() => paste({ day: null, copied: NOTHING_COPIED })}
        >
          {t('plan.paste.open')}
        </Button>
      </div>
    </Form>
  );
}
