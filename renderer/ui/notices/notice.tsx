// Any part of an open meeting renders a `Notice` while it has something to say. `NoticeArea` shows the most urgent.

import { type ReactNode, useLayoutEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { useLowWindow } from '../window-size.ts';
import styles from './notice.module.css';
import { canWait, NOTICE_ORDER, type NoticeKind, shownNotices } from './notice-order.ts';
import { currentTurn, notices } from './notice-store.ts';
import { useFloating } from './use-floating.ts';

/** `top` pushes the view down. The other two are for a meeting in progress, and show one notice at a time. */
export type NoticePlacement = 'top' | 'bottom' | 'floating';

/** Once per window, as a row of the meeting's grid. */
export function NoticeArea({ placement }: { readonly placement: NoticePlacement }): ReactNode {
  const [area, setArea] = useState<HTMLElement | null>(null);
  const hasNotice = useStore(notices, ({ pending }) => pending.length > 0);
  const allCanWait = useStore(notices, ({ pending }) => pending.every(canWait));
  // A low window has no room for a lasting notice over the view. At the top it scrolls away with the bars.
  const place = useLowWindow() && allCanWait ? 'top' : placement;
  const waits = useStore(notices, currentTurn) === 'toast' && place !== 'top';
  useLayoutEffect(() => {
    notices.setState({ area, isInMeeting: placement !== 'top' });
    return () => notices.setState({ area: null, isInMeeting: false });
  }, [area, placement]);
  useFloating(hasNotice && place !== 'top' ? area : null, place === 'floating');
  return <div ref={setArea} className={styles.area} data-notices={place} data-waits={waits} />;
}

/** Keep state in the component that renders this: `children` are unmounted while a more urgent notice shows. */
export function Notice(props: {
  readonly kind: NoticeKind;
  /** The region's name for screen readers. */
  readonly label?: string;
  readonly children: ReactNode;
}): ReactNode {
  const { kind, label = t('app.notice') } = props;
  useLayoutEffect(() => {
    notices.setState(({ pending }) => ({ pending: [...pending, kind] }));
    const isOther = (each: NoticeKind): boolean => each !== kind;
    return () =>
      notices.setState(({ pending, beforeToast }) => ({
        pending: pending.filter(isOther),
        beforeToast: beforeToast?.filter(isOther) ?? null,
      }));
  }, [kind]);
  const area = useStore(notices, ({ area, pending, isInMeeting }) =>
    shownNotices(pending, isInMeeting).includes(kind) ? area : null,
  );
  return (
    area &&
    createPortal(
      <section aria-label={label} style={{ order: NOTICE_ORDER.indexOf(kind) }}>
        {props.children}
      </section>,
      area,
    )
  );
}
