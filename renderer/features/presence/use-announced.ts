// Comings and goings for those who do not see the avatars: one sentence for a burst, and none while this person types.

import { useEffect } from 'react';
import { throttle } from '../../../shared/base/debounce.ts';
import { shownName } from '../../../shared/i18n/display-names.ts';
import { sameInvite } from '../../session/library/rooms/room-memory.ts';
import { useSync } from '../../session/meeting/meeting-context.tsx';
import { isPresent } from '../../session/meeting/people/use-people.ts';
import type { PersonHere } from '../../session/sync-types.ts';
import { listen } from '../../stores/listen.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { changeWords, type Names } from './change-words.ts';

/** Joined to one sentence; who comes back within it was not away. Milliseconds. */
const WITHIN = 3000;
const TYPING_FOR = 3000;
/** While people keep coming, the sentence waits for them up to this long. */
const CROWD_FOR = 30_000;
/** After new keys or an outage, everybody has this long to return before they count as gone. */
const RETURN_WITHIN = 20_000;

export function useAnnounced(): void {
  const { people, status, room } = useSync();
  useEffect(() => {
    let told = namesOf(people.getState().people);
    let typedAt = Number.NEGATIVE_INFINITY;
    let [firstAt, cameAt, returnBy] = [0, 0, 0];
    const tell = throttle(() => {
      const left =
        Math.max(typedAt + TYPING_FOR, Math.min(cameAt + WITHIN, firstAt + CROWD_FOR)) - performance.now();
      if (left > 0) return tell.after(left);
      const now = namesOf(people.getState().people);
      // Without the server, most of a large meeting is out of sight but still there.
      if (status.getState().hint === 'spare-links') returnBy = performance.now() + RETURN_WITHIN;
      if (performance.now() < returnBy && [...told.keys()].some((user) => !now.has(user))) return tell();
      // That this computer is cut off is said by the strip.
      const words = status.getState().state === 'offline' ? '' : changeWords(told, now);
      told = now;
      if (words) announce(words);
    }, WITHIN);
    const off = people.subscribe((next, was) => {
      if (next.people === was.people) return;
      if (!tell.isPending()) firstAt = performance.now();
      if (next.people.filter(isPresent).length > was.people.filter(isPresent).length)
        cameAt = performance.now();
      tell();
    });
    const offStatus = status.subscribe((next, was) => {
      if (next.relayUp && !was.relayUp) returnBy = performance.now() + RETURN_WITHIN;
    });
    const offRoom = room.subscribe(({ room: next }, { room: was }) => {
      if (next && was && !sameInvite(next.invite, was.invite)) returnBy = performance.now() + RETURN_WITHIN;
    });
    const onTyping = () => {
      typedAt = performance.now();
    };
    const stop = listen(window, { beforeinput: onTyping }, { capture: true });
    return () => {
      off();
      offRoom();
      offStatus();
      tell.cancel();
      stop();
    };
  }, [people, status, room]);
}

function namesOf(people: readonly PersonHere[]): Names {
  return new Map(people.filter(isPresent).map(({ user, name }) => [user, shownName(name)]));
}
