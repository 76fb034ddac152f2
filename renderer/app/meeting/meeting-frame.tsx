// Opens one meeting and keeps it open while the address stays in it; over its views stand the top bar and the
// notices. Does not know what the views show.

import { useCallback, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { wasReopened } from '../../../shared/doc/closed/closed-items.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { FilesProvider, preloadFiles } from '../../features/attachments/files-provider.tsx';
import { CommentsProvider, preloadComments } from '../../features/comments/comments-provider.tsx';
import type { LibraryActs } from '../../features/library/use-library-acts.ts';
import { FollowProvider } from '../../features/presence/follow-provider.tsx';
import { PresentColoursProvider } from '../../features/presence/present-colours.tsx';
import type { PreferencesStore } from '../../features/settings/preferences.ts';
import { MeetingTickets } from '../../features/tickets/meeting-tickets.tsx';
import { useNotices } from '../../features/timer/use-notices.ts';
import { useRunAnnouncements } from '../../features/timer/use-run-announcements.ts';
import { useStepNotices } from '../../features/timer/use-step-notices.ts';
import { useTaskbar } from '../../features/timer/use-taskbar.ts';
import { useTimersAnswered } from '../../features/timer/use-timers-answered.ts';
import { MeetingVoting } from '../../features/voting/meeting-voting.tsx';
import { isPastOrPublished } from '../../session/library/gate.ts';
import {
  MeetingProvider,
  useAccess,
  useIsWhole,
  useMeeting,
  useOpenMeeting,
  useSync,
} from '../../session/meeting/meeting-context.tsx';
import { useKeptAwake } from '../../session/meeting/run/use-kept-awake.ts';
import { EarlierTalkProvider } from '../../session/meeting/text/earlier-talk.tsx';
import { useServices } from '../../session/services.tsx';
import { whenIdle } from '../../session/when-idle.ts';
import { ShowReadersContext } from '../../ui/display/confidential-line.tsx';
import { DraftHistoryContext } from '../../ui/editing/use-draft.ts';
import { OverlayBoundary, PanelBoundary } from '../../ui/error-boundaries.tsx';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { useRedirect } from '../../ui/use-redirect.ts';
import styles from '../app.module.css';
import { useMeetingKeys } from '../commands/use-meeting-keys.ts';
import { ErrorBoundary } from '../errors/error-boundary.tsx';
import { NotOpened } from '../errors/not-opened.tsx';
import { MeetingNotices } from '../notices/meeting-notices.tsx';
import { useConfidentialNotice } from '../notices/use-confidential-notice.ts';
import { useErasureNotice } from '../notices/use-erasure-notice.ts';
import { useUnknownItemNotice } from '../notices/use-unknown-item-notice.ts';
import { Busy } from '../routes/busy.tsx';
import { dayPath, HOME, type MeetingPlace, meetingPath } from '../routes/paths.ts';
import { usePageTitle } from '../routes/use-page-title.ts';
import { viewOfDay } from '../routes/view-of-day.ts';
import { useArrival } from './arrival.ts';
import type { BesideMeeting } from './beside.ts';
import { BesideView, preloadBeside } from './beside-view.tsx';
import { ClosedQuestions, preloadClosed } from './closed-sessions.tsx';
import { useAsCurrent } from './current-meeting.tsx';
import { DisclosureQuestion } from './disclosure-question.tsx';
import { FollowLink } from './follow-link.tsx';
import { fetchGuestEditor, preloadView, VIEWS } from './meeting-code.ts';
import { MeetingPrint } from './meeting-print.tsx';
import { MeetingViewOf, type MeetingViewProps } from './meeting-views.tsx';
import { TopBar } from './top-bar.tsx';
import { useEntry } from './use-entry.ts';
import { useOpening } from './use-opening.ts';
import { usePublishAhead } from './use-publish-ahead.ts';
import { useScrollToLine } from './use-scroll-to-line.ts';

const WAITING = lazyCode(async () => (await import('../../features/share/waiting-screen.tsx')).WaitingScreen);

/** A meeting's views, the likeliest first. */
export function preloadAll(): void {
  preloadView('plan');
  preloadView('run');
  preloadBeside();
  preloadFiles();
  preloadComments();
  WAITING.preload();
  preloadView('actions');
  preloadView('publish');
  preloadView('history');
  preloadClosed();
}

export interface MeetingFrameProps extends MeetingViewProps {
  readonly acts: LibraryActs;
  readonly preferences: PreferencesStore;
  readonly beside: BesideMeeting;
}

export function MeetingFrame(props: MeetingFrameProps) {
  const arrival = useArrival(dayPath(props.place.id));
  return (
    <>
      {arrival && arrival.phase !== 'settled' && <FollowLink arrival={arrival} />}
      {arrival?.phase === 'choosing' ? <Busy /> : <Opener {...props} />}
    </>
  );
}

function Opener(props: MeetingFrameProps) {
  const { place } = props;
  const { opening, reopen } = useOpening(place.id);
  // While the document is read, not after it.
  useEffect(() => (place.ofDay ? undefined : preloadView(place.view)), [place.ofDay, place.view]);
  if (opening.kind === 'busy') return <Busy />;
  if (opening.kind === 'failed') return <NotOpened error={opening.error} onReopen={reopen} />;
  // A session that was opened again can still hold words that somebody wrote offline.
  const closedIn = !wasReopened(opening.open.doc) && opening.open.meeting.getState().meta.closedIn;
  return (
    <MeetingProvider open={opening.open}>
      <DraftHistoryContext value={opening.open.undo}>
        {closedIn ? <ToMeetingAround id={closedIn} /> : <Entrance {...props} />}
      </DraftHistoryContext>
    </MeetingProvider>
  );
}

/** Links from action items and search results name a closed session, which is shown only within its meeting. */
function ToMeetingAround({ id }: { readonly id: MeetingId }): null {
  const own = `/m/${useOpenMeeting().id}`;
  const redirect = useRedirect(own);
  useLayoutEffect(
    () => redirect(location.hash.replace(/^#\/?/, '/').replace(own, `/m/${id}`)),
    [redirect, own, id],
  );
  return null;
}

/** A meeting that was joined has nothing to show until the first copy has come; then it opens where its day asks for. */
function Entrance(props: MeetingFrameProps) {
  const { ofDay = false } = props.place;
  const { id, sync } = useOpenMeeting();
  const { now, ownZone } = useServices();
  const lacksSeries = useArrival(dayPath(id))?.phase === 'downloading';
  // A newcomer would start to write in last week's minutes, or see a coming meeting just before the series page replaces it.
  const isHeldBack = useMeeting(
    (open) =>
      lacksSeries &&
      (isPastOrPublished({ now, ownZone }, open) || viewOfDay(open, now(), ownZone) === 'plan'),
  );
  const hasNothing = useAccess().kind === 'waiting';
  const [isFirstCopy, setFirstCopy] = useState(hasNothing);
  const isWhole = useIsWhole();
  // The first parts of a past meeting would show it as running, and then replay it.
  const isPartOfPast = useMeeting(
    (open) => isFirstCopy && !isWhole && isPastOrPublished({ now, ownZone }, open),
  );
  const isWaiting = hasNothing || isHeldBack || isPartOfPast;
  if (isFirstCopy && !isWaiting) setFirstCopy(false);
  const isEntering = useEntry(props.place, isWaiting);
  if (!isEntering) {
    return ofDay ? null : (
      <FollowProvider>
        <EarlierTalkProvider>
          <FilesProvider>
            <PresentColoursProvider>
              <MeetingTickets>
                <MeetingVoting>
                  <OpenFrame {...props} />
                </MeetingVoting>
              </MeetingTickets>
            </PresentColoursProvider>
          </FilesProvider>
        </EarlierTalkProvider>
      </FollowProvider>
    );
  }
  return <Waiting title={sync.room.getState().room?.invite.title ?? ''} />;
}

function Waiting({ title }: { readonly title: string }) {
  usePageTitle(title || t('library.state.waiting'));
  return <LazyView code={WAITING} props={{ homeHref: `#${HOME}` }} waiting={<Busy />} />;
}

function OpenFrame(props: MeetingFrameProps) {
  const { place, beside } = props;
  const relay = useStore(props.preferences, (chosen) => chosen.relay);
  const [, go] = useLocation();
  const [firstView] = useState(place.view);
  useLayoutEffect(fetchGuestEditor, []);
  // Any earlier, loading the other views would slow this one down.
  useEffect(() => {
    const later = (): void => whenIdle(preloadAll);
    VIEWS[firstView].fetch().then(later, later);
  }, [firstView]);
  usePlaceTold(place);
  useScrollToLine(place);
  useUnknownItemNotice(place);
  const isOutOfPlace =
    useMeeting((meeting) => meeting.meta.template) && place.view !== 'plan' && place.view !== 'history';
  // A template has nothing to run, to follow up or to publish.
  useLayoutEffect(() => {
    if (isOutOfPlace) go(meetingPath(place.id, 'plan'), { replace: true });
  }, [isOutOfPlace, place.id, go]);
  const title = useMeeting((meeting) => meeting.meta.title);
  usePageTitle(`${title || t('common.untitledMeeting')}, ${t(`common.view.${place.view}`)}`);
  useMeetingKeys();
  useConfidentialNotice();
  useErasureNotice();
  useTimersAnswered();
  useRunAnnouncements();
  useStepNotices();
  useTaskbar();
  usePublishAhead(place.view);
  useNotices(
    useStore(
      props.preferences,
      useShallow(({ sound, notices }) => ({ sound, system: notices })),
    ),
  );
  useAsCurrent();
  const isShared = useStore(useSync().room, ({ room }) => room !== null && !room.ended);
  const { show } = beside;
  const showShare = useCallback(() => show({ kind: 'share' }), [show]);
  return (
    <div className={styles.meeting}>
      <KeptAwake />
      <DisclosureQuestion />
      <ClosedQuestions />
      <MeetingPrint place={place} />
      <TopBar place={place} acts={props.acts} beside={beside} />
      <PanelBoundary>
        <MeetingNotices
          place={place}
          beside={beside}
          onSavePdf={props.onSavePdf}
          onRestore={(name) => props.acts.restore(place.id, name)}
        />
      </PanelBoundary>
      <div className={styles.view}>
        <ErrorBoundary resetKey={`${place.id}/${place.view}`}>
          <ShowReadersContext value={isShared ? showShare : null}>
            <CommentsProvider>{!isOutOfPlace && <MeetingViewOf {...props} />}</CommentsProvider>
          </ShowReadersContext>
        </ErrorBoundary>
      </div>
      <OverlayBoundary resetKey={beside.beside} onClose={() => beside.show(null)}>
        <BesideView
          {...beside}
          relay={relay}
          onRelay={(chosen) => props.preferences.setState({ relay: chosen })}
          onName={(name) => props.preferences.setState({ name })}
          itemHref={(item) => `#${meetingPath(place.id, 'run', item)}`}
        />
      </OverlayBoundary>
    </div>
  );
}

/** Whichever view is open. Apart, so that a press in the log renders nothing else here. */
function KeptAwake(): null {
  const run = useMeeting((meeting) => meeting.run);
  useKeptAwake(useMemo(() => deriveRun(run).phase === 'running', [run]));
  return null;
}

/** Tells the others where one is. Which row of the plan one is at, the plan tells; its address names a proposal. */
function usePlaceTold({ view, item: named }: MeetingPlace): void {
  const sync = useSync();
  const item = view === 'plan' ? null : named;
  useEffect(() => sync.setPlace({ view, item }), [sync, view, item]);
}
