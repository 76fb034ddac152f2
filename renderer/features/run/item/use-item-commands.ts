import { useMemo } from 'react';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useDisclose } from '../../../session/meeting/agenda/disclosure.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import type { ViewCommand } from '../../../ui/keyboard/view-commands.tsx';
import { useRun } from '../run-context.tsx';

/** For the palette and the item's menu: what is confidential is often found out while it is said. */
export function useItemCommands(id: ItemId): readonly ViewCommand[] {
  const { doc } = useOpenMeeting();
  const { readOnly, days } = useRun();
  const disclose = useDisclose();
  const item = findItem(days, id)?.block.items.find((each) => each.id === id);
  const isTalk = item?.kind === 'topic' || item?.kind === 'round';
  const confidential = item?.confidential;
  return useMemo(() => {
    if (readOnly || !isTalk) return [];
    const label = confidential ? t('run.unmarkConfidential') : t('run.markConfidential');
    const toggle = (): boolean => editItem(doc, id, { confidential: !confidential });
    return [{ id: 'item-confidential', label, run: confidential ? () => disclose(toggle) : toggle }];
  }, [doc, readOnly, isTalk, id, confidential, disclose]);
}
