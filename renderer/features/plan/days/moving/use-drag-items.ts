// Dragging with the pointer: items within their day and, over the bar of days, into another; proposals into any. Shows
// where the drop would go; the drop itself is the same command the keys and the menus use.

import { type DragEvent, useCallback, useMemo, useState } from 'react';
import type { Place } from '../../../../../shared/doc/commands/item-places.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import type { Day, Meeting } from '../../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import type { TimeZone } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { type Dragged, placeUnder } from '../../../../session/meeting/agenda/drop-place.ts';
import { firstStart } from '../../../../session/meeting/agenda/first-start.ts';
import { isSamePlace } from '../../../../session/meeting/agenda/move-target.ts';
import type { ItemMoves } from '../../../../session/meeting/agenda/use-item-moves.ts';
import { useListen } from '../../../../stores/listen.ts';
import { announce } from '../../../../ui/overlays/live-region.tsx';
import { type DragPreview, previewMove, previewProposal } from '../../logic/drag-preview.ts';
import { usePlan } from '../../plan-context.tsx';
import { useSchedule } from '../../use-schedule.ts';
import type { Select } from '../use-selection.ts';

export function useDragItems(
  day: Day | null,
  zone: TimeZone | null,
  moves: ItemMoves,
  groupOf: Select['groupOf'],
) {
  const { drag, read } = usePlan();
  const schedule = useSchedule();
  const [target, setTarget] = useState<{ readonly dragged: Dragged; readonly place: Place } | null>(null);
  // Of the day as it is by now: others write in it too.
  const preview = useMemo(
    () => day && target && previewDrop(read(), day, zone, target.dragged, target.place),
    [day, read, target, zone],
  );

  const stop = useCallback(() => {
    drag.current = null;
    setTarget(null);
  }, [drag]);
  // A drag that ends outside of the table (or of the window) ends here too.
  useListen(document, { dragend: stop });

  const handlers = useMemo(() => {
    const follow = (event: DragEvent<HTMLElement>) => {
      const dragged = drag.current;
      const place = dragged && placeUnder(event, dragged, read().days);
      if (!dragged || !place) return;
      event.preventDefault();
      event.dataTransfer.dropEffect = 'move';
      setTarget((last) => (last && isSamePlace(last.place, place) ? last : { dragged, place }));
    };
    return {
      onDragStart: (event: DragEvent<HTMLElement>) => {
        const row = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-item]') : null;
        const id = row?.dataset.item as ItemId | undefined;
        if (!row || id === undefined) return;
        event.dataTransfer.setDragImage(row, 16, 16);
        event.dataTransfer.effectAllowed = 'move';
        event.dataTransfer.setData('text/plain', row.textContent ?? '');
        drag.current = { kind: 'items', items: groupOf(id) };
        // While another day is shown the row is in no page, and the end of its drag reaches no document.
        event.target.addEventListener('dragend', stop, { once: true });
      },
      onDragEnter: follow,
      onDragOver: follow,
      onDragLeave: (event: DragEvent<HTMLElement>) => {
        // A row that slides away under the pointer is left too; only leaving the table ends the preview.
        const box = event.currentTarget.getBoundingClientRect();
        const { clientX: x, clientY: y } = event;
        if (x >= box.left && x < box.right && y >= box.top && y < box.bottom) return;
        setTarget(null);
      },
      onDrop: (event: DragEvent<HTMLElement>) => {
        const dragged = drag.current;
        const place = dragged && placeUnder(event, dragged, read().days);
        stop();
        if (!dragged || !place) return;
        event.preventDefault();
        if (dragged.kind === 'items') moves.moveTo(dragged.items, place);
        else if ('block' in place && schedule(dragged.proposal, place)) announce(t('proposals.dropped'));
      },
    };
  }, [drag, groupOf, moves, read, schedule, stop]);
  return { preview, handlers };
}

function previewDrop(
  { days, proposals }: Meeting,
  day: Day,
  zone: TimeZone | null,
  dragged: Dragged,
  place: Place,
): DragPreview | null {
  if (dragged.kind === 'proposal') {
    const proposal = proposals.find(({ id }) => id === dragged.proposal);
    if (!proposal || !('block' in place)) return null;
    return previewProposal(day, zone, proposal, place, firstStart(days, day, zone));
  }
  const items = dragged.items.flatMap((id) => findItem(days, id)?.item ?? []);
  return items.length === 0 ? null : previewMove(day, zone, items, place);
}
