import { CalendarOff, Copy, LayoutTemplate, Trash } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { canExtendSeries } from '../../session/access/series-link.ts';
import { isStranded } from '../../session/access/undelivered.ts';
import { importedTwice } from '../../session/library/duplicates.ts';
import { dateMark, pastWhen, whenOf } from '../../session/library/meeting-times.ts';
import { isReadOnly, type RoomMemory } from '../../session/library/rooms/room-memory.ts';
import { useSharingStates } from '../../session/library/rooms/use-sharing-states.ts';
import { useDoneSince } from '../../session/library/use-registers.ts';
import { useServices } from '../../session/services.tsx';
import { Chip } from '../../ui/display/chip.tsx';
import { Ellipsis } from '../../ui/display/dots-icons.tsx';
import { Meter } from '../../ui/display/meter.tsx';
import { MenuButton } from '../../ui/overlays/menu.tsx';
import { contentsOf, type StateWords, stateOf } from './describe-meeting.ts';
import styles from './meeting-list.module.css';
import type { MeetingSummary } from './meeting-summary.ts';
import { SyncBadge } from './sync-badge.tsx';
import { useFocusBeside } from './use-focus-beside.ts';
import type { LibraryActs } from './use-library-acts.ts';

export interface MeetingListProps {
  readonly title: string;
  readonly meetings: readonly MeetingSummary[];
  readonly past: boolean;
  readonly acts: LibraryActs;
  readonly hrefOf: (meeting: MeetingSummary) => string;
  /** Beside the title: the zone of the times, or the way to all of them. */
  readonly aside?: ReactNode;
}

/** A titled list of meetings, one line of facts each. Nothing at all when there are none. */
export function MeetingList(props: MeetingListProps) {
  const id = useId();
  const sharingOf = useSharingStates();
  const isWaiting = ({ follows }: RoomMemory): boolean =>
    follows !== undefined && canExtendSeries(sharingOf(follows).room);
  if (props.meetings.length === 0) return null;
  const twice = importedTwice(props.meetings);
  return (
    <section aria-labelledby={id} className={styles.section}>
      <div className={styles.head}>
        <h2 id={id}>{props.title}</h2>
        {props.aside && <span className={styles.aside}>{props.aside}</span>}
      </div>
      <ul className={styles.list}>
        {props.meetings.map((meeting) => (
          <MeetingLine
            key={meeting.id}
            meeting={meeting}
            past={props.past}
            state={stateOf(meeting, props.past, props.meetings)}
            isDuplicate={twice.has(meeting)}
            sharing={sharingOf(meeting.id)}
            isWaiting={
              !meeting.isUntouched && (isWaiting(sharingOf(meeting.id)) || isStranded(meeting.id, sharingOf))
            }
            acts={props.acts}
            // Opening a date of a series creates its meeting, which a viewer may not do.
            href={
              meeting.isUntouched && meeting.seriesId && isReadOnly(sharingOf(meeting.seriesId).room)
                ? null
                : props.hrefOf(meeting)
            }
          />
        ))}
      </ul>
    </section>
  );
}

function MeetingLine(props: {
  readonly meeting: MeetingSummary;
  readonly past: boolean;
  readonly state: StateWords | null;
  readonly acts: LibraryActs;
  readonly sharing: RoomMemory;
  readonly isDuplicate: boolean;
  readonly isWaiting: boolean;
  readonly href: string | null;
}) {
  const { past, state, acts } = props;
  const actionsDone = props.meeting.actionsDone + useDoneSince(props.meeting.id);
  const meeting = { ...props.meeting, actionsDone };
  const services = useServices();
  const row = useFocusBeside<HTMLLIElement>();
  const mark = dateMark(meeting, services);
  const title = meeting.title || t('common.untitledMeeting');
  const when =
    past && meeting.dayCount < 2 ? pastWhen(meeting, services.now(), services) : whenOf(meeting, services);
  return (
    <li ref={row} className={styles.row}>
      <div className={styles.date}>
        {mark && (
          <>
            <b>{mark.day}</b>
            <span>{mark.month}</span>
          </>
        )}
      </div>
      <div className={styles.text}>
        {props.href ? (
          <a href={props.href} className={styles.title}>
            {title}
          </a>
        ) : (
          <span className={styles.title}>{title}</span>
        )}
        <div className={styles.second}>
          {when && `${when} · `}
          {contentsOf(meeting, past)}{' '}
          {props.isDuplicate && <Chip tone="warn">{t('library.importedTwice')}</Chip>}
        </div>
      </div>
      <div className={styles.state}>
        <SyncBadge state={props.sharing} isWaiting={props.isWaiting} />
        {past && meeting.actionCount > 0 && (
          <>
            <Meter
              label={t('library.actionsDone')}
              value={meeting.actionsDone}
              max={meeting.actionCount}
              className={styles.meter}
            />
            <span className={styles.done} aria-hidden>
              {meeting.actionsDone}/{meeting.actionCount}
            </span>
          </>
        )}
        {state && <Chip tone={state.tone}>{state.text}</Chip>}
      </div>
      <span className={styles.menu}>
        <MenuButton
          label={t('library.options', { title })}
          icon={<Ellipsis />}
          isDisabled={props.href === null}
          items={
            meeting.isUntouched
              ? [{ label: t('library.skip'), icon: <CalendarOff />, onAction: () => acts.skip(meeting) }]
              : [
                  {
                    label: t('library.duplicate'),
                    icon: <Copy />,
                    onAction: () => acts.duplicate(meeting.id),
                  },
                  {
                    label: t('library.saveAsTemplate'),
                    icon: <LayoutTemplate />,
                    onAction: () => acts.saveAsTemplate(meeting.id),
                  },
                  {
                    label: t('common.delete'),
                    icon: <Trash />,
                    danger: true,
                    separated: true,
                    onAction: () => acts.remove(meeting.id, meeting.title),
                  },
                ]
          }
        />
      </span>
    </li>
  );
}
