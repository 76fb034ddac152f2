import { t } from '../../../shared/i18n/translate.ts';
import { TextField, type TextFieldProps } from './text-field.tsx';

/** Asks who one is: the same words wherever it is asked. */
export function NameField(
  props: Pick<
    TextFieldProps,
    | 'value'
    | 'onChange'
    | 'onBlur'
    | 'onKeyDown'
    | 'inputRef'
    | 'error'
    | 'autoFocus'
    | 'className'
    | 'description'
  >,
) {
  return (
    <TextField
      label={t('common.yourName')}
      description={t('common.yourNameHint')}
      maxLength={120}
      autoComplete="name"
      {...props}
    />
  );
}
