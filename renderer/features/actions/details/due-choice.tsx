import { addDays } from '../../../../shared/domain/calendar/zones.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { DateField } from '../../../ui/controls/date-field.tsx';
import styles from '../table/register-table.module.css';

/** A date field, and the dates most often meant. */
export function DueChoice(props: {
  readonly due: CalendarDate | null;
  readonly today: CalendarDate;
  readonly onChange: (due: CalendarDate | null) => void;
  readonly onClose: () => void;
}) {
  const { due, today, onChange, onClose } = props;
  const choose = (next: CalendarDate | null) => {
    onChange(next);
    onClose();
  };
  return (
    <div className={styles.due}>
      <DateField label={t('actions.dueDate')} hideLabel value={due} onChange={onChange} onEnter={onClose} />
      <div className={styles.quick}>
        <Button size="sm" onPress={() => choose(addDays(today, 7))}>
          {t('actions.inAWeek')}
        </Button>
        <Button size="sm" onPress={() => choose(addDays(today, 14))}>
          {t('actions.inTwoWeeks')}
        </Button>
        <Button size="sm" variant="quiet" onPress={() => choose(null)}>
          {t('actions.noDate')}
        </Button>
      </div>
    </div>
  );
}
