import { memo, type ReactNode, useState } from 'react';
import type { DayId } from '../../../shared/domain/ids.ts';
import { TextField } from '../../ui/text-field.tsx';
import styles from './rail.module.css';
import { useAgendaEdits } from './use-agenda-edits.ts';

/** Memoised: the agenda around it renders again as time passes. */
export const AddItemField = memo(function AddItemField({ day }: { readonly day: DayId }): ReactNode {
  const { add } = useAgendaEdits();
  const [text, setText] = useState('');
  return (
    <form
      className={styles.add}
      onSubmit={(event) => {
        event.preventDefault();
        if (text.trim() !== '') add(day, text);
        setText('');
      }}
    >
      <TextField
        label="New agenda item"
        hideLabel
        placeholder="Add an item, e.g. Budget 10m"
        value={text}
        onChange={setText}
      />
    </form>
  );
});
