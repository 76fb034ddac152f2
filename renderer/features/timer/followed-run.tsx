// The run of a followed meeting and the room's clock, for whichever timer shows them.

import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { FollowedMeeting } from '../../session/meeting/run/follow-meeting.ts';
import { type RunFacts, useRunFacts } from '../../session/meeting/run/use-run-facts.ts';
import { useRunTicker } from '../../session/meeting/run/use-run-ticker.ts';
import { TickerContext } from '../../session/meeting/run/use-tick.ts';
import { useServices } from '../../session/services.tsx';

/** Lets what is in it tick with the room's time. */
export function RoomTime(props: {
  readonly followed: FollowedMeeting;
  readonly facts: RunFacts;
  readonly children: ReactNode;
}) {
  const ticker = useRunTicker(props.followed.line.now, props.facts.state);
  return <TickerContext value={ticker}>{props.children}</TickerContext>;
}

export function useFollowedRun({ meeting, line }: FollowedMeeting): RunFacts {
  const reader = useServices();
  const { days, run, zone } = useStore(
    meeting,
    useShallow((now) => ({ days: now.days, run: now.run, zone: now.meta.timeZone })),
  );
  return useRunFacts(days, run, timeFormat(reader, zone), line.now);
}
