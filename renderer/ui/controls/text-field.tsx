import { type KeyboardEvent, type Ref, useState } from 'react';
import { FieldError } from 'react-aria-components/FieldError';
import { Input } from 'react-aria-components/Input';
import { Label } from 'react-aria-components/Label';
import { Text } from 'react-aria-components/Text';
import { TextArea } from 'react-aria-components/TextArea';
import {
  TextField as RacTextField,
  type TextFieldProps as RacTextFieldProps,
} from 'react-aria-components/TextField';
import { t } from '../../../shared/i18n/translate.ts';
import { cx } from '../cx.ts';
import { useUnsubmittedInDialog } from '../editing/use-draft.ts';
import { usePromptFocus } from '../late-focus.ts';
import styles from './field.module.css';

export interface TextFieldProps
  extends Omit<
    RacTextFieldProps,
    'className' | 'style' | 'children' | 'aria-label' | 'isInvalid' | 'onKeyDown'
  > {
  readonly label: string;
  readonly hideLabel?: boolean | undefined;
  readonly description?: string | undefined;
  /** What is wrong and what to do; '' and undefined are no error. */
  readonly error?: string | undefined;
  readonly placeholder?: string | undefined;
  readonly multiline?: boolean | undefined;
  readonly rows?: number | undefined;
  readonly className?: string | undefined;
  readonly inputRef?: Ref<HTMLInputElement & HTMLTextAreaElement> | undefined;
  readonly onKeyDown?: ((event: KeyboardEvent<HTMLInputElement | HTMLTextAreaElement>) => void) | undefined;
}

export function TextField(props: TextFieldProps) {
  const {
    label,
    hideLabel,
    description,
    error,
    placeholder,
    multiline,
    rows,
    className,
    inputRef,
    onKeyDown,
    maxLength = Number.POSITIVE_INFINITY,
    onChange,
    ...rest
  } = props;
  // The browser's own limit would cut a paste without a word. This is the value that stayed when an edit was refused.
  const [refusedAt, setRefusedAt] = useState<string | null>(null);
  const change = (next: string): void => {
    const { value = '' } = props;
    const isTooLong = next.length > Math.max(maxLength, value.length);
    setRefusedAt(isTooLong ? value : null);
    if (!isTooLong) onChange?.(next);
  };
  const onInput = useUnsubmittedInDialog(props.value);
  const box = usePromptFocus(props.autoFocus);
  const control = {
    onInput,
    className: styles.control ?? '',
    ...(placeholder !== undefined && { placeholder }),
    ...(inputRef && { ref: inputRef }),
    ...(onKeyDown && { onKeyDown }),
  };
  return (
    <RacTextField
      ref={box}
      {...rest}
      onChange={change}
      {...(hideLabel && { 'aria-label': label })}
      isInvalid={Boolean(error)}
      className={cx(styles.field, className)}
    >
      {!hideLabel && <Label className={styles.label}>{label}</Label>}
      {multiline ? <TextArea {...control} rows={rows ?? 3} /> : <Input {...control} />}
      {description && (
        <Text slot="description" className={styles.description ?? ''}>
          {description}
        </Text>
      )}
      {refusedAt === props.value && (
        <span role="alert" className={styles.error}>
          {t('common.maxLength', { count: maxLength })}
        </span>
      )}
      <FieldError className={styles.error ?? ''}>{error}</FieldError>
    </RacTextField>
  );
}
