// Short messages at the foot of the window: what was done, and its undo for ten seconds. The time stands still while a
// toast is hovered or holds the focus. Nothing that must be acted on is a toast.
// During a meeting and in a low window they show one at a time, the newest first; the time of the others stands still.
// Outside a meeting, which has its own history, Ctrl Z presses the newest Undo.

import { Check, TriangleAlert, X } from 'lucide-react';
import { type ReactNode, useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { useListen } from '../../stores/listen.ts';
import { createRequiredContext } from '../../stores/required-context.ts';
import { Button, IconButton } from '../controls/button.tsx';
import { bindKeys } from '../keyboard/bind-keys.ts';
import { keyNames } from '../keyboard/kbd.tsx';
import { hasTextFocus } from '../keyboard/text-focus.ts';
import { currentTurn, notices } from '../notices/notice-store.ts';
import { useFloatingToasts, useToastHeight } from '../notices/use-floating.ts';
import { useLowWindow } from '../window-size.ts';
import { announce } from './live-region.tsx';
import styles from './toast.module.css';
import { afterTime, visibleToasts, withToast } from './toast-queue.ts';

const SHOWN_FOR = 10_000;
const TICK = 250;

export interface ToastMessage {
  readonly text: string;
  readonly undo?: (() => void) | undefined;
  /** A button other than Undo. */
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
  readonly tone?: 'neutral' | 'ok' | 'warn' | undefined;
  /** A message takes the place of an older one on the same subject, whose undo would take back too much. */
  readonly subject?: string | undefined;
  /** Screen readers hear of the same change in another way. */
  readonly isSilent?: boolean | undefined;
}

export interface Toasts {
  readonly show: (message: ToastMessage) => void;
  /** Takes away what is shown on a subject, because it can no longer be acted on. */
  readonly drop: (subject: string) => void;
}

interface Shown extends ToastMessage {
  readonly key: number;
  readonly left: number;
}

export const [ToastContext, useToasts] = createRequiredContext<Toasts>('ToastContext');

export function ToastProvider(props: { readonly children: ReactNode }) {
  const [shown, setShown] = useState<readonly Shown[]>([]);
  const [latest, setLatest] = useState<number | null>(null);
  // Ctrl Z outlasts its toast until the user goes elsewhere, because hearing a message can take most of its time.
  const [lastOffer, setLastOffer] = useState<Shown | null>(null);
  const hasHistory = useStore(notices, ({ area }) => area !== null);
  const [region, setRegion] = useState<HTMLElement | null>(null);
  const meetingArea = useStore(notices, ({ area, isInMeeting }) => (isInMeeting ? area : null));
  const turn = useStore(notices, currentTurn);
  const hasNotice = useStore(notices, ({ pending }) => pending.length > 0);
  const held = useRef(false);
  const nextKey = useRef(0);

  const show = useCallback((message: ToastMessage) => {
    const key = nextKey.current++;
    const toast = { ...message, key, left: SHOWN_FOR };
    const takesKey = notices.getState().area === null;
    setShown((list) => withToast(list, toast));
    setLatest(key);
    setLastOffer(takesKey && message.undo ? toast : null);
    if (message.isSilent) return;
    const hint = { text: message.text.replace(/\.$/, ''), keys: keyNames('Ctrl Z') };
    if (!message.undo) announce(message.text);
    else announce(takesKey ? t('common.toast.undoKey', hint) : t('common.toast.undoHint', hint));
  }, []);
  const remove = useCallback((gone: (toast: Shown) => boolean) => {
    // What is removed takes its focus and hover with it and sends no leave event.
    held.current = false;
    setShown((list) => list.filter((toast) => !gone(toast)));
    setLastOffer((toast) => (toast && gone(toast) ? null : toast));
  }, []);
  const drop = useCallback((subject: string) => remove((toast) => toast.subject === subject), [remove]);

  const offer = hasHistory ? null : (shown.findLast(({ undo }) => undo) ?? lastOffer);
  useListen(lastOffer && window, { hashchange: () => setLastOffer(null) });
  const [offerKey, undo] = [offer?.key, offer?.undo];
  useEffect(() => {
    if (!undo) return;
    const onKey = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || hasTextFocus()) return;
      event.preventDefault();
      remove(({ key }) => key === offerKey);
      undo();
      announce(t('common.undone'));
    };
    return bindKeys({ '$mod+z': onKey }, { repeat: false });
  }, [offerKey, undo, remove]);

  const waiting = shown.length > 0;
  const isLow = useLowWindow();
  const takesTurns = isLow || meetingArea !== null;
  useToastHeight(isLow ? region : null);
  useFloatingToasts(region, meetingArea);
  useLayoutEffect(() => {
    if (!waiting || latest === null) return;
    notices.setState(({ pending }) => ({ beforeToast: pending }));
    return () => notices.setState({ beforeToast: null });
  }, [waiting, latest]);
  const counts = waiting && turn !== 'notice';
  useEffect(() => {
    if (!counts) return;
    const timer = setInterval(() => {
      if (!held.current) setShown((list) => afterTime(list, TICK, takesTurns));
    }, TICK);
    return () => clearInterval(timer);
  }, [counts, takesTurns]);

  const visible = visibleToasts(shown, takesTurns);
  const holdsBack = visible.length < shown.length || (turn === 'toast' && hasNotice);
  const value = useMemo(() => ({ show, drop }), [show, drop]);
  const hold = () => {
    held.current = true;
  };
  const release = () => {
    held.current = false;
  };
  return (
    <ToastContext value={value}>
      {props.children}
      {waiting && (
        <section
          ref={setRegion}
          aria-label={t('common.toast.region')}
          className={styles.region}
          data-toasts
          data-waits={turn === 'notice'}
          onPointerEnter={hold}
          onPointerLeave={release}
          onFocus={hold}
          onBlur={release}
        >
          {visible.map((toast) => (
            <ToastLine
              key={toast.key}
              toast={toast}
              holdsBack={holdsBack}
              onClose={() => remove(({ key }) => key === toast.key)}
            />
          ))}
        </section>
      )}
    </ToastContext>
  );
}

function ToastLine(props: {
  readonly toast: Shown;
  /** Something waits for its turn, so even an Undo can be closed. */
  readonly holdsBack: boolean;
  readonly onClose: () => void;
}): ReactNode {
  const { toast, holdsBack, onClose } = props;
  const { undo } = toast;
  const action = undo ? { label: t('common.undo'), run: undo } : toast.action;
  return (
    <div className={styles.toast}>
      {toast.tone === 'ok' && <Check />}
      {toast.tone === 'warn' && <TriangleAlert />}
      <span className={styles.text}>{toast.text}</span>
      <span className={styles.controls}>
        {action && (
          <>
            <span className={styles.left} aria-hidden>
              {Math.ceil(toast.left / 1000)} s
            </span>
            <Button
              size="sm"
              className={styles.button}
              preventFocusOnPress
              onPress={() => {
                onClose();
                action.run();
              }}
            >
              {action.label}
            </Button>
          </>
        )}
        {(!undo || holdsBack) && (
          <IconButton
            size="sm"
            label={t('common.toast.close')}
            hideTooltip
            icon={<X size={14} />}
            className={`${styles.button} ${styles.close}`}
            onPress={onClose}
          />
        )}
      </span>
    </div>
  );
}
