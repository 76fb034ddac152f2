// An item that this person removed comes back when somebody else had written in it meanwhile, or wants it back. Unsaid, the
// removal would seem not to have worked.

import { useEffect } from 'react';
import { debounce } from '../../../shared/base/debounce.ts';
import { readItemFate } from '../../../shared/doc/item-fate.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { Day } from '../../../shared/domain/meeting.ts';
import { agendaLines } from '../../../shared/domain/plan/find-item.ts';
import { shownName, shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** By then the name of who did it has come as well. Milliseconds. */
const NAMED_WITHIN = 500;

export function useKeptItems(): void {
  const { doc, meeting } = useOpenMeeting();
  const { show } = useToasts();
  useEffect(() => {
    const removed = new Set<ItemId>();
    const returned = new Set<ItemId>();
    const tell = debounce(() => {
      for (const item of returned) {
        const fate = readItemFate(doc, item);
        if (!fate || fate.removed || fate.own) continue;
        // In place of the message that it was removed.
        const text = t('share.presence.itemKept', { title: shownTitle(fate), name: shownName(fate.by) });
        show({ text, subject: 'meeting' });
      }
      returned.clear();
    }, NAMED_WITHIN);
    const off = meeting.subscribe(({ days }, { days: before }) => {
      if (days === before) return;
      const [was, now] = [itemsOfOthers(before, days), itemsOfOthers(days, before)];
      for (const item of was) if (!now.has(item) && readItemFate(doc, item)?.own) removed.add(item);
      for (const item of removed) {
        if (!now.has(item)) continue;
        removed.delete(item);
        returned.add(item);
        tell();
      }
    });
    return () => {
      off();
      tell.cancel();
    };
  }, [doc, meeting, show]);
}

/** The items of the blocks that are others than before. */
function itemsOfOthers(days: readonly Day[], before: readonly Day[]): ReadonlySet<ItemId> {
  const same = new Set(before.flatMap(({ blocks }) => blocks));
  const others = days.flatMap(({ blocks }) => blocks.filter((block) => !same.has(block)));
  return new Set(others.flatMap(agendaLines).map(({ id }) => id));
}
