import { ListPlus, ListTree, Users } from 'lucide-react';
import { addSlot, editItem } from '../../../../../shared/doc/commands/items.ts';
import { LOCAL } from '../../../../../shared/doc/origins.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { slotsForPeople, slotsOfLists } from '../../../../session/meeting/agenda/round-slots.ts';
import type { MenuEntry } from '../../../../ui/overlays/menu.tsx';
import { usePlan } from '../../plan-context.tsx';
import { useDayActs } from '../day-acts.tsx';

/** The ways to give an item slots. Those that would give it fewer than two are not offered. */
export function useRoundEntries(): (item: AgendaItem) => readonly MenuEntry[] {
  const { doc, newId, read } = usePlan();
  const { openDialog, startTitle } = useDayActs();
  return (item) => {
    const { people } = read();
    const entries: MenuEntry[] = [
      {
        label: item.kind === 'round' ? t('plan.entry.addSlot') : t('plan.item.toRound'),
        icon: <ListPlus />,
        onAction: () =>
          doc.transact(() => {
            editItem(doc, item.id, { kind: 'round' });
            startTitle(addSlot(doc, newId, item.id, {}));
          }, LOCAL),
      },
    ];
    if (slotsOfLists(doc, item.id, people).length > 1)
      entries.push({
        label: t('plan.slots.fromList'),
        icon: <ListTree />,
        onAction: () => openDialog('list', [item.id]),
      });
    if (slotsForPeople(item, people).length > 1)
      entries.push({
        label: t('plan.slots.fromPeople'),
        icon: <Users />,
        onAction: () => openDialog('people', [item.id]),
      });
    return entries;
  };
}
