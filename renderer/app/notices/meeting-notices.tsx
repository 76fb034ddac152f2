// The sources of a meeting's notices, and where they appear. Their priorities are in ui/notices/notice-order.ts.

import { type ReactNode, useMemo } from 'react';
import { useLocation } from 'wouter';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { WhoAreYou } from '../../features/join/who-are-you.tsx';
import { RecoveredStrip } from '../../features/library/recovered-strip.tsx';
import { SyncStrips } from '../../features/share/merges/sync-strips.tsx';
import { useCalendarStatus } from '../../session/desktop/use-calendar.ts';
import { useBroughtBack } from '../../session/library/use-brought-back.ts';
import { isApproved, useMeeting } from '../../session/meeting/meeting-context.tsx';
import { useIsOnlyReading } from '../../session/meeting/people/only-reading.ts';
import { useServices } from '../../session/services.tsx';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { Notice, NoticeArea } from '../../ui/notices/notice.tsx';
import type { BesideMeeting } from '../meeting/beside.ts';
import { PdfOffer } from '../offline/pdf-offer.tsx';
import { historyPath, type MeetingPlace } from '../routes/paths.ts';
import { viewOfDay } from '../routes/view-of-day.ts';
import { DeletionNotice } from './deletion-notice.tsx';
import { HostingNotice } from './hosting-notice.tsx';
import { KeepTabNotice } from './keep-tab-notice.tsx';
import { LostFilesNotice } from './lost-files-notice.tsx';
import { OtherMeetingNotice } from './other-meeting-notice.tsx';
import { RoundNotices } from './round-notices.tsx';
import { SeriesNotices } from './series-notices.tsx';
import { StateNotices } from './state-notices.tsx';

const APPROVED = lazyCode<object>(async () => (await import('./approved-strip.tsx')).ApprovedStrip);
const EVENT = lazyCode(async () => (await import('../../features/calendar/event-notice.tsx')).EventNotice);

export function MeetingNotices(props: {
  readonly place: MeetingPlace;
  readonly beside: BesideMeeting;
  readonly onSavePdf: () => void;
  readonly onRestore: (title: string) => void;
}): ReactNode {
  const { place, beside } = props;
  const [, go] = useLocation();
  const run = useMeeting((meeting) => meeting.run);
  const isLive = useMemo(() => deriveRun(run).item !== null, [run]);
  const approved = useMeeting(isApproved);
  const calendar = useCalendarStatus();
  const broughtBack = useBroughtBack();
  const { now, ownZone } = useServices();
  const isOver = useMeeting((meeting) => viewOfDay(meeting, now(), ownZone) === 'notes');
  const isReading = useIsOnlyReading();
  // Minutes are also taken without the timer, so Run counts as a meeting until they are approved.
  const floats = place.view === 'run' && (isLive || !approved);
  return (
    <>
      <NoticeArea placement={floats ? 'floating' : isLive ? 'bottom' : 'top'} />
      <StateNotices
        isOver={isOver}
        onShowHistory={() => go(historyPath(place.id))}
        onRestore={props.onRestore}
      />
      <SyncStrips
        isOnlyReading={isReading}
        onShowMerge={(id) => beside.show({ kind: 'merge', id })}
        onShowConnection={() => beside.show({ kind: 'connection' })}
      />
      {approved && ['plan', 'run', 'history'].includes(place.view) && (
        <LazyView code={APPROVED} props={{}} waiting={null} />
      )}
      <HostingNotice />
      {!isSecureContext && <KeepTabNotice onSavePdf={place.view === 'publish' ? null : props.onSavePdf} />}
      {broughtBack && (
        <Notice kind="recovered">
          <RecoveredStrip {...broughtBack} />
        </Notice>
      )}
      <LostFilesNotice />
      <WhoAreYou isHidden={isOver && isReading} />
      <SeriesNotices />
      <OtherMeetingNotice />
      {/* These last until somebody acts, so a reader gets them with their first edit. */}
      {!isReading && (
        <>
          {place.view !== 'history' && <DeletionNotice />}
          <RoundNotices />
          {calendar && <LazyView code={EVENT} props={{ status: calendar }} waiting={null} />}
          <PdfOffer />
        </>
      )}
    </>
  );
}
