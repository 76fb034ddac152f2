// What this computer tells the person at it while a meeting runs, whichever view is open: that time runs out, by a tone or
// a notice if they want that, and that their own item is near. Renders nothing.

import { useEffect, useRef } from 'react';
import { listedName } from '../../../shared/doc/people/read-claims.ts';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { foldName } from '../../../shared/domain/people/person-search.ts';
import { formatDuration } from '../../../shared/domain/plan/estimate.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { MINUTE, minutes } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { mapPublic, type Public } from '../../../shared/publish/gate/public.ts';
import { publicAgenda } from '../../../shared/publish/gate/titles.ts';
import { showNotice } from '../../platform/system-notice.ts';
import { playTone, unlockTones } from '../../platform/tone.ts';
import { setUnthrottledTimer } from '../../platform/unthrottled-timer.ts';
import { itemTitle } from '../../session/meeting/agenda/item-title.ts';
import { ownSessions } from '../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { isOnlyReading } from '../../session/meeting/people/only-reading.ts';
import { callSpeakers, callsOf, startsToCome, untilNextCall } from '../../session/meeting/run/calls.ts';
import { watchPhases } from '../../session/meeting/run/watch-phases.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { callWords, phaseNotice } from './notice-words.ts';

export interface NoticeWishes {
  readonly sound: boolean;
  readonly system: boolean;
}

/** Starts are read to the minute: looking again this often is enough. */
const LOOK_EVERY = 15_000;
/** A start can recede as fast as the clock advances, and stay just short of its call. */
const SHORTEST_WAIT = 500;

export function useNotices(wishes: NoticeWishes): void {
  const open = useOpenMeeting();
  const services = useServices();
  const { me, ownZone, zoneChoice } = services;
  const toasts = useToasts();
  const latest = useRef(wishes);
  latest.current = wishes;
  useEffect(() => (wishes.sound ? unlockTones() : undefined), [wishes.sound]);

  useEffect(() => {
    const { meeting, sync } = open;
    return watchPhases(meeting, sync.clock.now, (clock, item) => {
      const text = phaseNotice(clock, item.kind);
      if (text === null) return;
      if (latest.current.sound) playTone().catch(console.warn);
      const title = publicTitle(meeting.getState(), item.id);
      const [name, route] = [`quorum:phase:${open.id}`, `/m/${open.id}/run/${item.id}`];
      const notice = mapPublic(title, (title) => ({ title, text, name, route }));
      if (latest.current.system)
        showNotice(notice, () => toasts.show({ text: `${notice.title} · ${text}`, subject: name }));
    });
  }, [open, toasts]);

  useEffect(() => {
    const { meeting, sync } = open;
    const store = callsOf(open);
    let cancel = (): void => {};
    const look = () => {
      const now = sync.clock.now();
      const state = meeting.getState();
      const { calls: before } = store.getState();
      const starts = startsToCome(state, state.meta.timeZone ?? ownZone, now);
      const wait = Math.max(untilNextCall(starts, now), SHORTEST_WAIT);
      cancel = setUnthrottledTimer(look, Math.min(wait, LOOK_EVERY));
      const calls = callSpeakers(before, starts, now);
      if (calls === before) return;
      store.setState({ calls });
      for (const [item, told] of calls) {
        const homes = [
          state,
          ...ownSessions(open.closed.store.getState().items.get(item)).map((each) =>
            each.open.meeting.getState(),
          ),
        ];
        const name = listedName(open.doc, state.people, me);
        if (told === before.get(item) || !homes.some((home) => speaksIn(home, item, name))) continue;
        const notice = mapPublic(publicTitle(state, item), (title) => ({
          title,
          text: callWords(title, told, now, timeFormat({ ownZone, zoneChoice }, state.meta.timeZone)),
          name: `quorum:call:${item}`,
          route: `/m/${open.id}/run/${item}`,
        }));
        toasts.show({ text: notice.text, subject: `call:${item}` });
        if (latest.current.system) showNotice(notice);
      }
    };
    look();
    return () => cancel();
  }, [open, me, ownZone, zoneChoice, toasts]);

  // A clock that is set forward cannot be told from a sleep, so the person at it gets to know.
  useEffect(() => {
    const lead = () => open.sync.clock.now() - performance.now();
    let before = lead();
    const timer = setInterval(() => {
      const count = Math.round((lead() - before) / MINUTE);
      before = lead();
      if (count < 2) return;
      const { phase, startedAt } = deriveRun(open.meeting.getState().run);
      const wasRunning =
        phase === 'running' && open.sync.clock.now() - (startedAt ?? 0) >= (count - 1) * MINUTE;
      if (wasRunning && !isOnlyReading(open, services))
        toasts.show({
          text: t('timer.jumped', { duration: formatDuration(minutes(count)) }),
          subject: 'jump',
        });
    }, LOOK_EVERY);
    return () => clearInterval(timer);
  }, [open, services, toasts]);
}

/** Notices come only while a day runs, and a series marks items late only before that. */
export function publicTitle({ days }: Meeting, id: ItemId): Public<string> {
  return mapPublic(publicAgenda(days, t('common.confidentialItem'), []), (open) => itemTitle(open, id) ?? '');
}

/** Whether the person of this name presents the item or is its guest. */
function speaksIn({ days, people }: Meeting, id: ItemId, name: string): boolean {
  const key = foldName(name);
  const item = findItem(days, id)?.item;
  return (
    key !== '' &&
    people.some(
      (person) =>
        foldName(person.name) === key &&
        (item?.presenters.includes(person.id) || person.guestOf.includes(id)),
    )
  );
}
