import { useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { Form } from '../../ui/controls/form.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';

/** Asks why something does not take place; no reason is an answer too. */
export function ReasonForm(props: {
  readonly description: string;
  readonly verb: string;
  readonly onReason: (reason: string) => void;
}) {
  const [reason, setReason] = useState('');
  return (
    <Form verb={props.verb} onSubmit={() => props.onReason(reason.trim())}>
      <TextField
        label={t('plan.reason')}
        value={reason}
        onChange={setReason}
        autoFocus
        description={props.description}
      />
    </Form>
  );
}
