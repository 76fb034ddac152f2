// Conflicts of a series, told where its people are: on Home, and in its meetings.

import { type ReactNode, useState } from 'react';
import { useLocation } from 'wouter';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { conflictingRules, duplicateOf } from '../../../shared/domain/series/conflicts.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useKeptMeetings } from '../../session/library/use-meetings.ts';
import { useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { MeetingSummary } from '../../session/series/series-list.ts';
import { useToday } from '../../session/series/use-today.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';
import { dayPath, seriesPath } from '../routes/paths.ts';

function hasRuleConflict({ id, seriesId, plan, deletedAt }: MeetingSummary, today: CalendarDate): boolean {
  return (
    plan !== undefined && seriesId === id && deletedAt === null && conflictingRules(plan, today).length > 0
  );
}

export function HomeNotices({ all }: { readonly all: readonly MeetingSummary[] }): ReactNode {
  const today = useToday();
  return all
    .filter((each) => hasRuleConflict(each, today))
    .map((series) => <RuleStrip key={series.id} series={series} boxed />);
}

export function SeriesNotices(): ReactNode {
  const isInSeries = useMeeting(({ meta }) => Boolean(meta.seriesId || meta.series || meta.repeat));
  return isInSeries && <Conflicts />;
}

function Conflicts(): ReactNode {
  const { id } = useOpenMeeting();
  const all = useKeptMeetings()?.all ?? [];
  const today = useToday();
  const [, go] = useLocation();
  const [closedIn, setClosedIn] = useState<MeetingId | null>(null);
  const own = all.find((each) => each.id === id);
  const duplicate = own && duplicateOf(own, all);
  const series = all.find((each) => each.id === own?.seriesId && !own.isHeld && hasRuleConflict(each, today));
  if (closedIn === id) return null;
  const close = (
    <Button size="sm" variant="quiet" onPress={() => setClosedIn(id)}>
      {t('common.close')}
    </Button>
  );
  return (
    <>
      {duplicate && (
        <Notice kind="duplicate-meeting">
          <Strip
            tone="warn"
            role="status"
            actions={
              <>
                <Button size="sm" onPress={() => go(dayPath(duplicate.id))}>
                  {t('series.duplicate.open')}
                </Button>
                {close}
              </>
            }
          >
            {t('series.duplicate.notice')}
          </Strip>
        </Notice>
      )}
      {series && (
        <Notice kind="rule-conflict">
          <RuleStrip series={series} close={close} />
        </Notice>
      )}
    </>
  );
}

function RuleStrip(props: {
  readonly series: MeetingSummary;
  readonly boxed?: boolean;
  readonly close?: ReactNode;
}): ReactNode {
  const [, go] = useLocation();
  const { id, series, title } = props.series;
  return (
    <Strip
      tone="warn"
      role="status"
      boxed={props.boxed}
      actions={
        <>
          <Button size="sm" onPress={() => go(seriesPath(id))}>
            {t('series.conflict.review')}
          </Button>
          {props.close}
        </>
      }
    >
      {t('series.conflict.notice', { name: series || title || t('common.untitledMeeting') })}
    </Strip>
  );
}
