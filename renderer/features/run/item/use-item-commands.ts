import { useMemo } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useClosedItem } from '../../../session/meeting/closed/use-closed.ts';
import { useMarkCommands } from '../../../session/meeting/closed/use-mark-commands.ts';
import type { ViewCommand } from '../../../ui/keyboard/view-commands.tsx';
import { useRun } from '../run-context.tsx';

/** For the palette and the item's menu: what is confidential is often found out while it is said. */
export function useItemCommands(id: ItemId): readonly ViewCommand[] {
  const { readOnly, days } = useRun();
  const [commandsFor, closed] = [useMarkCommands(), useClosedItem(id)];
  const item = findItem(days, id)?.block.items.find((each) => each.id === id);
  const isTalk = item?.kind === 'topic' || item?.kind === 'round';
  const confidential = item?.confidential === true;
  return useMemo(() => {
    if (readOnly || !(isTalk || closed?.item === id)) return [];
    return commandsFor({ id, confidential }, closed).map(({ id: kind, run }) => ({
      id: `item-${kind}`,
      label: t(kind === 'mark' || kind === 'unmark' ? `run.${kind}Confidential` : `closed.command.${kind}`),
      run,
    }));
  }, [readOnly, isTalk, id, confidential, closed, commandsFor]);
}
