// Text that becomes a field where it stands: click or Enter edits, Enter or leaving commits, Escape takes it back.
// While it is edited, changes from elsewhere do not replace what is being typed.

import { type ChangeEvent, type KeyboardEvent, useRef, useState } from 'react';
import { Button } from 'react-aria-components/Button';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { cx } from '../cx.ts';
import { whenComposed } from '../hold-typing.ts';
import styles from './inline-text.module.css';
import { useDraft } from './use-draft.ts';

export interface InlineTextProps {
  readonly label: string;
  readonly value: string;
  readonly onCommit: (text: string) => void;
  /** Called when Enter or Escape ends the edit. */
  readonly onKeyExit?: (() => void) | undefined;
  readonly placeholder?: string | undefined;
  readonly as?: 'h1' | 'h2' | 'h3' | 'span' | undefined;
  /** Shown below the field while it is edited. */
  readonly hint?: string | undefined;
  readonly multiline?: boolean | undefined;
  readonly readOnly?: boolean | undefined;
  /** Starts as a field with the cursor in it: for what has just been made. */
  readonly startEditing?: boolean | undefined;
  /** False for a value that must not take effect half typed. */
  readonly autosave?: boolean | undefined;
  readonly className?: string | undefined;
}

export function InlineText(props: InlineTextProps) {
  const { label, value, placeholder = '', as: Tag = 'span', className } = props;
  const [editing, setEditing] = useState(props.startEditing === true && !props.readOnly);
  const [returnFocus, setReturnFocus] = useState(false);
  if (props.readOnly) {
    return <Tag className={cx(className, !value && styles.placeholder)}>{value || placeholder}</Tag>;
  }
  if (editing) {
    return (
      <Tag className={className}>
        <Field
          {...props}
          onDone={(byKey) => {
            setReturnFocus(byKey);
            setEditing(false);
            if (byKey) props.onKeyExit?.();
          }}
        />
        {props.hint && <small className={styles.hint}>{props.hint}</small>}
      </Tag>
    );
  }
  return (
    <Tag className={className}>
      <Button
        aria-label={
          Tag === 'span'
            ? `${label}: ${value || placeholder || t('common.empty')}`
            : value || placeholder || label
        }
        onPress={() => setEditing(true)}
        // The field that had the focus is gone; without this the focus would fall to the page.
        autoFocus={returnFocus}
        className={cx(styles.shown, !value && styles.placeholder)}
      >
        {value || placeholder}
      </Button>
    </Tag>
  );
}

function Field(props: InlineTextProps & { readonly onDone: (byKey: boolean) => void }) {
  const [text, setText] = useState(props.value);
  const { value, onCommit, autosave = true } = props;
  const draft = useDraft({ value, autosave, onCommit: (tidy) => tidy !== value && onCommit(tidy) });
  const settled = useRef(false);
  const finish = (commit: boolean, byKey: boolean) => {
    if (settled.current) return;
    settled.current = true;
    if (commit) draft.commit();
    else draft.cancel();
    props.onDone(byKey);
  };
  const shared = {
    'aria-label': props.label,
    'aria-description': props.hint,
    value: text,
    placeholder: props.placeholder ?? '',
    className: styles.input,
    ref: focusOnMount,
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => {
      setText(target.value);
      draft.type(target.value);
    },
    // Looking something up in another window does not finish a value.
    onBlur: () => (autosave || document.hasFocus()) && finish(true, false),
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key === 'Enter' && !(props.multiline && event.shiftKey)) {
        event.preventDefault();
        finish(true, true);
      } else if (event.key === 'Escape') {
        event.stopPropagation();
        finish(false, true);
      }
    },
  };
  if (props.multiline) {
    // `rows` matters only in browsers without `field-sizing`.
    return <textarea rows={Math.max(3, text.split('\n').length)} {...shared} />;
  }
  return <input type="text" {...shared} />;
}

function focusOnMount(field: HTMLElement | null): Dispose {
  return whenComposed(() => field?.focus());
}
