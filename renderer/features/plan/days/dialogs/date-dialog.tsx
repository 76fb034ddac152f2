import { useState } from 'react';
import { formatDate } from '../../../../../shared/domain/calendar/display.ts';
import type { CalendarDate } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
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
        label={t('common.date')}
        type="date"
        value={text}
        onChange={setText}
        autoFocus
        description={date ? formatDate(date, 'weekday') : t('plan.date.hint')}
      />
      <p>
        <Button type="submit" variant="primary" isDisabled={!date}>
          {t('common.save')}
        </Button>
      </p>
    </form>
  );
}
