// The list of people of one open meeting over time: who is here now, who was, and when somebody who came back had been
// lost.

import { createStore, type StoreApi } from 'zustand/vanilla';
import { type PeerColour, pickColour } from '../../../../shared/domain/people/peer-colour.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import type { SeenPerson } from '../../library/rooms/room-memory.ts';
import type { People, PersonHere } from '../../sync-types.ts';
import { nextPeople, type PeopleBook, type PeopleFacts, recallPeople } from './people.ts';

/** How this computer and a person came to hear nothing of each other. */
export interface Apart {
  /** `null`: they never heard of each other. */
  readonly since: Instant | null;
  /** This computer heard nobody at some time since, or had not opened the meeting. */
  readonly wasAway: boolean;
}

export interface PeopleHere {
  readonly store: StoreApi<People>;
  update(facts: PeopleFacts): void;
  /** The room was left: nobody is known any more. */
  clear(): void;
  /** Before this person came (back). */
  apart(user: string): Apart;
  /** Whoever is live counts as seen `now`. */
  seen(now: Instant): readonly SeenPerson[];
}

export function followPeople(known: readonly SeenPerson[], now: Instant): PeopleHere {
  let book: PeopleBook = recallPeople(known, now);
  const store = createStore<People>(() => ({ people: book.people }));
  let awayAt = now;
  const lost = new Map(known.map(({ user, lastSeen }) => [user, lastSeen]));

  function set(next: PeopleBook, ownColour?: PeerColour): void {
    const changed = next.people !== book.people || ownColour !== store.getState().ownColour;
    book = next;
    if (changed) store.setState({ people: next.people, ownColour });
  }

  return {
    store,
    update: (facts) => {
      const before = new Map(book.people.map((person) => [person.user, person]));
      const next = nextPeople(book, facts);
      const { user, name, sessions } = facts;
      const others = next.people.filter(({ liveness }) => liveness !== 'away');
      // A second window takes the colour of the first.
      const twin = sessions.find(({ state }) => state?.user === user && state.colour);
      const colour = store.getState().ownColour ?? twin?.state?.colour;
      // Not before somebody is heard: a newcomer would claim a colour that is taken.
      const isHeard = colour !== undefined || sessions.some(({ state }) => state !== null);
      set(next, isHeard && others.length > 0 ? pickColour({ user, name, colour }, others) : undefined);
      if (!facts.hearing) awayAt = facts.now;
      for (const { user, liveness, lastSeen } of book.people) {
        if (liveness !== 'live') lost.set(user, lastSeen);
        else if (!before.has(user)) lost.delete(user);
      }
    },
    clear: () => {
      lost.clear();
      set(recallPeople([], now));
    },
    apart: (user) => {
      const since = lost.get(user) ?? null;
      return { since, wasAway: since !== null && since <= awayAt };
    },
    seen: (now) =>
      book.people.map(({ user, name, liveness, lastSeen }) => ({
        user,
        name,
        lastSeen: liveness === 'live' ? now : lastSeen,
      })),
  };
}

/** Whether the lists differ in nothing that is remembered: carets and round trips are not. */
export function samePeople(before: readonly PersonHere[], after: readonly PersonHere[]): boolean {
  return (
    before.length === after.length &&
    after.every(({ user, name, lastSeen }, at) => {
      const other = before[at];
      return other?.user === user && other.name === name && other.lastSeen === lastSeen;
    })
  );
}
