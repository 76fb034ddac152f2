// This session as the others see it: where it is, its caret, whether it types. Says only what changed, carets at most
// eight times a second, and nothing while nobody is there to hear it.

import type { Awareness } from 'y-protocols/awareness';
import { debounce, throttle } from '../../../../shared/base/debounce.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { PeerColour } from '../../../../shared/domain/people/peer-colour.ts';
import type { Identity } from '../../identity.ts';
import type { Caret } from '../../sync-types.ts';
import { sameCaret } from './people.ts';
import { type PresenceState, writePresence } from './presence-state.ts';

export interface Place {
  readonly view: string;
  readonly item: ItemId | null;
}

export interface Presence {
  setName(name: string): void;
  setColour(colour: PeerColour | undefined): void;
  setPlace(place: Place): void;
  setCaret(caret: Caret | null): void;
  noteTyping(): void;
  /** Any change that the user has made to the meeting. */
  noteEdit(): void;
  /** Whether anybody is there. When somebody comes, all that was held back is said. */
  setHeard(heard: boolean): void;
  dispose(): void;
}

export interface PresenceOptions {
  readonly identity: Identity;
  readonly name: string;
  readonly place: Place;
}

const CARET_EVERY = 125;
const TYPING_FOR = 3_000;
const WRITER_FOR = 300_000;

export function createPresence(
  awareness: Pick<Awareness, 'setLocalState'>,
  { identity, name, place }: PresenceOptions,
): Presence {
  let state: PresenceState = { ...identity, name, ...place, typing: false, caret: null };
  let heard = false;
  let saidAt = Number.NEGATIVE_INFINITY;
  const sayLater = throttle(say);
  const stopTyping = debounce(() => change({ typing: false }), TYPING_FOR);
  const stopWriting = debounce(() => change({ isWriter: false }), WRITER_FOR);

  function say(): void {
    sayLater.cancel();
    if (!heard) return;
    saidAt = performance.now();
    awareness.setLocalState({ ...writePresence(state) });
  }

  function change(patch: Partial<PresenceState>): void {
    state = { ...state, ...patch };
    say();
  }

  // The first peer gets this state as soon as it connects.
  awareness.setLocalState({ ...writePresence(state) });

  return {
    setName: (next) => {
      if (next !== state.name) change({ name: next });
    },
    setColour: (colour) => {
      if (colour !== state.colour) change({ colour });
    },
    setPlace: (next) => {
      if (next.view !== state.view || next.item !== state.item) change(next);
    },
    setCaret: (caret) => {
      if (sameCaret(caret, state.caret)) return;
      state = { ...state, caret };
      const wait = saidAt + CARET_EVERY - performance.now();
      if (wait <= 0) say();
      else sayLater.after(wait);
    },
    noteTyping: () => {
      stopTyping();
      if (!state.typing) change({ typing: true });
    },
    noteEdit: () => {
      stopWriting();
      if (!state.isWriter) change({ isWriter: true });
    },
    setHeard: (next) => {
      const come = next && !heard;
      heard = next;
      if (come) say();
    },
    dispose: () => {
      sayLater.cancel();
      stopTyping.cancel();
      stopWriting.cancel();
    },
  };
}
