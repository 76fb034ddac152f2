import { useRef } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../shared/domain/meeting.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { useDebouncedEffect } from '../../ui/use-debounced-effect.ts';

/** Milliseconds for the page to follow the timer, and for the focus to reach the new item's minutes. */
const SETTLED_AFTER = 300;

/** Says which item came on screen, unless the timer's announcement or the name of the focused minutes says it. */
export function useShownAnnounced(item: AgendaItem | undefined, live: ItemId | null): void {
  const last = useRef({ shown: item?.id, live });
  useDebouncedEffect(`${item?.id} ${live}`, SETTLED_AFTER, () => {
    const before = last.current;
    last.current = { shown: item?.id, live };
    if (!item || item.id === before.shown || (item.id === live && live !== before.live)) return;
    if (!document.activeElement?.closest('[data-current-minutes]'))
      announce(t('timer.spoken.shown', { title: shownTitle(item) }));
  });
}
