// Who runs the open meeting, for every place that offers a control of the timer.

import { useEffect, useState } from 'react';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { createDisposer } from '../../../../shared/base/disposer.ts';
import { claimsOf, personOfUser } from '../../../../shared/doc/people/read-claims.ts';
import { readRunSteps, readTakeOvers, takeOversOf } from '../../../../shared/doc/runners.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { RunnerFacts, Runners } from '../../../../shared/domain/run/runners.ts';
import { findRunners } from '../../../../shared/domain/run/runners.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import { isOwner } from '../../library/rooms/room-memory.ts';
import type { Services } from '../../services.tsx';
import { useServices } from '../../services.tsx';
import type { Room } from '../../sync-types.ts';
import { useOpenMeeting } from '../meeting-context.tsx';
import type { OpenMeeting } from '../open-meeting.ts';

export function readRunners(open: OpenMeeting, services: Pick<Services, 'me' | 'ownZone'>): Runners {
  const { room } = open.sync.room.getState();
  return !room || room.ended ? { names: [], includesMe: true } : runnersInRoom(open, services, room);
}

/** Who runs the meeting in `room`, or did so when the user lost access to it. */
function runnersInRoom(
  { doc, meeting: store, sync }: OpenMeeting,
  { me, ownZone }: Pick<Services, 'me' | 'ownZone'>,
  room: Room,
): Runners {
  const meeting = store.getState();
  const zone = meeting.meta.timeZone ?? ownZone;
  const facts: RunnerFacts = {
    meeting,
    steps: readRunSteps(doc),
    takeOvers: readTakeOvers(doc),
    personOf: (user) => personOfUser(doc, meeting.people, user),
    today: wallTime(sync.clock.now(), zone).date,
    zone,
  };
  // The owner's second device joined by invite too.
  return findRunners(facts, me, !room.guest || (Boolean(room.invite.owner) && isOwner(room)));
}

/** Calls `onChange` whenever the runners, the steps or the take-overs may have changed. */
export function watchRunners({ doc, meeting, sync }: OpenMeeting, onChange: () => void): Dispose {
  const off = createDisposer();
  off.add(meeting.subscribe(onChange));
  off.add(sync.room.subscribe(onChange));
  for (const root of [claimsOf(doc), takeOversOf(doc)]) {
    root.observe(onChange);
    off.add(() => root.unobserve(onChange));
  }
  return off.dispose;
}

export function useRunners(): Runners {
  return useRunnerValue(readRunners);
}

/** Keeps what `read` returns up to date, and re-renders only if it differs. `read` must be stable. */
export function useRunnerValue<T>(read: (open: OpenMeeting, services: Services) => T): T {
  const open = useOpenMeeting();
  const services = useServices();
  const [value, setValue] = useState(() => read(open, services));
  useEffect(() => {
    const update = (): void => {
      const next = read(open, services);
      setValue((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next));
    };
    update();
    return watchRunners(open, update);
  }, [open, services, read]);
  return value;
}

export function runnerWords({ names }: Runners): string {
  return names.length > 0 ? t('run.runners.named', { names: formatList(names) }) : t('run.runners.unnamed');
}
