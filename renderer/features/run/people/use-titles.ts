import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { useRun } from '../run-context.tsx';

export function useTitles(): (item: ItemId) => string | null {
  const { days, titleOf } = useRun();
  return (id) => {
    const item = findItem(days, id)?.item;
    return item ? titleOf(item) : null;
  };
}
