import { UserPlus, Users } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { SatDay } from '../../../../shared/domain/attendance/attendance-days.ts';
import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useAttendedDays } from '../../../session/meeting/people/use-attended-days.ts';
import { useIsUnrecorded } from '../../../session/meeting/people/use-is-unrecorded.ts';
import { useMeetingCalendar } from '../../../session/meeting/use-time-format.ts';
import { usePlan, usePlanPeople } from '../plan-context.tsx';
import { LineButton } from './fact.tsx';
import { PeopleEditor } from './people-editor.tsx';

/** How many come, or came. It opens the whole list. */
export function PeopleFact(): ReactNode {
  const { readOnly, ownZone } = usePlan();
  const { list } = usePlanPeople();
  const calendar = useMeetingCalendar();
  const [isOpen, setOpen] = useState(false);
  const days = useAttendedDays(useMeeting(({ meta }) => meta.timeZone) ?? ownZone);
  const words = useIsUnrecorded() ? 'plan.people.attendees' : 'plan.people.attending';
  const isEmpty = list.length === 0;
  if (isEmpty && readOnly) return null;
  const count = list.filter(({ kind }) => kind === 'attendee').length;
  const counted = presentWords(days, calendar) || (count > 0 ? t(words, { count }) : t('common.people'));
  const label = t(readOnly ? 'plan.people.show' : 'plan.people.edit');
  const value = isEmpty ? t('plan.people.add') : counted;
  return (
    <>
      <LineButton
        icon={isEmpty ? <UserPlus /> : <Users />}
        aria-label={isEmpty ? value : t('plan.labelled', { label, value })}
        onPress={() => setOpen(true)}
      >
        {value}
      </LineButton>
      <PeopleEditor isOpen={isOpen} onClose={() => setOpen(false)} />
    </>
  );
}

/** "Present: 14 on Tue, 12 on Wed"; '' while attendance was not taken. */
function presentWords(days: readonly SatDay[], calendar: (date: CalendarDate) => DayFormat): string {
  const counts = days.map(({ date, attended }) => {
    const there = [...(attended?.values() ?? [])].filter(({ part }) => part !== 'none').length;
    return days.length === 1
      ? `${there}`
      : t('plan.people.presentOn', { count: there, day: calendar(date).bare.date('day') });
  });
  const [first] = days;
  if (!first) return '';
  return days.length === 1
    ? t('plan.people.present', { count: Number(counts[0]) })
    : calendar(first.date).labelDate(t('plan.people.presentByDay', { counts: counts.join(', ') }));
}
