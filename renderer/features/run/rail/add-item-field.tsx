import { memo, type ReactNode, useState } from 'react';
import type { DayId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useKeptEntry } from '../../../session/meeting/saving/use-kept-entry.ts';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import styles from './rail.module.css';
import { useAgendaEdits } from './use-agenda-edits.ts';

/** Memoised: the agenda around it renders again as time passes. */
export const AddItemField = memo(function AddItemField({ day }: { readonly day: DayId }): ReactNode {
  const { add } = useAgendaEdits();
  const [[text = ''], setLines] = useKeptEntry(day);
  const [problem, setProblem] = useState('');
  const submit = (): void => {
    const refusal = text.trim() === '' ? null : add(day, text);
    setProblem(refusal ?? '');
    if (refusal === null) setLines([]);
  };
  return (
    <Form className={styles.add} onSubmit={submit}>
      <TextField
        label={t('run.newItem')}
        hideLabel
        placeholder={t('run.newItemHint')}
        value={text}
        error={problem}
        onChange={(typed) => {
          setLines([typed]);
          setProblem('');
        }}
      />
    </Form>
  );
});
