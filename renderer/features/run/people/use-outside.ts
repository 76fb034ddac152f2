import type { Outside } from '../../../../shared/domain/closed/outside.ts';
import { useClosedItem } from '../../../session/meeting/closed/use-closed.ts';
import { useRun } from '../run-context.tsx';

/** Who has left the room for the running item. `null` until that is known, as while a closed item loads. */
export function useOutside(): readonly Outside[] | null {
  const closed = useClosedItem(useRun().state.item);
  const outside = closed?.sessions[0]?.sentOut;
  return outside ?? (closed?.status === 'loading' ? null : []);
}
