import { useState } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import type { Place, TypedWords } from '../../../../shared/import/corrections/corrections.ts';
import { oneLine } from '../../../../shared/import/tree/html-text.ts';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { EditDialog } from './edit-dialog.tsx';

export function WordsDialog(props: {
  readonly place: Place;
  readonly onSave: (words: TypedWords) => void;
  readonly onClose: () => void;
}) {
  const { place } = props;
  const [typed, setTyped] = useState(place.words);
  const text = oneLine(typed);
  const save = () => text !== place.words && props.onSave({ place, text });
  return (
    <EditDialog title={t('import.editWords')} canSave={text !== ''} onSave={save} onClose={props.onClose}>
      <TextField
        label={t('import.role.text')}
        value={typed}
        onChange={setTyped}
        multiline
        autoFocus
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || text === '') return;
          event.preventDefault();
          save();
          props.onClose();
        }}
      />
    </EditDialog>
  );
}
