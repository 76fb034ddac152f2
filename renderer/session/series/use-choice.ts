import { useEffect, useMemo, useState } from 'react';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { MINUTE } from '../../../shared/domain/time.ts';
import { isSameLink } from '../access/series-parts.ts';
import { useIsSharingKnown, useSharingStates } from '../library/rooms/use-sharing-states.ts';
import { useKeptMeetings } from '../library/use-meetings.ts';
import { useServices } from '../services.tsx';
import { type Choice, chooseMeeting, tenseOf, type Visitor } from './choose-meeting.ts';
import type { MeetingSummary } from './series-list.ts';

export interface SeriesView {
  readonly own: MeetingSummary;
  readonly tense: ReturnType<typeof tenseOf>;
  readonly series: MeetingId;
  readonly choice: Choice;
  /** The meeting's date is skipped, which does not count for a meeting that has minutes. */
  readonly isOnSkippedDate: boolean;
  /** The series document is on this device, and so is every meeting that its link has listed. */
  readonly hasArrived: boolean;
}

/** Which meeting is on in the series of the meeting `id`, live. It is `null` until that meeting is listed. */
export function useChoice(id: MeetingId): SeriesView | null {
  const { now, ownZone } = useServices();
  const all = useKeptMeetings()?.all;
  const [memoryOf, isKnown] = [useSharingStates(), useIsSharingKnown()];
  const [minute, setMinute] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setMinute((count) => count + 1), MINUTE);
    return () => clearInterval(timer);
  }, []);
  const own = isKnown ? all?.find((each) => each.id === id) : undefined;
  const link = memoryOf(id).room?.invite.series;
  const isLinked = (each: MeetingSummary): boolean => isSameLink(memoryOf(each.id).room?.invite.series, link);
  // A meeting that has not arrived, or was taken out of its series, names none. Its link still does.
  const series = own?.seriesId ?? all?.find((each) => each.plan && isLinked(each))?.seriesId ?? id;
  const { room } = memoryOf(series);
  const role: Visitor['role'] = room?.ended ? 'removed' : room?.invite.writeKey ? 'viewer' : 'editor';
  // biome-ignore lint/correctness/useExhaustiveDependencies: the choice also changes with the time
  const view = useMemo(() => {
    if (!all || !own) return null;
    const visitor = { now: now(), ownZone, role };
    return { own, series, tense: tenseOf(own, visitor), choice: chooseMeeting(own, series, all, visitor) };
  }, [all, own, series, role, now, ownZone, minute]);
  if (!all || !view) return null;
  const plan = all.find((each) => each.id === series)?.plan;
  return {
    ...view,
    isOnSkippedDate:
      !view.own.mergedFrom && Boolean(plan?.skipped.some((date) => date === view.own.occurrence)),
    hasArrived: plan !== undefined && !all.some((each) => each.waiting && isLinked(each)),
  };
}
