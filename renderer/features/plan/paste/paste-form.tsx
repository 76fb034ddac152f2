import { type ClipboardEvent, type ReactNode, useState } from 'react';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { PasteProblem } from '../../../../shared/import/paste/paste-text.ts';
import { readCopied } from '../../../session/meeting/agenda/copied.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { clipboardText } from './clipboard-text.ts';
import styles from './paste.module.css';

export interface PasteFormProps {
  readonly label: string;
  readonly hint: string;
  /** `null` if the clipboard was too large to read. */
  readonly text: string | null;
  readonly onText: (text: string) => void;
  /** What can be pasted; shown while there is no text. */
  readonly about: string;
  readonly problems: Readonly<Record<PasteProblem, MessageKey>>;
  readonly problem: PasteProblem | null;
  /** What was understood, where there is no problem. */
  readonly children: ReactNode;
  readonly where?: ReactNode;
  /** "Add 3 items". */
  readonly verb: string;
  /** `null` while there is nothing to add. */
  readonly onAdd: (() => void) | null;
}

/** A text out of the clipboard beside what it means, and one press that adds it. */
export function PasteForm(props: PasteFormProps) {
  const { onAdd } = props;
  const text = props.text ?? '';
  const [isRefused, setRefused] = useState(props.text === null);
  const problem = isRefused ? 'too-long' : props.problem;
  const change = (typed: string): void => {
    setRefused(false);
    props.onText(typed);
  };
  const onPaste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const copied = readCopied(event.clipboardData);
    const pasted = clipboardText(copied);
    if (pasted === copied.text) return;
    event.preventDefault();
    const { selectionStart: from, selectionEnd: to } = event.currentTarget;
    if (pasted === null) setRefused(true);
    // Only `execCommand` keeps the field's undo, but it is slow for a long text.
    else if (pasted.length > 10_000 || !document.execCommand('insertText', false, pasted))
      change(text.slice(0, from ?? 0) + pasted + text.slice(to ?? 0));
  };
  return (
    <Form className={styles.form} onSubmit={onAdd}>
      <div className={styles.sides}>
        <TextField
          label={props.label}
          multiline
          rows={16}
          value={text}
          onChange={change}
          onPaste={onPaste}
          autoFocus
          placeholder={props.hint}
          className={styles.text}
          onKeyDown={(event) => {
            if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
              event.preventDefault();
              onAdd?.();
            }
          }}
        />
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls and may hold nothing else to focus */}
        <section aria-label={t('plan.paste.preview')} className={styles.understood} tabIndex={0}>
          {problem === null ? (
            props.children
          ) : text.trim() === '' && !isRefused ? (
            <p className={styles.quiet}>{props.about}</p>
          ) : (
            <Strip boxed tone="warn" role="status">
              {t(props.problems[problem])}
            </Strip>
          )}
        </section>
      </div>
      <div className={styles.foot}>
        {props.where}
        <Button type="submit" variant="primary" isDisabled={onAdd === null}>
          {props.verb}
        </Button>
      </div>
    </Form>
  );
}
