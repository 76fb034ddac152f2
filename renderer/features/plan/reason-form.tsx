import { useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import styles from './plan-view.module.css';

/** Asks why something does not take place; no reason is an answer too. */
export function ReasonForm(props: {
  readonly description: string;
  readonly verb: string;
  readonly onReason: (reason: string) => void;
}) {
  const [reason, setReason] = useState('');
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        props.onReason(reason.trim());
      }}
    >
      <TextField
        label={t('plan.reason')}
        value={reason}
        onChange={setReason}
        autoFocus
        description={props.description}
      />
      <div className={styles.formFoot}>
        <Button type="submit" variant="primary">
          {props.verb}
        </Button>
      </div>
    </form>
  );
}
