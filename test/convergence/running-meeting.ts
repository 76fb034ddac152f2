// A meeting that runs on several computers: real documents, the room's clock as the app keeps it (in simulated time, over
// computers whose own clocks are off), and presses as the Run view makes them. What is pressed reaches the others as time
// passes; whoever is cut off goes on alone.

import * as Y from 'yjs';
import { appendPress, type Press } from '../../renderer/session/meeting/run/press.ts';
import { addBlock } from '../../shared/doc/commands/blocks.ts';
import { addDay } from '../../shared/doc/commands/days.ts';
import { addItem } from '../../shared/doc/commands/items.ts';
import { createMeeting } from '../../shared/doc/commands/meeting.ts';
import { readMeeting } from '../../shared/doc/read-meeting.ts';
import type { EventId, ItemId } from '../../shared/domain/ids.ts';
import { nextItem } from '../../shared/domain/run/next-item.ts';
import type { RunEvent } from '../../shared/domain/run/run-event.ts';
import { runOrder } from '../../shared/domain/run/run-order.ts';
import { deriveRun, type RunState } from '../../shared/domain/run/run-state.ts';
import type { Instant, TimeZone } from '../../shared/domain/time.ts';
import { clockRoom, type Member } from '../renderer/session/meeting/room/clock-room.ts';
import { date, fork, meet, newId, present } from '../shared/doc/peers.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const DAY = 24 * 60 * MINUTE;
/** Milliseconds that a press is on its way. */
const TRAVEL = 50;
/** As far as clocks may be apart, milliseconds. */
export const PROMISE = 50;

export class Chair {
  readonly name: string;
  readonly doc: Y.Doc;
  clock: Member['clock'] | null = null;
  isCutOff = false;
  private readonly onPress: (at: number) => void;

  constructor(name: string, doc: Y.Doc, onPress: (at: number) => void) {
    this.name = name;
    this.doc = doc;
    this.onPress = onPress;
  }

  get log(): readonly RunEvent[] {
    return readMeeting(this.doc).run;
  }

  get run(): RunState {
    return deriveRun(this.log);
  }

  press(press: Press): EventId {
    const { clock, doc, name } = this;
    if (!clock) throw new Error(`${name} is not there`);
    const now = () => Math.round(clock.now()) as Instant;
    const meeting = { getState: () => readMeeting(doc) };
    const me = { name, user: name, device: name };
    const id = appendPress({ doc, meeting, sync: { clock: { now } } }, { newId, me }, press);
    this.onPress(this.log.find((event) => event.id === id)?.at ?? Number.NaN);
    return id;
  }

  /** Stops or goes on, as the one button for both. */
  pause(): EventId {
    const { phase, item } = this.run;
    return this.press({ type: phase === 'paused' ? 'resume' : 'pause', from: item });
  }

  end(): EventId {
    return this.press({ type: 'end', from: this.run.item });
  }

  /** The large button: starts, moves on, and after the last item of a day ends it. */
  next(): EventId {
    const { run } = this;
    const to = nextItem(runOrder(readMeeting(this.doc).days), run)?.item.id;
    if (to === undefined) return this.end();
    return this.press(run.item === null ? { type: 'start', item: to } : { type: 'next', from: run.item, to });
  }

  /** More minutes for the live item. */
  extend(minutes: number): EventId {
    return this.press({ type: 'extend', item: this.run.item ?? ('none' as ItemId), minutes });
  }

  replan(...changes: readonly (readonly [item: string, minutes: number])[]): EventId {
    return this.press({
      type: 'replan',
      after: this.run.lastReplan,
      changes: changes.map(([item, minutes]) => ({ item: item as ItemId, minutes })),
    });
  }
}

/** Three days of eight items of 15 minutes, `1-1` to `3-8`. */
function agenda(): Y.Doc {
  const doc = new Y.Doc();
  createMeeting(doc, { title: 'Three days', timeZone: 'Etc/UTC' as TimeZone, createdAt: 0 as Instant });
  for (const [index, day] of ['2027-01-15', '2027-01-16', '2027-01-17'].entries()) {
    const block = present(
      addBlock(
        doc,
        () => `block${index}`,
        addDay(doc, () => `day${index}`, { date: date(day) }),
      ),
    );
    for (let item = 1; item <= 8; item += 1)
      addItem(doc, () => `${index + 1}-${item}`, block, { title: `Item ${item}`, duration: '15' });
  }
  return doc;
}

export function runningMeeting() {
  const start = agenda();
  const room = clockRoom(7, { delay: 20, jitter: 10, loss: 0.01 });
  const chairs: Chair[] = [];
  /** How far each press is from the time of whoever was first in the room, milliseconds. */
  const errors: number[] = [];
  let first: Member['clock'] | null = null;
  const there = () => chairs.filter(({ clock }) => clock !== null);

  const exchange = () => meet(...there().flatMap(({ doc, isCutOff }) => (isCutOff ? [] : doc)));

  const pass = (ms: number) => {
    room.run(TRAVEL);
    exchange();
    room.run(ms - TRAVEL);
    exchange();
  };

  return {
    errors,
    /** What was pressed before has arrived then. */
    passMinutes: (minutes: number): void => pass(minutes * MINUTE),
    /** `ahead`: milliseconds by which the computer's clock is; `drift` as a part of the time that passes. */
    arrive: (name: string, ahead: number, drift = 0): Chair => {
      const noteError = (at: number) => {
        errors.push(at - (first?.now() ?? Number.NaN));
      };
      let chair = chairs.find((other) => other.name === name);
      if (!chair) {
        chair = new Chair(name, fork(start), noteError);
        chairs.push(chair);
      }
      chair.clock = room.add(name, { skew: ahead, drift }).clock;
      first ??= chair.clock;
      room.run(5 * SECOND);
      exchange();
      return chair;
    },
    /** Goes on to this time of day, of the next day if it has been. */
    at: (clock: string): void => {
      const [hours = 0, minutes = 0] = clock.split(':').map(Number);
      const until = (hours * 60 + minutes) * MINUTE - (room.trueTime() % DAY);
      pass(until > 0 ? until : until + DAY);
    },
    cutOff: (chair: Chair): void => {
      chair.isCutOff = true;
      room.move(1, chair.name);
    },
    /** Back in the room with the others. */
    join: (chair: Chair): void => {
      chair.isCutOff = false;
      room.move(0, chair.name);
    },
    /** Everybody closes the meeting; what somebody pressed while cut off stays on that computer. */
    goHome: (): void => {
      room.run(TRAVEL);
      exchange();
      for (const chair of there()) {
        room.remove(chair.name);
        chair.clock = null;
        chair.isCutOff = false;
      }
      first = null;
    },
  };
}
