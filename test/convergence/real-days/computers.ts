// The computers of two chairs in simulated time: each with a real document, undo and room clock, a system clock that can be
// set, and a monotonic clock that may stand still in a sleep.

import type * as Y from 'yjs';
import { createClockCore } from '../../../renderer/session/meeting/room/clock-core.ts';
import { followTimer } from '../../../renderer/session/meeting/run/follow-timer.ts';
import { takeBackPresses } from '../../../renderer/session/meeting/run/press.ts';
import { openUndo } from '../../../renderer/session/meeting/undo.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { fork, meet, newId } from '../../shared/doc/peers.ts';

export type Computer = ReturnType<typeof createComputers>['mara'];

/** How long clocks get to measure each other. */
export const SETTLE = 2_000;

export function slot<T>() {
  let value: T | null = null;
  const write = (next: T | null) => {
    value = next;
  };
  return { read: () => value, write };
}

export function createComputers(doc: Y.Doc, start: number) {
  const world = { time: start, isTogether: true };

  function computer(name: string, own: Y.Doc) {
    const [memory, edits] = [slot<never>(), slot<number[]>()];
    const system = { off: 0, stoodStill: start };
    let readings = 0;
    const boot = () => {
      const clock = createClockCore({
        ...{ name, memory },
        // As in a browser, it has fractions of a millisecond.
        mono: () => world.time - system.stoodStill + ((readings++ * 3) % 10) / 10,
        wall: () => world.time + system.off,
        send: (to, bytes) => (to === 'mara' ? mara : ben).clock().receive(name, bytes),
      });
      return { clock, stop: followTimer(own, clock, edits, memory.read() === null) };
    };
    let page = boot();
    const now = () => page.clock.now();
    const open = { doc: own, meeting: { getState: () => readMeeting(own) }, sync: { clock: { now } } };
    const services = { newId, me: { name, user: name, device: name } };
    const undo = openUndo(own, (presses) => takeBackPresses(open, services, presses));
    const reload = () => {
      page.stop();
      system.stoodStill = world.time;
      page = boot();
      link(false);
      link(world.isTogether);
    };
    return { name, doc: own, system, open, services, undo, edits, now, reload, clock: () => page.clock };
  }

  const [mara, ben] = [computer('mara', doc), computer('ben', fork(doc))];
  const both = [mara, ben];

  function link(isLinked: boolean): void {
    for (const each of both) {
      const { name } = each === mara ? ben : mara;
      each.clock().setPeers(isLinked ? [{ session: name, name, linked: true }] : [], !isLinked);
    }
  }
  link(true);

  return {
    ...{ mara, ben, both, world },
    setTogether: (isTogether: boolean) => {
      world.isTogether = isTogether;
      link(isTogether);
    },
    sync: () => world.isTogether && meet(mara.doc, ben.doc),
    /** Lets time pass up to `time`, the last seconds of it tick by tick. */
    passUntil: (time: number) => {
      for (world.time = time - SETTLE; world.time < time; world.time += 50)
        for (const each of both) each.clock().tick();
    },
  };
}
