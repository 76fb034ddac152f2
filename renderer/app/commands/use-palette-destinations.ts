import { useMemo } from 'react';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { MeetingSummary } from '../../features/library/meeting-summary.ts';
import { listedDates } from '../../session/library/meeting-times.ts';
import { plannedDay } from '../../session/meeting/agenda/day-plan.ts';
import { listSeries } from '../../session/series/series-list.ts';
import { useServices } from '../../session/services.tsx';
import { useCurrentMeeting } from '../meeting/current-meeting.tsx';
import { meetingPath, seriesPath } from '../routes/paths.ts';

/** Something to go to. */
export interface PaletteGoal {
  readonly id: string;
  readonly label: string;
  readonly detail: string;
  readonly path: string;
}

/** The agenda items of the open meeting; none outside of one. */
export function useItemDestinations(): readonly PaletteGoal[] {
  const open = useCurrentMeeting();
  const reader = useServices();
  return useMemo(() => {
    if (!open) return [];
    const { days, meta } = open.meeting.getState();
    return days.flatMap((day) =>
      day.blocks
        .flatMap((block) => block.items)
        .map((item) => ({
          id: item.id,
          label: item.title,
          detail: plannedDay(timeFormat(reader, meta.timeZone), day).date('short'),
          path: meetingPath(open.id, 'run', item.id),
        })),
    );
  }, [open, reader]);
}

/** `all`: every document of this device. */
export function useSeriesDestinations(all: readonly MeetingSummary[] | undefined): readonly PaletteGoal[] {
  return useMemo(
    () =>
      listSeries(all ?? []).map(({ key, name }) => ({
        id: `series/${key}`,
        label: name || t('common.untitledMeeting'),
        detail: t('common.series'),
        path: seriesPath(key),
      })),
    [all],
  );
}

/** The meetings as places to go to. */
export function usePaletteDestinations(meetings: readonly MeetingSummary[] | null): readonly PaletteGoal[] {
  const reader = useServices();
  return useMemo(
    () =>
      (meetings ?? []).map((meeting) => ({
        id: meeting.id,
        label: meeting.title || t('common.untitledMeeting'),
        detail: meeting.template
          ? t('library.template')
          : (listedDates(meeting, reader) ?? t('search.noDate')),
        path: meetingPath(meeting.id, meeting.live ? 'run' : 'plan'),
      })),
    [meetings, reader],
  );
}
