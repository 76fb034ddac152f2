// Ticks that overlap are one presence, from the earliest on. Nobody ticks a person who is shown as present, so a late tick within
// an earlier one was made without seeing it, and one of the two is wrong.

import type { Attendance } from '../../../../shared/domain/attendance/attendance.ts';
import type { SatDay } from '../../../../shared/domain/attendance/attendance-days.ts';
import { isLate } from '../../../../shared/domain/attendance/attended.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { distinctName } from '../../../../shared/domain/people/namesakes.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type Facts, keyOf, type Question } from './question.ts';

/** Asks about each late arrival of a day that another tick hides. */
export function differingArrivals(
  { people, attendance }: MeetingRecord,
  { presences }: Attendance,
  { within }: SatDay,
  { timeName = String }: Facts,
): readonly Question[] {
  return people.flatMap((person) =>
    (presences.get(person.id) ?? []).flatMap((presence): readonly Question[] => {
      const spans = attendance.filter(({ id }) => presence.spans.includes(id));
      return spans.flatMap((late) => {
        const sitting = within.find(({ from, to }) => from <= late.from && late.from < (to ?? Infinity));
        // Somebody who left and came back at once has two ticks that only touch.
        const hiding = spans.filter((other) => isLate(late, other) && (other.to ?? Infinity) > late.from);
        if (!sitting || !isLate(late, sitting) || hiding.length === 0) return [];
        const time = timeName(late.from);
        return {
          key: keyOf('arrival', late.id),
          text: t('questions.arrival', { name: distinctName(people, person), time }),
          offer: { kind: 'arrival', person, time, replaces: hiding.map(({ id }) => id) },
        };
      });
    }),
  );
}
