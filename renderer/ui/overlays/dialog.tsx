import { X } from 'lucide-react';
import { type ReactNode, useEffect, useId, useState } from 'react';
import { Dialog as RacDialog } from 'react-aria-components/Dialog';
import { Heading } from 'react-aria-components/Heading';
import { Modal, ModalOverlay } from 'react-aria-components/Modal';
import { t } from '../../../shared/i18n/translate.ts';
import type { ButtonProps } from '../controls/button.tsx';
import { Button, IconButton } from '../controls/button.tsx';
import { Form } from '../controls/form.tsx';
import { cx } from '../cx.ts';
import { PanelBoundary } from '../error-boundaries.tsx';
import styles from './dialog.module.css';

export interface DialogProps {
  readonly title: string;
  readonly isOpen?: boolean | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
  readonly footer?: ReactNode;
  /** The primary button, which follows `footer` and Cancel. */
  readonly action?: ButtonProps & { readonly label: string };
  readonly size?: 'sm' | 'md' | 'lg' | 'xl' | 'full' | undefined;
  /** `alertdialog` for the few that ask before something is lost. */
  readonly role?: 'dialog' | 'alertdialog' | undefined;
  /** No head and no padding, near the top of the window: the command palette. The title stays as its name. */
  readonly bare?: boolean | undefined;
}

const OPEN_POPOVER = '[data-placement][role=dialog]:not([data-exiting], [inert] *)';

/** Traps focus, gives it back, closes on Escape and on a press beside it. */
export function Dialog(props: DialogProps) {
  const { title, size = 'md', isOpen = true, bare, footer, action } = props;
  return (
    <ModalOverlay
      isOpen={isOpen}
      onOpenChange={(open) => !open && props.onClose()}
      isDismissable={props.role !== 'alertdialog'}
      className={cx(styles.scrim, bare && styles.top)}
    >
      <ReturnFocus />
      <Modal data-modal className={cx(styles.modal, styles[size])}>
        <RacDialog ref={keepFocus} className={styles.dialog ?? ''} role={props.role ?? 'dialog'}>
          {bare ? (
            <>
              {/* Orca moves silently to a dialog's first content, so that must not be the focused field. */}
              <Heading slot="title" level={2} className="visually-hidden">
                {title}
              </Heading>
              <PanelBoundary>{props.children}</PanelBoundary>
            </>
          ) : (
            <>
              <div className={styles.head}>
                <Heading slot="title" level={2}>
                  {title}
                </Heading>
                <IconButton
                  label={t('common.close')}
                  icon={<X size={16} />}
                  hideTooltip
                  onPress={() => props.onClose()}
                />
              </div>
              <div className={styles.body}>
                <PanelBoundary>{props.children}</PanelBoundary>
              </div>
              {(footer || action) && (
                <div className={styles.foot}>
                  {footer}
                  {action && (
                    <>
                      <Button onPress={() => props.onClose()}>{t('common.cancel')}</Button>
                      <Button variant="primary" {...action}>
                        {action.label}
                      </Button>
                    </>
                  )}
                </div>
              )}
            </>
          )}
        </RacDialog>
      </Modal>
    </ModalOverlay>
  );
}

/** A dialog whose content is one form. Its primary button is disabled while `onSubmit` is false. */
export function FormDialog(
  props: DialogProps & {
    readonly verb: string;
    readonly onSubmit: (() => unknown) | false;
    readonly className: string | undefined;
  },
): ReactNode {
  const { verb: label, onSubmit, className, children, ...dialog } = props;
  const form = useId();
  return (
    <Dialog {...dialog} action={{ label, type: 'submit', form, isDisabled: !onSubmit }}>
      <Form id={form} className={className} onSubmit={onSubmit} noValidate>
        {children}
      </Form>
    </Dialog>
  );
}

/**
 * React Aria gives the focus back a frame late, and a typist's next keys would be lost. A menu over which the dialog opened
 * may not get it back at all, and would not close on Escape.
 */
function ReturnFocus(): null {
  const [opener] = useState(() => document.activeElement);
  useEffect(() => {
    const focus = (): void => {
      if (document.activeElement !== document.body) return;
      const popover = document.querySelector<HTMLElement>(OPEN_POPOVER);
      const returns =
        opener instanceof HTMLElement && (opener.isContentEditable || popover?.contains(opener));
      const target = returns ? opener : popover;
      target?.focus({ preventScroll: true });
    };
    // By then the page is no longer inert.
    return () => queueMicrotask(focus);
  }, [opener]);
  return null;
}

/**
 * What has the focus may go away, as a button that has done its work: then Esc would be pressed outside the dialog. A list
 * that was opened is no part of the dialog, and gives the focus back itself, but only with the next frame.
 */
function keepFocus(dialog: HTMLElement | null): (() => void) | undefined {
  if (!dialog) return undefined;
  let last = document.activeElement;
  const note = () => {
    last = document.activeElement;
  };
  const changed = new MutationObserver(() => {
    if (document.activeElement === document.body && !last?.isConnected) dialog.focus({ preventScroll: true });
  });
  const forwardEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || event.target !== document.body || dialog.closest('[inert]')) return;
    event.stopImmediatePropagation();
    dialog.dispatchEvent(new KeyboardEvent(event.type, event));
  };
  dialog.addEventListener('focusin', note);
  document.addEventListener('keydown', forwardEscape, true);
  changed.observe(dialog, { subtree: true, childList: true });
  return () => {
    dialog.removeEventListener('focusin', note);
    document.removeEventListener('keydown', forwardEscape, true);
    changed.disconnect();
  };
}
