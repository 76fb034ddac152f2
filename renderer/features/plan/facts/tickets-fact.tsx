import { type ReactNode, use } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { TrackerDialogContext, useTickets } from '../../../ui/text/tickets.tsx';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';

export function TicketsFact(): ReactNode {
  const { readOnly } = usePlan();
  const { tracker } = useTickets();
  const open = use(TrackerDialogContext);
  if (readOnly && !tracker) return null;
  const label = t('tickets.title');
  const value = tracker ? new URL(tracker.prefix).host : t('tickets.open');
  return (
    <Fact name={label}>
      <Button
        variant="quiet"
        className={styles.edit}
        aria-label={t('plan.labelled', { label, value })}
        onPress={open}
      >
        {value}
      </Button>
    </Fact>
  );
}
