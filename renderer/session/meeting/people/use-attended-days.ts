import { useMemo } from 'react';
import { readAttendance } from '../../../../shared/domain/attendance/attendance.ts';
import { attendedByDay, type SatDay } from '../../../../shared/domain/attendance/attendance-days.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { rollCall } from '../../../../shared/publish/roll-call.ts';
import { useMeeting } from '../meeting-context.tsx';

/** The days on which the open meeting sat and attendance was taken, by the clocks of `zone`. */
export function useAttendedDays(zone: TimeZone): readonly SatDay[] {
  const people = useMeeting((meeting) => meeting.people);
  const spans = useMeeting((meeting) => meeting.attendance);
  const run = useMeeting((meeting) => meeting.run);
  return useMemo(() => {
    if (spans.length === 0) return [];
    const attendance = readAttendance({ people, attendance: spans }, deriveRun(run).stays);
    const days = attendedByDay(attendance, people, attendance.sittings, zone);
    return rollCall({ people, days: [] }, attendance, days, zone).filter(({ attended }) => attended !== null);
  }, [people, spans, run, zone]);
}
