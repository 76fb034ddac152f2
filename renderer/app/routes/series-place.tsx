import { type ReactNode, useCallback, useMemo, useState } from 'react';
import { useLocation } from 'wouter';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { SeriesTasks } from '../../features/actions/lists/series-tasks.tsx';
import type { SeriesLinks } from '../../features/series/series-context.ts';
import { SeriesView, type SeriesViewProps } from '../../features/series/series-view.tsx';
import type { PreferencesStore } from '../../features/settings/preferences.ts';
import { LinkGaps } from '../../features/share/invite/link-gaps.tsx';
import { SeriesArchive } from '../../features/share/invite/series-archive.tsx';
import { SeriesTickets } from '../../features/tickets/series-tickets.tsx';
import { SeriesVoting } from '../../features/voting/series-voting.tsx';
import { LazyDialog } from '../../ui/lazy-dialog.tsx';
import { lazyCode } from '../../ui/lazy-view.tsx';
import { NotHere } from '../errors/not-here.tsx';
import { PendingReaders } from '../meeting/pending-readers.tsx';
import { PromotionNotice } from '../notices/access-notices.tsx';
import { dayPath, HOME, lineHref, meetingPath } from './paths.ts';
import { SeriesArrival } from './series-arrival.tsx';
import { SeriesTeam, SeriesWelcome, type TeamDialog } from './series-team.tsx';
import { UnsentStatus } from './unsent-status.tsx';

const ERASE = lazyCode(async () => (await import('../../features/erase/erase-dialog.tsx')).EraseListDialog);

export function SeriesPlace({
  listed,
  all,
  preferences,
}: Pick<SeriesViewProps, 'listed' | 'all'> & { readonly preferences: PreferencesStore }): ReactNode {
  const [, go] = useLocation();
  const [isErasing, setErasing] = useState(false);
  const [shown, setShown] = useState<TeamDialog | null>(null);
  const links = useMemo<SeriesLinks>(
    () => ({
      meetingHref: (id, view, proposal) =>
        `#${view ? meetingPath(id, view, proposal as ItemId | undefined) : dayPath(id)}`,
      lineHref,
      onPlan: (id) => go(meetingPath(id, 'plan')),
      onErase: () => setErasing(true),
      onDeleted: () => go(HOME),
      renderGaps: (seriesId, joining) => <LinkGaps seriesId={seriesId} joining={joining} />,
    }),
    [go],
  );
  const renderTasks = useCallback(
    (isPartial: boolean) => <SeriesTasks seriesId={listed.key} lineHref={lineHref} isPartial={isPartial} />,
    [listed.key],
  );
  const isKnown = all.some(({ id, seriesId, series }) => [id, seriesId, series].includes(listed.key));
  if (!isKnown && listed.meetings.length === 0) return <NotHere title={t('app.open.seriesNotFound')} />;
  const sharing = listed.document && <SeriesArchive seriesId={listed.document.id} />;
  return (
    <SeriesTickets key={listed.key} id={listed.key as MeetingId}>
      <SeriesVoting id={listed.key as MeetingId}>
        <SeriesView
          listed={listed}
          all={all}
          links={links}
          renderTasks={renderTasks}
          sharing={sharing}
          team={
            <>
              <UnsentStatus
                documents={all.filter(({ id, seriesId }) => id === listed.key || seriesId === listed.key)}
              />
              <SeriesTeam {...{ listed, all, preferences, shown }} onShow={setShown} />
            </>
          }
          welcome={
            <>
              <PromotionNotice series={listed.key} all={all} />
              {!shown && <SeriesWelcome />}
            </>
          }
        />
        <SeriesArrival series={listed.key} />
        <PendingReaders open={null} />
        {isErasing && (
          <LazyDialog
            code={ERASE}
            props={{ series: listed.key as MeetingId, onClose: () => setErasing(false) }}
          />
        )}
      </SeriesVoting>
    </SeriesTickets>
  );
}
