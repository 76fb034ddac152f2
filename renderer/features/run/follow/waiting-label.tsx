import { type ReactNode, useEffect, useRef } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useClosedItem, useReadableItem } from '../../../session/meeting/closed/use-closed.ts';
import { listen } from '../../../stores/listen.ts';
import { Kbd } from '../../../ui/keyboard/kbd.tsx';
import { KEYS } from '../../../ui/keyboard/shortcuts.ts';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { useRun, useRunFollowing } from '../run-context.tsx';
import styles from './follow.module.css';
import { isInText } from './use-writing.ts';

/** Pixels between the words and the label. */
const GAP = 32;

/**
 * Tells a writer whom the meeting has left behind, at their line, which item runs and which key goes there. Somebody who
 * cannot read the closed session that is running is told so in any public item.
 */
export function WaitingLabel(): ReactNode {
  const { live, shown, confidential } = useRun();
  const { isWaiting } = useRunFollowing();
  const closed = useClosedItem(live?.item.id ?? null);
  if (!live || !shown) return null;
  const isOutside = closed?.status === 'outsider' && !confidential.has(shown.item.id);
  return (
    (isWaiting || isOutside) && <Label running={live.item} selected={shown.item.id} isOutside={isOutside} />
  );
}

function Label(props: {
  readonly running: AgendaItem;
  readonly selected: ItemId;
  readonly isOutside: boolean;
}): ReactNode {
  const { isOutside } = props;
  const label = useRef<HTMLParagraphElement>(null);
  const title = shownTitle(useReadableItem(props.running));
  useEffect(() => {
    const [element, sheet] = [label.current, label.current?.parentElement];
    if (!element || !sheet) return;
    let isAnnounced = !isOutside;
    const place = (): void => {
      const node = isInText() ? getSelection()?.focusNode : null;
      const line =
        node && (node instanceof Element ? node : node.parentElement)?.closest('p, h4, h5, h6, pre, div');
      element.hidden = !line?.closest(`[data-files-of="${CSS.escape(props.selected)}"]`);
      if (!line) return;
      if (!element.hidden && !isAnnounced) announce(t('closed.running'));
      isAnnounced ||= !element.hidden;
      const [box, page] = [line.getBoundingClientRect(), sheet.getBoundingClientRect()];
      element.style.right = `${page.right - box.right}px`;
      element.style.maxWidth = `${box.width}px`;
      // It takes the free end of the line, and goes below only when the words reach it.
      const words = document.createRange();
      words.selectNodeContents(line);
      const end = [...words.getClientRects()].at(-1)?.right ?? box.left;
      const hasRoom = end + GAP + element.offsetWidth < box.right;
      element.style.top = `${box.bottom - page.top - (hasRoom ? element.offsetHeight : 0)}px`;
    };
    const resized = new ResizeObserver(place);
    resized.observe(sheet);
    const stop = listen(document, { selectionchange: place, focusin: place, focusout: place });
    // The editor keeps the events of a letter within a word from the document.
    const stopLetters = listen(window, { input: place }, { capture: true });
    return () => {
      resized.disconnect();
      stop();
      stopLetters();
    };
  }, [props.selected, isOutside]);
  // Screen readers have heard it already, the running item from `useShownAnnounced`.
  return (
    <p ref={label} className={styles.label} data-waiting-label hidden aria-hidden>
      <span>{isOutside ? t('closed.running') : t('run.nowRunning', { title })}</span>
      {!isOutside && <Kbd keys={KEYS.liveItem} inherit />}
    </p>
  );
}
