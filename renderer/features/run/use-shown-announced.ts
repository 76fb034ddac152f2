import { useRef } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../shared/domain/meeting.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { editors } from '../../editor/open-minutes.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { useDebouncedEffect } from '../../ui/use-debounced-effect.ts';

/** Milliseconds for the page to follow the timer, and for the focus to reach the new item's minutes. */
const SETTLED_AFTER = 300;

interface Place {
  readonly shown: ItemId | undefined;
  readonly title: string;
  readonly isSecret: boolean;
  readonly live: ItemId | null;
  readonly isLiveSecret: boolean;
}

/** Tells a screen reader where typing would go: into another item than the running one, or into a confidential one. */
export function useShownAnnounced(
  item: AgendaItem | undefined,
  live: ItemId | null,
  confidential: ReadonlySet<ItemId>,
): void {
  const place: Place = {
    shown: item?.id,
    title: item ? shownTitle(item) : '',
    isSecret: item !== undefined && confidential.has(item.id),
    live,
    isLiveSecret: live !== null && confidential.has(live),
  };
  // The mark is also said on arriving in Run.
  const last = useRef<Place>({ ...place, isSecret: false });
  useDebouncedEffect(`${place.shown} ${live} ${place.isSecret}`, SETTLED_AFTER, () => {
    const words = placeWords(last.current, place, editors.get(item?.id ?? null)?.view.hasFocus() === true);
    // Somebody who tabs through the items is not told later of those that they passed.
    if (place.shown !== last.current.shown) announce(words, 'shown');
    else if (words !== '') announce(words);
    last.current = place;
  });
}

/** An item's title is left out where the timer's announcement or the name of the focused minutes has it. */
export function placeWords(before: Place, now: Place, isInMinutes: boolean): string {
  if (!now.shown) return '';
  const hasMoved = now.shown !== before.shown;
  const hasTimerMoved = now.live !== null && now.live !== before.live;
  const isOnLive = now.shown === now.live;
  const words: string[] = [];
  if (hasMoved && !(hasTimerMoved && isOnLive) && !isInMinutes)
    words.push(t('timer.spoken.shown', { title: now.title }));
  if (!hasMoved && hasTimerMoved && !isOnLive)
    words.push(t(now.isLiveSecret && !now.isSecret ? 'timer.spoken.stayedPublic' : 'timer.spoken.stayed'));
  if (now.isSecret && (hasMoved || !before.isSecret)) words.push(t('timer.spoken.secret'));
  return words.join(' ');
}
