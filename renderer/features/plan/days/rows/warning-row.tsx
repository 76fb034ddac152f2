import { TriangleAlert } from 'lucide-react';
import type { DayFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { BlockId } from '../../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { Button } from '../../../../ui/controls/button.tsx';
import type { DayWarning } from '../../logic/warning.ts';
import { warningWords } from '../../logic/warning-words.ts';
import { usePlan } from '../../plan-context.tsx';
import styles from '../day-table.module.css';
import { WarningFixes } from './warning-fixes.tsx';

/** What does not fit, under the row it concerns, with ways out. It warns, it never forbids. */
export function WarningRow(props: {
  readonly warning: DayWarning;
  readonly format: DayFormat;
  readonly item: AgendaItem;
  readonly block: BlockId;
  readonly onLeave: (warning: DayWarning) => void;
}) {
  const { warning, format } = props;
  const { readOnly } = usePlan();
  return (
    <tr className={styles.warning} data-block={props.block}>
      <td className={styles.warningCell} colSpan={7}>
        <TriangleAlert aria-label={t('plan.warning.label')} />
        <span className={styles.warningText}>{warningWords(warning, format)}</span>
        {!readOnly && (
          <>
            <WarningFixes warning={warning} item={props.item} format={format} />
            <Button size="sm" variant="quiet" onPress={() => props.onLeave(warning)}>
              {t('plan.fix.ignore')}
            </Button>
          </>
        )}
      </td>
    </tr>
  );
}
