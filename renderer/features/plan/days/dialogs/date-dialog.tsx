import { useState } from 'react';
import type { CalendarDate } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { useMeetingCalendar } from '../../../../session/meeting/use-time-format.ts';
import { Button } from '../../../../ui/controls/button.tsx';
import { TextField } from '../../../../ui/controls/text-field.tsx';
import { Dialog } from '../../../../ui/overlays/dialog.tsx';
import { asCalendarDate } from '../../logic/calendar-date.ts';
import styles from '../../plan-view.module.css';

/** Asks for the date of a day. */
export function DateDialog(props: {
  readonly isOpen: boolean;
  readonly date: CalendarDate;
  readonly onClose: () => void;
  readonly onDate: (date: CalendarDate) => void;
}) {
  const { isOpen, onClose } = props;
  return (
    <Dialog title={t('plan.date.title')} size="sm" isOpen={isOpen} onClose={onClose}>
      <DateForm {...props} />
    </Dialog>
  );
}

function DateForm(props: {
  readonly date: CalendarDate;
  readonly onClose: () => void;
  readonly onDate: (date: CalendarDate) => void;
}) {
  const [text, setText] = useState<string>(props.date);
  const date = asCalendarDate(text);
  const calendar = useMeetingCalendar();
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (!date) return;
        props.onDate(date);
        props.onClose();
      }}
    >
      <TextField
        label={calendar(props.date).labelDate(t('common.date'))}
        type="date"
        value={text}
        onChange={setText}
        autoFocus
        description={date ? calendar(date).date('weekday') : t('plan.date.hint')}
      />
      <p>
        <Button type="submit" variant="primary" isDisabled={!date}>
          {t('common.save')}
        </Button>
      </p>
    </form>
  );
}
