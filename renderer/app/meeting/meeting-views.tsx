// The five views of a meeting: what each is given. Those that show the texts of all items get the
// whole record.

import {
  type ReactNode,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useState,
  useSyncExternalStore,
} from 'react';
import { useLocation } from 'wouter';
import { createStore } from 'zustand/vanilla';
import { updatesOf } from '../../../shared/doc/schema.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { OverviewText } from '../../features/overview/overview-text.tsx';
import { type ClosedParts, ClosedPartsContext } from '../../session/meeting/closed/closed-scope.tsx';
import type { OwnSession } from '../../session/meeting/closed/use-closed.ts';
import { useIsOnRecord, useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { OverviewContext } from '../../session/meeting/overview.tsx';
import { QuestionsContext } from '../../session/meeting/question-slots.tsx';
import { ResultsContext } from '../../session/meeting/results-slot.ts';
import { ReviewContext } from '../../session/meeting/review-slot.tsx';
import type { OpenReview } from '../../session/meeting/use-review.ts';
import { whenIdle } from '../../session/when-idle.ts';
import { LazyDialog } from '../../ui/lazy-dialog.tsx';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { FollowUpContext, type FollowUpStore, NO_FOLLOW_UP } from '../../ui/text/follow-up.ts';
import { Busy } from '../routes/busy.tsx';
import {
  asksToSend,
  historyPath,
  lineHref,
  type MeetingPlace,
  meetingPath,
  openingPath,
  REPORT,
} from '../routes/paths.ts';
import { CLOSED_MINUTES, EarlierTasks, Readers, SessionScope } from './closed-sessions.tsx';
import { VIEWS } from './meeting-code.ts';
import { RunPaste } from './run-paste.tsx';
import { SessionTabs } from './session-tabs.tsx';
import { useTypesetter } from './use-publish-ahead.ts';
import { useRecord } from './use-record.ts';

const REVIEW = lazyCode(
  async () => (await import('../../features/actions/lists/review-tasks.tsx')).ReviewTasks,
);
const SHARING = lazyCode(
  async () => (await import('../../features/share/invite/review-sharing.tsx')).ReviewSharing,
);
const renderSharing = (review: OpenReview): ReactNode => (
  <LazyView code={SHARING} props={{ review }} waiting={null} />
);
const APPROVAL = lazyCode(
  async () => (await import('../../features/publish/approval/approval-panel.tsx')).ApprovalPanel,
);
const minutesHref = (meeting: MeetingId): string => `#${meetingPath(meeting, 'publish')}`;
const review = {
  tasks: <LazyView code={REVIEW} props={{ lineHref, renderSharing }} waiting={null} />,
  minutes: <LazyView code={APPROVAL} props={{ minutesHref }} waiting={null} />,
};

const QUESTIONS = lazyCode(
  async () => (await import('../../features/publish/questions/run-questions.tsx')).RunQuestions,
);
const SAME_PEOPLE = lazyCode(
  async () => (await import('../../features/publish/questions/question-list.tsx')).SamePeopleList,
);

const overview = <OverviewText />;
const RESULTS = lazyCode(
  async () => (await import('../../features/publish/results/meeting-results.tsx')).MeetingResults,
);

export interface MeetingViewProps {
  readonly place: MeetingPlace;
  /** A PDF was asked for; Publish makes it. */
  readonly pdfWished: boolean;
  readonly onPdfAnswered: () => void;
  readonly onSavePdf: () => void;
}

/** The view that the address names. */
export function MeetingViewOf(props: MeetingViewProps): ReactNode {
  const { id } = props.place;
  const { onSavePdf } = props;
  const results = useMemo(
    () => (
      <LazyView
        code={RESULTS}
        props={{ lineHref, topPath: openingPath(id, 'notes'), onSavePdf }}
        waiting={null}
      />
    ),
    [id, onSavePdf],
  );
  const questions = useMemo(() => {
    const itemPath = (item: ItemId): string => `#${meetingPath(id, 'run', item)}`;
    return {
      all: <LazyView code={QUESTIONS} props={{ itemPath }} waiting={null} />,
      samePeople: <LazyView code={SAME_PEOPLE} props={{}} waiting={null} />,
    };
  }, [id]);
  return (
    <QuestionsContext value={questions}>
      <OverviewContext value={overview}>
        <ResultsContext value={results}>
          <View {...props} />
        </ResultsContext>
      </OverviewContext>
    </QuestionsContext>
  );
}

function View({ place, pdfWished, onPdfAnswered }: MeetingViewProps) {
  const [, go] = useLocation();
  const itemPath = (item: ItemId) => `#${meetingPath(place.id, 'run', item)}`;
  switch (place.view) {
    case 'plan':
      return (
        <LazyView code={VIEWS.plan} props={place.item ? { target: place.item } : {}} waiting={<Busy />} />
      );
    case 'run':
      return (
        <ReviewContext value={review}>
          <FollowUp>
            <RunPaste>
              <ClosedPartsContext value={CLOSED_PARTS}>
                <LazyView
                  code={VIEWS.run}
                  props={place.item ? { item: place.item } : {}}
                  waiting={<Busy />}
                />
              </ClosedPartsContext>
            </RunPaste>
          </FollowUp>
        </ReviewContext>
      );
    case 'actions':
      return (
        <SessionTabs
          renderClosed={(session) => (
            <SessionScope session={session}>
              <Actions />
            </SessionScope>
          )}
        >
          <Actions />
        </SessionTabs>
      );
    case 'publish':
      return (
        <SessionTabs
          renderClosed={(session) => (
            <SessionScope session={session}>
              <ClosedMinutes {...{ session, itemPath, pdfWished, onPdfAnswered }} />
            </SessionScope>
          )}
        >
          <Publish
            itemPath={itemPath}
            changesHref={(version) => `#${historyPath(place.id, `now-v${version}`)}`}
            sendsMinutes={asksToSend(place, location.search)}
            // The empty query clears `send=1`, so that a reload does not open the dialog again.
            onSendClosed={() => go(`${meetingPath(place.id, 'publish')}?`, { replace: true })}
            pdfWished={pdfWished}
            onPdfAnswered={onPdfAnswered}
          />
        </SessionTabs>
      );
    case 'history':
      return <History place={place} itemPath={itemPath} />;
  }
}

const FOLLOWED_LINES = lazyCode(
  async () => (await import('../../features/actions/follow-up/followed-lines.tsx')).FollowedLines,
);

/** The texts of a meeting show what became of its action items. Outside a series, that matters once it is over or has updates. */
function FollowUp(props: { readonly isAroundOver?: boolean; readonly children: ReactNode }): ReactNode {
  const { isAroundOver = false, children } = props;
  const updates = updatesOf(useOpenMeeting().doc);
  const isInSeries = useMeeting(({ meta }) => !meta.template && Boolean(meta.seriesId ?? meta.series));
  const subscribe = useCallback(
    (onChange: () => void) => {
      updates.observe(onChange);
      return () => updates.unobserve(onChange);
    },
    [updates],
  );
  const hasUpdates = useSyncExternalStore(subscribe, () => updates.size > 0);
  const isFollowed = useIsOnRecord() || isAroundOver || isInSeries || hasUpdates;
  const [store] = useState(
    (): FollowUpStore => createStore(() => ({ lines: isFollowed ? null : new Map() })),
  );
  useLayoutEffect(
    () => store.setState(isFollowed ? { lines: null } : NO_FOLLOW_UP.getState()),
    [store, isFollowed],
  );
  // Reading all registers would compete with the meeting's first render.
  const [isIdle, setIdle] = useState(isInSeries);
  useEffect(() => (isFollowed ? whenIdle(() => setIdle(true)) : undefined), [isFollowed]);
  return (
    <FollowUpContext value={store}>
      {children}
      {isFollowed && isIdle && <LazyView code={FOLLOWED_LINES} props={{ lineHref }} waiting={null} />}
    </FollowUpContext>
  );
}

const FollowedSession: ClosedParts['Scope'] = ({ session, children }) => {
  const isAroundOver = useIsOnRecord();
  return (
    <SessionScope session={session}>
      <FollowUp isAroundOver={isAroundOver}>{children}</FollowUp>
    </SessionScope>
  );
};

const CLOSED_PARTS: ClosedParts = { EarlierTasks, Readers, Scope: FollowedSession };

interface RecordViewProps {
  readonly itemPath: (item: ItemId) => string;
}

const NEW_ACTION = lazyCode(
  async () => (await import('../../features/quick-action/quick-action-dialog.tsx')).MeetingActionDialog,
);

function Actions() {
  const [isAdding, setAdding] = useState(false);
  const record = useRecord();
  return (
    <>
      <LazyView
        code={VIEWS.actions}
        props={{ record, lineHref, allHref: `#${REPORT}`, onAdd: () => setAdding(true) }}
        waiting={<Busy />}
      />
      {isAdding && <LazyDialog code={NEW_ACTION} props={{ onClose: () => setAdding(false) }} expectsTyping />}
    </>
  );
}

function Publish(
  props: RecordViewProps & {
    readonly changesHref: (version: string) => string;
    readonly sendsMinutes: boolean;
    readonly onSendClosed: () => void;
  } & Pick<MeetingViewProps, 'pdfWished' | 'onPdfAnswered'>,
) {
  useTypesetter();
  const record = useRecord();
  return <LazyView code={VIEWS.publish} props={{ ...props, record }} waiting={<Busy />} />;
}

function ClosedMinutes(
  props: RecordViewProps & { readonly session: OwnSession } & Pick<
      MeetingViewProps,
      'pdfWished' | 'onPdfAnswered'
    >,
): ReactNode {
  useTypesetter();
  const record = useRecord();
  return <LazyView code={CLOSED_MINUTES} props={{ ...props, record }} waiting={<Busy />} />;
}

function History(props: RecordViewProps & { readonly place: MeetingPlace }) {
  const { id, shown = '' } = props.place;
  const [, go] = useLocation();
  const record = useRecord();
  return (
    <LazyView
      code={VIEWS.history}
      props={{
        record,
        shown,
        itemPath: props.itemPath,
        onShow: (next: string) => go(historyPath(id, next), { replace: shown !== '' }),
        onCopied: (copy: MeetingId) => go(meetingPath(copy, 'plan')),
      }}
      waiting={<Busy />}
    />
  );
}
