import { Pencil, Users } from 'lucide-react';
import { useState } from 'react';
import type { SatDay } from '../../../../shared/domain/attendance/attendance-days.ts';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { shortName } from '../../../../shared/domain/people/person-search.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useAttendedDays } from '../../../session/meeting/people/use-attended-days.ts';
import { Avatar } from '../../../ui/avatar.tsx';
import { Button, IconButton } from '../../../ui/button.tsx';
import { Chip } from '../../../ui/chip.tsx';
import { Panel } from '../../../ui/panel.tsx';
import { usePlan, usePlanPeople } from '../plan-context.tsx';
import styles from './facts.module.css';
import { PeopleEditor } from './people-editor.tsx';

const MOST_AVATARS = 6;
const MOST_LINES = 2;

/** Who comes, who does not, who comes for one item; the pencil opens the whole list. */
export function PeoplePanel() {
  const { readOnly, ownZone } = usePlan();
  const { list } = usePlanPeople();
  const [isOpen, setOpen] = useState(false);
  const zone = useMeeting((meeting) => meeting.meta.timeZone);
  const days = useAttendedDays(zone ?? ownZone);
  const coming = list.filter((person) => person.kind === 'attendee');
  const apologies = list.filter((person) => person.kind === 'absent' || person.apology !== null);
  const guests = list.filter((person) => person.kind === 'guest');
  const more = Math.max(0, apologies.length - MOST_LINES) + Math.max(0, guests.length - MOST_LINES);
  return (
    <Panel
      level={2}
      title={t('common.people')}
      icon={<Users />}
      count={list.length}
      actions={
        <IconButton
          size="sm"
          label={readOnly ? t('plan.people.show') : t('plan.people.edit')}
          icon={<Pencil size={14} />}
          onPress={() => setOpen(true)}
        />
      }
    >
      {list.length === 0 ? (
        <>
          <p className={styles.hint}>{t('plan.people.panelHint')}</p>
          {!readOnly && (
            <Button size="sm" className={styles.first} onPress={() => setOpen(true)}>
              {t('plan.people.add')}
            </Button>
          )}
        </>
      ) : (
        <>
          <div className={styles.avatars}>
            {coming.slice(0, MOST_AVATARS).map((person) => (
              <Avatar key={person.id} name={person.name} size="sm" labelled />
            ))}
            <span className={styles.hint}>
              {presentWords(days) || t('plan.people.attending', { count: coming.length })}
            </span>
          </div>
          <ul className={styles.small}>
            {apologies.slice(0, MOST_LINES).map((person) => (
              <li key={person.id} className={styles.fact}>
                <Chip>{t('plan.person.apologies')}</Chip>
                <span className={styles.value}>
                  {[shortName(person.name), person.apology].filter(Boolean).join(', ')}
                </span>
              </li>
            ))}
            {guests.slice(0, MOST_LINES).map((person) => (
              <GuestLine key={person.id} person={person} />
            ))}
          </ul>
          {more > 0 && <p className={styles.hint}>{t('plan.people.more', { count: more })}</p>}
        </>
      )}
      <PeopleEditor isOpen={isOpen} onClose={() => setOpen(false)} />
    </Panel>
  );
}

/** "Present: Tue 14, Wed 12"; '' while attendance was not taken. */
function presentWords(days: readonly SatDay[]): string {
  const counts = days.map(({ date, attended }) => {
    const there = [...(attended?.values() ?? [])].filter(({ part }) => part !== 'none').length;
    return days.length === 1 ? `${there}` : `${formatDate(date, 'day')} ${there}`;
  });
  if (counts.length === 0) return '';
  return days.length === 1
    ? t('plan.people.present', { count: Number(counts[0]) })
    : t('plan.people.presentByDay', { counts: counts.join(', ') });
}

function GuestLine({ person }: { readonly person: Person }) {
  const titles = useMeeting((meeting) =>
    meeting.days
      .flatMap((day) => day.blocks.flatMap((block) => block.items))
      .filter(({ id }) => person.guestOf.includes(id))
      .map(({ title }) => t('plan.quoted', { title })),
  );
  return (
    <li className={styles.fact}>
      <Chip>{t('plan.person.kind.guest')}</Chip>
      <span className={styles.value}>{[shortName(person.name), ...titles].join(', ')}</span>
    </li>
  );
}
