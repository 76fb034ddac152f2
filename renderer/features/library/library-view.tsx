// Home (live, upcoming, past), all meetings, templates and deleted meetings. What is done with a meeting comes from
// outside (`acts`), and so do the addresses: it does not know the routes.

import { ArrowDownToLine, Link2, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { wallTime, zoneCity } from '../../../shared/domain/calendar/zones.ts';
import type { CalendarDate, Instant } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useBroughtBack } from '../../session/library/use-brought-back.ts';
import { comingMeetings } from '../../session/series/series-list.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import {
  type ArrangedMeetings,
  arrangeMeetings,
  isTemplate,
  templatesOf,
  viewForDay,
} from './arrange-meetings.ts';
import { DeletedMeetings } from './deleted-meetings.tsx';
import { FirstMeeting } from './first-meeting.tsx';
import styles from './library-view.module.css';
import { LiveCard } from './live-card.tsx';
import { MeetingList } from './meeting-list.tsx';
import type { MeetingSummary } from './meeting-summary.ts';
import { NewMeetingButton } from './new-meeting-button.tsx';
import { RecoveredStrip } from './recovered-strip.tsx';
import { TemplateLists } from './template-lists.tsx';
import { useClock } from './use-clock.ts';
import type { LibraryActs } from './use-library-acts.ts';

const RECENT = 6;

export type LibraryPlace =
  | { readonly kind: 'home' }
  | { readonly kind: 'meetings' }
  | { readonly kind: 'templates' }
  | { readonly kind: 'deleted' };

export interface LibraryViewProps {
  readonly meetings: readonly MeetingSummary[];
  readonly all: readonly MeetingSummary[];
  /** Those that can still be restored. */
  readonly deleted: readonly MeetingSummary[];
  readonly place: LibraryPlace;
  readonly acts: LibraryActs;
  readonly meetingHref: (meeting: MeetingSummary, view: 'plan' | 'run' | 'notes') => string;
  readonly allHref: string;
  readonly deletedHref: string;
  /** Shown while the library is empty. */
  readonly offer?: ReactNode;
  /** Shown beside the heading. */
  readonly status?: ReactNode;
  /** Shown above the lists. */
  readonly notices?: ReactNode;
  /** Shown above the upcoming meetings. With it, Home is not empty. */
  readonly calendar?: ReactNode;
  /** Shown between the upcoming and the past meetings. */
  readonly tasks?: ReactNode;
}

export function LibraryView(props: LibraryViewProps) {
  const { meetings, place, acts } = props;
  const { ownZone } = useServices();
  const broughtBack = useBroughtBack();
  const now: Instant = useClock(60_000);
  const today = wallTime(now, ownZone).date;
  const listed = [...meetings, ...comingMeetings(props.all, (zone) => wallTime(now, zone ?? ownZone).date)];
  const deletedLink = props.deleted.length > 0 && (
    <a href={props.deletedHref}>{t('library.deleted.title')}</a>
  );
  const isEmpty = listed.every(isTemplate) && (props.offer || !props.calendar);
  if (place.kind !== 'templates' && place.kind !== 'deleted' && isEmpty)
    return <FirstMeeting acts={acts} offer={props.offer} aside={deletedLink} tasks={props.tasks} />;

  const arranged = arrangeMeetings(listed, today, (zone) => wallTime(now, zone).date);
  const hrefOf = (meeting: MeetingSummary) =>
    props.meetingHref(
      meeting,
      viewForDay(meeting, meeting.timeZone ? wallTime(now, meeting.timeZone).date : today),
    );
  return (
    <main className={styles.page}>
      <div className={styles.column}>
        <div className={styles.head}>
          <h1>{titleOf(place, today)}</h1>
          {props.status}
          <div className={styles.actions}>
            <Button icon={<Link2 />} onPress={acts.join}>
              {t('library.join')}
            </Button>
            <Button icon={<ArrowDownToLine />} onPress={acts.importFile}>
              {t('library.import')}
            </Button>
            {place.kind === 'home' && (
              <Button icon={<Play />} onPress={acts.startNow}>
                {t('library.startNow')}
              </Button>
            )}
            <NewMeetingButton templates={templatesOf(meetings)} acts={acts} />
          </div>
        </div>
        <div className={styles.notices}>
          {place.kind === 'home' && broughtBack && <RecoveredStrip {...broughtBack} boxed />}
          {props.notices}
        </div>
        {place.kind === 'templates' ? (
          <TemplateLists templates={arranged.templates} acts={acts} hrefOf={hrefOf} />
        ) : place.kind === 'deleted' ? (
          <DeletedMeetings deleted={props.deleted} acts={acts} />
        ) : (
          <MeetingLists {...props} arranged={arranged} hrefOf={hrefOf} />
        )}
        {place.kind !== 'deleted' && deletedLink && <p className={styles.foot}>{deletedLink}</p>}
      </div>
    </main>
  );
}

function MeetingLists(
  props: LibraryViewProps & {
    readonly arranged: ArrangedMeetings;
    readonly hrefOf: (meeting: MeetingSummary) => string;
  },
) {
  const { place, acts, hrefOf } = props;
  const { ownZone } = useServices();
  const { live, upcoming, undated, past } = props.arranged;
  const recent = place.kind === 'home' ? past.slice(0, RECENT) : past;
  return (
    <>
      {live.map(
        (meeting) =>
          meeting.live && (
            <LiveCard key={meeting.id} meeting={meeting} live={meeting.live} href={hrefOf(meeting)} />
          ),
      )}
      {props.calendar}
      <MeetingList
        title={t('library.upcoming')}
        meetings={upcoming}
        past={false}
        acts={acts}
        hrefOf={hrefOf}
        aside={t('library.zoneNote', { city: zoneCity(ownZone) })}
      />
      <MeetingList title={t('library.noDate')} meetings={undated} past={false} acts={acts} hrefOf={hrefOf} />
      {props.tasks}
      <MeetingList
        title={t('library.past')}
        meetings={recent}
        past
        acts={acts}
        hrefOf={hrefOf}
        aside={
          recent.length < past.length && (
            <a href={props.allHref}>{t('library.showAll', { count: past.length })}</a>
          )
        }
      />
    </>
  );
}

function titleOf(place: LibraryPlace, today: CalendarDate): string {
  switch (place.kind) {
    case 'home':
      return formatDate(today, 'weekday');
    case 'meetings':
      return t('library.meetings');
    case 'templates':
      return t('library.templates');
    case 'deleted':
      return t('library.deleted.title');
  }
}
