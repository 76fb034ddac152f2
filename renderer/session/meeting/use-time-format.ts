import type { DayFormat, TimeFormat, ZoneChoice } from '../../../shared/domain/calendar/time-format.ts';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { CalendarDate, TimeZone } from '../../../shared/domain/time.ts';
import { useServices } from '../services.tsx';
import { dayPlan, plannedDay } from './agenda/day-plan.ts';
import { useMeeting } from './meeting-context.tsx';

/** The formatter for the open meeting, in the zone that the user chose. */
export function useTimeFormat(): TimeFormat {
  return timeFormat(
    useServices(),
    useMeeting(({ meta }) => meta.timeZone),
  );
}

/** For choosing a date of the open meeting: it stays in the meeting's calendar, and names the zone if the reader's differs. */
export function useMeetingCalendar(): (date: CalendarDate) => DayFormat {
  const times = useTimeFormat().in('meeting');
  const start = useMeeting(({ days: [first] }) => (first ? dayPlan(first, times.meetingZone).start : null));
  return (date) => times.day(date, start);
}

interface ZoneOffer {
  readonly zone: TimeZone;
  readonly value: ZoneChoice;
  readonly onChange: (choice: ZoneChoice) => void;
}

/** The props of `ZoneSwitch`; `null` if the reader's clocks agree with the meeting's on all its days and when it last ran. */
export function useZoneOffer(): ZoneOffer | null {
  const { chooseZone } = useServices();
  const times = useTimeFormat();
  const differs = useMeeting(({ days, run }) => {
    const last = run.at(-1);
    return (
      days.some((day) => plannedDay(times, day).differs) || (last !== undefined && times.differsAt(last.at))
    );
  });
  const zone = times.meetingZone;
  return differs && zone !== null ? { zone, value: times.zoneChoice, onChange: chooseZone } : null;
}
