// Renders the view of the current route. Home and the lists are in the first bundle; the other views load on demand.

import { type ReactNode, useMemo } from 'react';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { isEmailPath } from '../../../shared/invite/place-link.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { OldDatabase } from '../../features/erase/old-database.tsx';
import { LibraryView } from '../../features/library/library-view.tsx';
import type { LibraryActs } from '../../features/library/use-library-acts.ts';
import type { PreferencesStore } from '../../features/settings/preferences.ts';
import { useCalendarStatus } from '../../session/desktop/use-calendar.ts';
import { useKeptMeetings } from '../../session/library/use-meetings.ts';
import { findSeries, listSeries } from '../../session/series/series-list.ts';
import { useServices } from '../../session/services.tsx';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import styles from '../app.module.css';
import { Failure } from '../errors/failure.tsx';
import type { BesideMeeting } from '../meeting/beside.ts';
import { preloadView } from '../meeting/meeting-code.ts';
import { AccessNotices, useArrivalNotice } from '../notices/access-notices.tsx';
import { HomeNotices } from '../notices/series-notices.tsx';
import { useServerSetup } from '../notices/use-server-setup.tsx';
import { useBackupOffer } from '../saving/use-backup-offer.tsx';
import { Busy } from './busy.tsx';
import { EmailPlace } from './email-place.tsx';
import { HomeEvents } from './home-events.tsx';
import { HomeTasks } from './home-tasks.tsx';
import { libraryPlace, titleOf } from './library-place.ts';
import {
  CALENDAR_SETTINGS,
  DELETED,
  DEVICES,
  HOME,
  IMPORT,
  JOIN,
  lineHref,
  MEETINGS,
  type MeetingPlace,
  openingPath,
  readJoinPath,
  readReportPath,
  readSearchPath,
  readSeriesPath,
  SETTINGS,
  seriesPath,
} from './paths.ts';
import { PlaceNav } from './place-nav.tsx';
import { UnsentStatus } from './unsent-status.tsx';
import type { GivenInvite } from './use-given-invite.ts';
import { usePageTitle } from './use-page-title.ts';

const MEETING = lazyCode(async () => (await import('../meeting/meeting-frame.tsx')).MeetingFrame);
const IMPORTING = lazyCode(async () => (await import('../../features/import/import-view.tsx')).ImportView);
const LINKING = lazyCode(async () => (await import('./devices-place.tsx')).DevicesPlace);
export const JOINING = lazyCode(async () => (await import('../../features/join/join-view.tsx')).JoinView);
const REPORTING = lazyCode(async () => (await import('../../features/actions/report-view.tsx')).ReportView);
const SEARCHING = lazyCode(async () => (await import('./search-place.tsx')).SearchPlace);
const SERIES = lazyCode(async () => (await import('./series-place.tsx')).SeriesPlace);
const SETTING = lazyCode(
  async () => (await import('../../features/settings/settings-view.tsx')).SettingsView,
);

/** Fetches the code of the meeting place that is being opened, or with `null`, of any that may be opened next. */
export function preloadMeeting(place: MeetingPlace | null): void {
  MEETING.preload();
  if (place) preloadView(place.view);
  else
    import('../meeting/meeting-frame.tsx').then(
      ({ preloadAll }) => requestIdleCallback(preloadAll),
      console.warn,
    );
}

export interface PlacesProps {
  readonly path: string;
  readonly place: MeetingPlace | null;
  readonly preferences: PreferencesStore;
  /** What waits to be imported. */
  readonly source: OpenedFile | null;
  readonly acts: LibraryActs;
  readonly onImported: (id: MeetingId, isHeld: boolean) => void;
  readonly invite: GivenInvite;
  readonly onJoined: (id: MeetingId, bySeriesLink: boolean) => void;
  readonly beside: BesideMeeting;
  readonly onSearch: () => void;
  /** A PDF was asked for; Publish makes it. */
  readonly pdfWished: boolean;
  readonly onPdfAnswered: () => void;
  readonly onSavePdf: () => void;
}

