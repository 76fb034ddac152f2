import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { MAX_COMMENT } from '../../../shared/domain/comments/comment.ts';
import { typedMention } from '../../../shared/domain/comments/mentions.ts';
import { searchPeople } from '../../../shared/domain/people/person-search.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../controls/button.tsx';
import { TextField } from '../controls/text-field.tsx';
import type { Commenting } from './commenting.ts';
import styles from './comments.module.css';

const OFFERED = 5;

export interface CommentFormProps {
  readonly commenting: Commenting;
  readonly label: string;
  readonly verb: string;
  /** Names the place where its text waits until it is sent. */
  readonly field: string;
  readonly start?: string;
  readonly mayBeEmpty?: boolean;
  readonly autoFocus?: boolean;
  /** Above the field, and after the buttons. */
  readonly head?: ReactNode;
  readonly tools?: ReactNode;
  /** Shown when `onText` gives false. */
  readonly refusal?: string;
  /** False keeps the text: what it answers or changes is gone. */
  readonly onText: (text: string) => boolean;
  readonly onClose: () => void;
}

/** Enter sends, Shift Enter begins a new line, Escape closes it, and `@` offers people. */
export function CommentForm(props: CommentFormProps): ReactNode {
  const { useDraft, people } = props.commenting;
  const [[text = props.start ?? ''], keep] = useDraft(props.field);
  const input = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const list = useId();
  const [mention, setMention] = useState<{ typed: string; end: number; at: number } | null>(null);
  const [error, setError] = useState('');
  const offered = mention ? searchPeople(people, mention.typed).slice(0, OFFERED) : [];
  const chosen = offered[mention?.at ?? 0];
  const canSend = text.trim() !== '' || props.mayBeEmpty;
  // A browser puts the caret before the text that a field starts with.
  useEffect(() => {
    const field = input.current;
    if (field && field === document.activeElement)
      field.setSelectionRange(field.value.length, field.value.length);
  }, []);
  const close = (): void => {
    keep([]);
    props.onClose();
  };
  const send = (): void => {
    if (!canSend) return;
    setMention(null);
    if (props.onText(text.trim())) keep([]);
    else setError(props.refusal ?? t('comments.threadGone'));
  };
  const change = (next: string): void => {
    const end = input.current?.selectionEnd ?? next.length;
    const typed = typedMention(next.slice(0, end));
    keep([next]);
    setMention(typed === null ? null : { typed, end, at: 0 });
  };
  const insert = (name: string): void => {
    if (!mention) return;
    const head = `${text.slice(0, mention.end - mention.typed.length)}${name} `;
    flushSync(() => {
      keep([head + text.slice(mention.end)]);
      setMention(null);
    });
    input.current?.setSelectionRange(head.length, head.length);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, shiftKey, target } = event;
    const step = { ArrowDown: 1, ArrowUp: offered.length - 1 }[key];
    if (key === 'Escape') chosen ? setMention(null) : close();
    else if (mention && chosen && step !== undefined)
      setMention({ ...mention, at: (mention.at + step) % offered.length });
    else if (chosen && !shiftKey && (key === 'Enter' || key === 'Tab')) insert(chosen.name);
    else if (key === 'Enter' && !shiftKey && !(target instanceof HTMLButtonElement)) send();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div className={styles.form} data-own-keys onKeyDownCapture={onKeyDown}>
      {props.head}
      <TextField
        label={props.label}
        hideLabel
        multiline
        rows={2}
        inputRef={input}
        value={text}
        onChange={change}
        onBlur={() => setMention(null)}
        autoFocus={props.autoFocus ?? true}
        placeholder={t('comments.placeholder')}
        maxLength={MAX_COMMENT}
        error={error}
        className={styles.field}
        {...(chosen && { 'aria-controls': list, 'aria-activedescendant': `${list}-${chosen.id}` })}
      />
      {chosen && (
        <div id={list} role="listbox" aria-label={t('comments.people')} className={styles.people}>
          {offered.map(({ id, name }) => (
            <div
              key={id}
              id={`${list}-${id}`}
              role="option"
              tabIndex={-1}
              aria-selected={id === chosen.id}
              onMouseDown={(event) => {
                event.preventDefault();
                insert(name);
              }}
            >
              {name}
            </div>
          ))}
        </div>
      )}
      <div className={styles.acts}>
        <Button size="sm" isDisabled={!canSend} onPress={send}>
          {props.verb}
        </Button>
        <Button size="sm" variant="quiet" onPress={close}>
          {t('common.cancel')}
        </Button>
        {props.tools}
      </div>
    </div>
  );
}
