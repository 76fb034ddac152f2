// A dialog beside the work, not over it: nothing behind it is shut off, one can go on writing while it is open. It keeps
// clear of the clock.

import { X } from 'lucide-react';
import { type ReactNode, useEffect, useId, useRef } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { useListen } from '../../stores/listen.ts';
import { IconButton } from '../../ui/controls/button.tsx';
import { useMayTakeFocus } from '../../ui/late-focus.ts';
import styles from './side-panel.module.css';
import { useBesideClock } from './use-beside-clock.ts';

export function SidePanel(props: {
  readonly title: string;
  readonly onClose: () => void;
  /** The characters that are the panel’s shortcuts. Any other that is typed in it goes to the minutes. */
  readonly keys?: string;
  readonly children: ReactNode;
}) {
  const { title, onClose } = props;
  const id = useId();
  const panel = useRef<HTMLElement>(null);
  const place = useBesideClock();
  useKeptFocus(panel);
  const closeIfCovering = ({ target }: Event): void => {
    if (target instanceof HTMLElement && target.isContentEditable && coversCaret(panel.current)) onClose();
  };
  useListen(window, { input: closeIfCovering });
  return (
    <section
      ref={panel}
      role="dialog"
      data-beside={props.keys ?? ''}
      aria-labelledby={id}
      tabIndex={-1}
      className={styles.panel}
      style={place}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || event.defaultPrevented) return;
        event.stopPropagation();
        onClose();
      }}
    >
      <div className={styles.head}>
        <h2 id={id}>{title}</h2>

        <IconButton label={t('common.close')} icon={<X size={16} />} hideTooltip onPress={onClose} />
      </div>
      <div className={styles.body}>{props.children}</div>
    </section>
  );
}

function coversCaret(panel: HTMLElement | null): boolean {
  const selection = getSelection();
  if (!panel || !selection?.rangeCount) return false;
  const [box, caret] = [panel.getBoundingClientRect(), selection.getRangeAt(0).getBoundingClientRect()];
  return caret.left > box.left && caret.left < box.right && caret.bottom > box.top && caret.top < box.bottom;
}

/** Takes the focus when it opens, and gives it back to where it was, unless it went elsewhere meanwhile. */
function useKeptFocus(panel: { readonly current: HTMLElement | null }): void {
  const mayTakeFocus = useMayTakeFocus();
  useEffect(() => {
    const before = document.activeElement;
    const shown = panel.current;
    if (mayTakeFocus()) shown?.focus({ preventScroll: true });
    return () => {
      const left = document.activeElement;
      const isFree = left === null || left === document.body || shown?.contains(left);
      if (isFree && before instanceof HTMLElement && before.isConnected)
        before.focus({ preventScroll: true });
    };
  }, [panel, mayTakeFocus]);
}
