import { useRef, useState } from 'react';
import { setGuestOf } from '../../../../shared/doc/commands/people.ts';
import { OFF_AND_ON } from '../../../../shared/domain/attendance/attendance-phrases.ts';
import { formatTimes, readTimes } from '../../../../shared/domain/attendance/attendance-times.ts';
import type { AgendaItem, Person } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { spreadGuest } from '../../../session/meeting/people/spread-guest.ts';
import { useServices } from '../../../session/services.tsx';
import { useListen } from '../../../stores/listen.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { cx } from '../../../ui/cx.ts';
import { Ellipsis } from '../../../ui/display/dots-icons.tsx';
import { InlineText } from '../../../ui/editing/inline-text.tsx';
import { MenuButton, type MenuEntry } from '../../../ui/overlays/menu.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import { useRun } from '../run-context.tsx';
import styles from './attendance.module.css';
import type { Sitting } from './sitting.ts';
import type { Taking } from './use-taking.ts';

/** One person: here or not, since when, and what else there is to say; the times are typed where they stand. */
export function AttendanceRow(props: {
  readonly person: Person;
  readonly sitting: Sitting;
  readonly taking: Taking;
  /** The live item, which a guest may come for. */
  readonly item: AgendaItem | null;
  /** Enter in the field of names is about this person. */
  readonly isNext: boolean;
  /** They joined by link and are on no list, so making them a guest is offered without opening the menu. */
  readonly mayBeGuest: boolean;
  readonly onToggle: () => void;
}) {
  const { person, sitting, taking, item } = props;
  const { times: format } = useRun();
  const { id: meeting, doc, undo } = useOpenMeeting();
  const services = useServices();
  const tell = useUndoToast(undo);
  const row = useRef<HTMLLIElement>(null);
  const toasts = useToasts();
  // The menu gives the focus back to its button; only then can the field for the reason take it.
  const [excusing, setExcusing] = useState<'no' | 'asked' | 'typing'>('no');
  useListen(excusing === 'asked' ? window : null, { focusin: () => setExcusing('typing') });
  const presences = taking.presencesOf(person);
  const note = presences.find((presence) => presence.note !== '')?.note ?? '';
  const times = formatTimes(presences, (at) => format.bare.time(at));
  const timesLabel = t('people.timesFor', { name: person.name });
  const isForeign = format.isForeignAt(sitting.from);

  const setTimes = (text: string) => {
    const typed = readTimes(text, sitting, format.zone);
    if (typed) taking.setTimes(person, typed);
    else toasts.show({ text: t('people.invalidTimes', { text }), tone: 'warn' });
  };
  const entries: MenuEntry[] = [];
  for (const [index, { left, to }] of presences.entries()) {
    if (!left || to === null) continue;
    entries.push({
      id: `stayed-${index}`,
      label: t('people.didNotLeave', { time: format.time(to) }),
      onAction: () => taking.stayOn(person, index),
    });
  }
  if (presences.length > 0) {
    const isOff = note === OFF_AND_ON;
    entries.push({
      label: isOff ? t('people.unmarkOffAndOn') : t('people.markOffAndOn'),
      onAction: () => taking.setNote(person, isOff ? '' : OFF_AND_ON),
    });
  }
  if (person.apology === null) {
    entries.push({
      label: t('people.addApologies'),
      onAction: () => {
        taking.edit(person, { apology: '' });
        setExcusing('asked');
      },
    });
  } else {
    entries.push({
      label: t('people.removeApologies'),
      onAction: () => taking.edit(person, { apology: null }),
    });
  }
  if (item && person.kind === 'guest') {
    const isFor = person.guestOf.includes(item.id);
    entries.push({
      label: isFor ? t('people.removeGuest') : t('people.addGuest'),
      onAction: () =>
        setGuestOf(
          doc,
          person.id,
          isFor ? person.guestOf.filter((id) => id !== item.id) : [...person.guestOf, item.id],
        ),
    });
  }
  const guestLabel = t(item ? 'people.addGuest' : 'plan.person.kind.guest');
  const asGuest = (): void => {
    taking.asGuest(person, item?.id ?? null);
    const spread = spreadGuest(services, meeting, person.id);
    spread.catch(console.warn);
    undo.whenUndone(() => void spread.then((takeBack) => takeBack()).catch(console.warn));
    tell(t('people.guests.made', { name: person.name }), { subject: 'guest' });
  };
  if (person.kind !== 'guest') entries.push({ label: guestLabel, onAction: asGuest });
  const part = person.kind === 'guest' ? t('people.role.guest') : person.role || person.remark;
  return (
    <li ref={row} className={cx(styles.row, props.isNext && styles.next)}>
      <Checkbox
        label={person.name}
        className={styles.who}
        checked={taking.isHere(person)}
        onChange={props.onToggle}
      />
      {times !== '' && (
        <InlineText
          label={isForeign ? format.labelDate(timesLabel) : timesLabel}
          value={times}
          onCommit={setTimes}
          autosave={false}
          className={styles.times}
        />
      )}
      <MenuButton
        label={t('run.optionsFor', { name: person.name })}
        icon={<Ellipsis size={14} />}
        size="sm"
        items={entries}
        className={styles.menu}
      />
      {(note || (part && person.apology === null)) && (
        <span className={styles.about}>
          {note === OFF_AND_ON ? t('people.attended.offAndOn') : note || part}
        </span>
      )}
      {props.mayBeGuest && (item || person.kind !== 'guest') && (
        <Button
          size="sm"
          className={styles.offer}
          aria-label={t('people.guests.offer', { label: guestLabel, name: person.name })}
          onPress={() => {
            row.current?.querySelector('input')?.focus();
            asGuest();
          }}
        >
          {guestLabel}
        </Button>
      )}
      {person.apology !== null && (
        <span className={cx(styles.about, styles.apology)}>
          {t('people.apologies')}
          <InlineText
            // A field of its own for each time that it is asked for.
            key={excusing}
            label={t('people.absenceReason', { name: person.name })}
            value={person.apology}
            placeholder={t('people.noReason')}
            startEditing={excusing === 'typing'}
            onCommit={(apology) => taking.edit(person, { apology })}
            className={styles.reason}
          />
        </span>
      )}
    </li>
  );
}