export function Places(props: PlacesProps) {
  const { path, place, acts, preferences, invite, beside, pdfWished, onPdfAnswered, onSavePdf } = props;
  if (place) {
    return (
      <LazyView
        key={place.id}
        code={MEETING}
        props={{ place, acts, preferences, beside, pdfWished, onPdfAnswered, onSavePdf }}
        waiting={<Busy />}
      />
    );
  }
  if (path === IMPORT) {
    return (
      <Single title={t('library.import')}>
        <LazyView
          code={IMPORTING}
          props={{
            source: props.source,
            homeHref: `#${HOME}`,
            seriesHref: (series: string) => `#${series === '' ? MEETINGS : seriesPath(series)}`,
            onChooseFile: acts.importFile,
            onImported: props.onImported,
          }}
          waiting={<Busy />}
        />
      </Single>
    );
  }
  if (path === JOIN || readJoinPath(path) !== null) {
    return (
      <Single title={t('app.joinTitle')}>
        <LazyView
          key={invite.key}
          code={JOINING}
          expectsTyping
          props={{
            given: invite.text,
            homeHref: `#${HOME}`,
            onName: (name: string) => preferences.setState({ name }),
            onJoined: props.onJoined,
            onPersonalCode: (text: string) => invite.give(text, DEVICES),
          }}
          waiting={<Busy />}
        />
      </Single>
    );
  }
  if (path === DEVICES || path.startsWith(`${DEVICES}/`)) {
    return (
      <Single title={t('share.devices.title')}>
        <LazyView key={invite.key} code={LINKING} props={{ invite }} waiting={<Busy />} />
      </Single>
    );
  }
  if (path === SETTINGS || path === CALENDAR_SETTINGS || path.startsWith(`${SETTINGS}/`)) {
    return (
      <Single title={t('common.settings')}>
        <LazyView
          key={invite.key}
          code={SETTING}
          props={{
            preferences,
            homeHref: `#${HOME}`,
            devicesHref: `#${DEVICES}`,
            offered: invite.text,
            startsAtCalendar: path === CALENDAR_SETTINGS,
          }}
          waiting={<Busy />}
        />
      </Single>
    );
  }
  return <LibraryPlaces {...props} />;
}

/** A place that fills the window. */
function Single(props: { readonly title: string; readonly children: ReactNode }) {
  usePageTitle(props.title);
  return <div className={styles.single}>{props.children}</div>;
}

function LibraryPlaces(props: PlacesProps) {
  const { path } = props;
  const { me } = useServices();
  const kept = useKeptMeetings();
  const meetings = kept?.meetings;
  const calendar = useCalendarStatus();
  const arriving = useArrivalNotice();
  const restore = useBackupOffer(meetings?.every(({ template }) => template) ?? false);
  const setup = useServerSetup(props.preferences, kept?.all ?? []);
  const series = useMemo(() => listSeries(kept?.all ?? []), [kept]);
  const place = libraryPlace(path);
  const key = readSeriesPath(path);
  const listed = useMemo(
    () => (kept && key !== null ? findSeries(kept.all, series, key) : null),
    [kept, series, key],
  );
  const asked = readSearchPath(path);
  usePageTitle(listed?.name || (asked === null ? titleOf(path, place) : t('search.title')));
  return (
    <div className={styles.library}>
      <PlaceNav
        meetings={meetings ?? []}
        series={series}
        path={listed ? seriesPath(listed.key) : path}
        name={me.name}
        onSearch={props.onSearch}
      />
      {asked !== null ? (
        <LazyView
          code={SEARCHING}
          expectsTyping
          props={{ asked, meetings: meetings ?? [] }}
          waiting={<Busy />}
        />
      ) : readReportPath(path) !== null ? (
        <LazyView
          code={REPORTING}
          props={{ lineHref, target: readReportPath(path) ?? '' }}
          waiting={<Busy />}
        />
      ) : kept && listed ? (
        <LazyView
          code={SERIES}
          props={{ listed, all: kept.all, preferences: props.preferences }}
          waiting={<Busy />}
        />
      ) : kept && isEmailPath(path) ? (
        <EmailPlace path={path} all={kept.all} />
      ) : !place && key === null && !isEmailPath(path) ? (
        <Failure title={t('app.notFound.title')} text={t('app.notFound.text')} />
      ) : kept && place ? (
        <LibraryView
          {...kept}
          place={place}
          acts={props.acts}
          meetingHref={(meeting, view) => `#${openingPath(meeting.id, view)}`}
          allHref={`#${MEETINGS}`}
          deletedHref={`#${DELETED}`}
          status={<UnsentStatus documents={kept.all} />}
          offer={arriving || restore.offer || setup}
          notices={
            place.kind === 'home' ? (
              <>
                {setup}
                <AccessNotices all={kept.all} />
                <HomeNotices all={kept.all} />
              </>
            ) : (
              place.kind === 'deleted' && <OldDatabase holds="meetings" />
            )
          }
          calendar={
            place.kind === 'home' && calendar && <HomeEvents status={calendar} onInvite={props.invite.give} />
          }
          tasks={place.kind === 'home' && <HomeTasks />}
        />
      ) : (
        <Busy text={t('app.loadingMeetings')} />
      )}
      {restore.dialog}
    </div>
  );
}
