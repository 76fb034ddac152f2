import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { useServices } from '../../session/services.tsx';

export function useToday(): CalendarDate {
  const { now, ownZone } = useServices();
  return wallTime(now(), ownZone).date;
}
