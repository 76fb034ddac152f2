// The page of a series: what comes next, what is open, and what was decided and written. Every list shows a bounded part.

import { bytesToHex } from '@noble/hashes/utils.js';
import { Calendar } from 'lucide-react';
import { type ReactNode, useDeferredValue, useMemo } from 'react';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { readSecretOf } from '../../../shared/invite/room-keys.ts';
import { isReadOnly } from '../../session/library/rooms/room-memory.ts';
import { useIsSharingKnown, useSharingStates } from '../../session/library/rooms/use-sharing-states.ts';
import { useRegisters } from '../../session/library/use-registers.ts';
import type { ListedSeries, MeetingSummary } from '../../session/series/series-list.ts';
import { useToday } from '../../session/series/use-today.ts';
import { useServices } from '../../session/services.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Decisions } from './decisions.tsx';
import { LastMinutes } from './last-minutes.tsx';
import { PastNotes } from './past-notes.tsx';
import { RuleConflict } from './rule-conflict.tsx';
import styles from './series.module.css';
import { SeriesContext, type SeriesLinks } from './series-context.ts';
import { SeriesHead } from './series-head.tsx';
import { missingCount, pastOf, registersOf } from './series-outline.ts';
import { StandingItems } from './standing-items.tsx';
import { TopicInbox } from './topic-inbox.tsx';
import { UpcomingMeetings } from './upcoming-meetings.tsx';

export interface SeriesViewProps {
  readonly listed: ListedSeries;
  /** Every document of this device, deleted or not. */
  readonly all: readonly MeetingSummary[];
  readonly links: SeriesLinks;
  /** The user's and the team's action items, as sections with their headings. `isPartial`: some meetings are not here. */
  readonly renderTasks: (isPartial: boolean) => ReactNode;
  /** Offers to share past meetings. */
  readonly sharing?: ReactNode;
  /** The sync status, and the buttons People and Share. */
  readonly team?: ReactNode;
  /** Tells of a new role, and asks a newcomer who they are. */
  readonly welcome?: ReactNode;
}

/** Waits to know who may edit: a viewer would see the editors' controls meanwhile. */
export function SeriesView(props: SeriesViewProps): ReactNode {
  return useIsSharingKnown() && <SeriesContent {...props} />;
}

function SeriesContent({
  listed,
  all,
  links,
  renderTasks,
  sharing,
  team,
  welcome,
}: SeriesViewProps): ReactNode {
  const { key, document, meetings } = listed;
  const id = key as MeetingId;
  const sharingOf = useSharingStates();
  const zone = document?.timeZone ?? meetings[0]?.timeZone ?? null;
  const start = document?.startMinutes ?? meetings[0]?.startMinutes ?? null;
  const today = useToday(zone);
  const times = timeFormat(useServices(), zone);
  const mayEdit = document !== null && !isReadOnly(sharingOf(id).room);
  const page = useMemo(
    () => ({ ...links, id, today, mayEdit, dayOn: (date: CalendarDate) => times.day(date, start) }),
    [links, id, today, mayEdit, times, start],
  );
  // A ticked task is drawn first; the rest of the page follows.
  const registers = useDeferredValue(useRegisters());
  const series = useMemo(() => registers && registersOf(registers, key), [registers, key]);
  const past = useMemo(() => pastOf(listed, today), [listed, today]);
  const linkOf = (of: MeetingId): string | undefined => {
    const link = sharingOf(of).room?.invite.series;
    return link && bytesToHex(readSecretOf(link));
  };
  const link = linkOf(document?.id ?? meetings[0]?.id ?? id);
  const missing = missingCount(key, all, (other) => link !== undefined && linkOf(other) === link);
  const isPartial = missing > 0;
  const tasks = useMemo(() => renderTasks(isPartial), [renderTasks, isPartial]);
  const isDeleted = all.some((each) => each.id === key && each.deletedAt !== null);
  const isEmpty = !document && meetings.length === 0;
  return (
    <SeriesContext value={page}>
      <main className={styles.page}>
        <div className={styles.column}>
          <SeriesHead listed={listed} all={all} team={team} />
          <div className={styles.gaps}>{welcome}</div>
          {isEmpty ? (
            <Empty
              icon={<Calendar size={20} />}
              title={t('library.series.empty')}
              text={t('library.series.emptyHint')}
            />
          ) : (
            <>
              {!mayEdit && (
                <Strip boxed className={styles.notice}>
                  {t(
                    document
                      ? sharingOf(id).room?.ended
                        ? 'series.noAccess'
                        : 'series.viewOnly'
                      : meetings[0]?.seriesId
                        ? isDeleted
                          ? 'series.deletedHere'
                          : 'series.notHere'
                        : 'series.nameOnly',
                  )}
                </Strip>
              )}
              {document?.plan && <RuleConflict plan={document.plan} meetings={meetings} />}
              {mayEdit && <div className={styles.gaps}>{links.renderGaps(id)}</div>}
              <div className={styles.pair}>
                <UpcomingMeetings listed={listed} all={all} series={series} />
                <LastMinutes past={past} />
              </div>
              {series && (
                <>
                  {tasks}
                  {series.document && (
                    <>
                      <TopicInbox series={series} listed={listed} all={all} />
                      <StandingItems series={series} />
                    </>
                  )}
                  <Decisions series={series} isPartial={isPartial} />
                  <PastNotes series={series} meetings={past} missing={missing} sharing={sharing} />
                </>
              )}
            </>
          )}
        </div>
      </main>
    </SeriesContext>
  );
}
