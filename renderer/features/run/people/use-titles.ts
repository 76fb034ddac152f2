import type { ItemId } from '../../../../shared/domain/ids.ts';
import { itemTitle } from '../../../session/meeting/agenda/item-title.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';

export function useTitles(): (item: ItemId) => string | null {
  const days = useMeeting((meeting) => meeting.days);
  return (item) => itemTitle(days, item);
}
