// A cell of a table that becomes a field where it stands: Enter, F2 or a click edits; Enter commits and stays, Tab
// commits and goes on, Escape takes back. A text that cannot be read keeps the field open and says why.

import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { cx } from '../../ui/cx.ts';
import { useDraft } from '../../ui/editing/use-draft.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { TicketText, useTicketsIn } from '../../ui/text/tickets.tsx';
import styles from './edit-cell.module.css';

export interface EditCellProps {
  /** Name of the column, for moving up and down between the same cells of rows. */
  readonly cell: string;
  /** What is edited: "Start of Recovery rehearsals". */
  readonly label: string;
  /** The cell as read aloud at rest. Who speaks to the computer says what is seen: that has to be in it. */
  readonly spoken: string;
  /** What stands in the field when it opens. */
  readonly value: string;
  readonly children: ReactNode;
  /** May return what is wrong with the text, as a string, instead of storing it. */
  readonly onCommit: (text: string) => unknown;
  /** Backspace or Delete where there is nothing to delete. */
  readonly onClear?: (() => void) | undefined;
  readonly readOnly?: boolean | undefined;
  readonly placeholder?: string | undefined;
  /** False for a value that must not take effect half typed, and for any that `onCommit` may refuse. */
  readonly autosave?: boolean | undefined;
  readonly startEditing?: boolean | undefined;
  /** Where Enter leads from a cell that started in editing, in place of the cell. */
  readonly findNext?: (() => HTMLElement | null) | undefined;
  /** Enter has saved a cell that was opened with a pointer. This moves the focus on. */
  readonly onEnterAfterClick?: (() => void) | undefined;
  /** The field is closed again, whether or not it changed anything. */
  readonly onClosed?: (() => void) | undefined;
  readonly className?: string | undefined;
}

export function EditCell(props: EditCellProps) {
  const [editing, setEditing] = useState(props.startEditing === true && !props.readOnly);
  const button = useRef<HTMLButtonElement>(null);
  const takeFocus = useRef(false);
  const isFirstEdit = useRef(editing);
  const wasClicked = useRef(false);
  useEffect(() => {
    if (editing || !takeFocus.current) return;
    takeFocus.current = false;
    button.current?.focus();
  }, [editing]);

  if (editing) {
    const close = (byKey: boolean, isEntered: boolean) => {
      const next = isEntered && isFirstEdit.current ? props.findNext?.() : null;
      isFirstEdit.current = false;
      const goOn = isEntered && wasClicked.current ? props.onEnterAfterClick : undefined;
      wasClicked.current = false;
      takeFocus.current = byKey && !next && !goOn;
      goOn?.();
      next?.focus();
      setEditing(false);
      props.onClosed?.();
    };
    return <Field {...props} onClose={close} />;
  }
  if (props.readOnly) return <ReadOnlyCell {...props} />;
  return (
    <button
      ref={button}
      type="button"
      data-cell={props.cell}
      // No hidden text beside what is seen: each would be one more thing to lay out and paint when an item moves.
      aria-label={props.spoken}
      className={cx(styles.cell, props.value === '' && styles.empty, props.className)}
      onClick={({ detail, currentTarget }) => {
        // A key or a screen reader clicks too, but with no pointer over the cell.
        wasClicked.current =
          detail > 0 && (currentTarget.matches(':hover') || matchMedia('(hover: none)').matches);
        setEditing(true);
      }}
      onKeyDown={(event) => {
        if (event.key === 'F2') setEditing(true);
        if ((event.key === 'Backspace' || event.key === 'Delete') && props.onClear) {
          event.preventDefault();
          props.onClear();
        }
      }}
    >
      {props.children}
    </button>
  );
}

function ReadOnlyCell({ children, spoken, className }: EditCellProps): ReactNode {
  const text = typeof children === 'string' ? children : '';
  const hasLinks = useTicketsIn(text).length > 0;
  return (
    <span className={cx(styles.cell, styles.still, className)}>
      {hasLinks || text === spoken ? (
        <span>
          <TicketText text={text} />
        </span>
      ) : (
        <>
          <span aria-hidden>{children}</span>
          <span className="visually-hidden">{spoken}</span>
        </>
      )}
    </span>
  );
}

function Field(props: EditCellProps & { readonly onClose: (byKey: boolean, isEntered: boolean) => void }) {
  const [text, setText] = useState(props.value);
  const [problem, setProblem] = useState<string | null>(null);
  const settled = useRef(false);
  const { value, onCommit, autosave = true } = props;
  const draft = useDraft({ value, onCommit, autosave });
  const input = useRef<HTMLInputElement>(null);
  const problemId = useId();
  useEffect(() => {
    input.current?.focus();
    input.current?.select();
  }, []);

  const settle = (byKey: boolean, isEntered = false) => {
    draft.cancel();
    settled.current = true;
    props.onClose(byKey, isEntered);
  };
  const commit = (byKey: boolean) => {
    if (settled.current) return;
    const wrong = draft.commit();
    if (wrong === null) {
      settle(byKey, byKey);
    } else if (byKey) {
      setProblem(wrong);
    } else {
      announce(t('plan.notSaved', { problem: wrong }));
      settle(false);
    }
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Enter') {
      event.preventDefault();
      commit(true);
    } else if (event.key === 'Escape') {
      event.stopPropagation();
      settle(true);
    } else if (event.key === 'Backspace' && text === '' && props.onClear) {
      event.preventDefault();
      settle(true);
      props.onClear();
    }
  };
  return (
    <span className={cx(styles.field, props.className)}>
      <input
        ref={input}
        type="text"
        data-cell={props.cell}
        className={styles.input}
        aria-label={props.label}
        aria-invalid={problem !== null}
        aria-describedby={problem === null ? undefined : problemId}
        placeholder={props.placeholder}
        value={text}
        onChange={(event) => {
          draft.type(event.target.value);
          setText(event.target.value);
          setProblem(null);
        }}
        // Looking something up in another window does not finish a value.
        onBlur={() => (autosave || document.hasFocus()) && commit(false)}
        onKeyDown={onKeyDown}
      />
      {problem !== null && (
        <span id={problemId} role="alert" className={styles.problem}>
          {problem}
        </span>
      )}
    </span>
  );
}
