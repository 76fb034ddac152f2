import { useEffect, useState } from 'react';
import type { CalendarDate, TimeZone } from '../../../shared/domain/time.ts';
import { useServices } from '../services.tsx';
import { todayIn } from './series-services.ts';

/** The date in `zone`, or else on this device, also on a page that stays open overnight. */
export function useToday(zone: TimeZone | null = null): CalendarDate {
  const services = useServices();
  const [, setSeen] = useState(() => todayIn(services, zone));
  useEffect(() => {
    const timer = setInterval(() => setSeen(todayIn(services, zone)), 60_000);
    return () => clearInterval(timer);
  }, [services, zone]);
  return todayIn(services, zone);
}
