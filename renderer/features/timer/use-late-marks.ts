import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { lateMarks } from '../../../shared/domain/series/late-marks.ts';
import { registerStoreOf } from '../../session/library/register-store.ts';
import { seriesWhenRead } from '../../session/library/use-registers.ts';
import { todayIn } from '../../session/series/series-services.ts';
import { useServices } from '../../session/services.tsx';

/**
 * The ids that the series marks confidential, in a meeting that has not begun: no editor may have opened it since. `null` while
 * the series is being read.
 */
export function useLateMarks(
  id: MeetingId,
  meta: Meeting['meta'],
  hasBegun: boolean,
): readonly string[] | null {
  const services = useServices();
  const store = registerStoreOf(services.library);
  const isNeeded = !hasBegun && (meta.series !== '' || Boolean(meta.seriesId));
  useEffect(() => (isNeeded ? store.retain() : undefined), [store, isNeeded]);
  const all = useStore(store, (state) => (isNeeded ? state.all : null));
  return useMemo(() => {
    const series = isNeeded ? seriesWhenRead(all, id, { meta }) : null;
    if (series === undefined) return null;
    const own = all?.registers.find(({ meeting }) => meeting === id);
    return series && own ? lateMarks(own, series, todayIn(services, meta.timeZone)) : [];
  }, [isNeeded, all, id, meta, services]);
}
