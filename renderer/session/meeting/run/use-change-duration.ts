import type { ItemId } from '../../../../shared/domain/ids.ts';
import { useServices } from '../../services.tsx';
import { useOpenMeeting } from '../meeting-context.tsx';
import { changeDuration } from './change-duration.ts';

export type ChangeDuration = (item: ItemId, text: string) => string | null;

/** `changeDuration` for the open meeting. */
export function useChangeDuration(): ChangeDuration {
  const [open, services] = [useOpenMeeting(), useServices()];
  return (item, text) => changeDuration(open, services, item, text);
}
