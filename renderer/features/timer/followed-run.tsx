// The run of a followed meeting and the room's clock, for whichever timer shows them.

import { type ReactNode, useMemo } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { PersonId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { type Public, publicName } from '../../../shared/publish/gate/public.ts';
import { publicAgenda } from '../../../shared/publish/gate/titles.ts';
import type { FollowedMeeting } from '../../session/meeting/run/follow-meeting.ts';
import { type RunFacts, useRunFacts } from '../../session/meeting/run/use-run-facts.ts';
import { useRunTicker } from '../../session/meeting/run/use-run-ticker.ts';
import { TickerContext } from '../../session/meeting/run/use-tick.ts';
import { useServices } from '../../session/services.tsx';
import { useLateMarks } from './use-late-marks.ts';

/** Lets what is in it tick with the room's time. */
export function RoomTime(props: {
  readonly followed: FollowedMeeting;
  readonly facts: RunFacts;
  readonly children: ReactNode;
}) {
  const ticker = useRunTicker(props.followed.line.now, props.facts.state);
  return <TickerContext value={ticker}>{props.children}</TickerContext>;
}

/** All that a timer's window knows of its meeting. */
export interface TimerFacts extends RunFacts {
  readonly days: Public<RunFacts['days']>;
  readonly title: Public<string>;
  readonly names: (people: readonly PersonId[]) => string;
}

/** The agenda passes the gate when it changes, and not with each tick. */
export function useFollowedRun({ id, meeting, line }: FollowedMeeting): TimerFacts {
  const reader = useServices();
  const { days, run, meta, people } = useStore(
    meeting,
    useShallow(({ days, run, meta, people }) => ({ days, run, meta, people })),
  );
  const late = useLateMarks(id, meta, run.length > 0);
  // Until the series has been read, no title is known to be public.
  const open = useMemo(
    () => publicAgenda(days, late ? t('common.confidentialItem') : '…', late ?? days.map((day) => day.id)),
    [days, late],
  );
  const facts = useRunFacts(open, run, timeFormat(reader, meta.timeZone), line.now);
  return useMemo(
    () => ({
      ...facts,
      days: open,
      title: publicName(meta.title || t('common.untitledMeeting')),
      names: (ids) => ids.flatMap((id) => people.find((person) => person.id === id)?.name ?? []).join(', '),
    }),
    [facts, open, meta.title, people],
  );
}
