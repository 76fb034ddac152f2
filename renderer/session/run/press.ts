import type * as Y from 'yjs';
import { appendRunEvent } from '../../../shared/doc/commands/run.ts';
import { readRun } from '../../../shared/doc/read-run.ts';
import { runOf } from '../../../shared/doc/schema.ts';
import type { EventId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import type { RunEvent } from '../../../shared/domain/run/run-event.ts';
import { pressTime } from '../../../shared/domain/run/run-log.ts';
import type { RunState } from '../../../shared/domain/run/run-state.ts';
import { isGoneOnFrom } from '../../../shared/domain/run/went-on.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { Services } from '../services.tsx';
import type { SharedClock } from '../sync-types.ts';

export type Press = RunEvent extends infer E
  ? E extends RunEvent
    ? Omit<E, 'id' | 'at' | 'by'>
    : never
  : never;

/** What a press needs of the open meeting. */
export interface Pressed {
  readonly doc: Y.Doc;
  readonly meeting: { readonly getState: () => Pick<Meeting, 'run'> };
  readonly sync: { readonly clock: Pick<SharedClock, 'now'> };
}

type Presser = Pick<Services, 'newId' | 'me'>;

/** A second press within this time is the other half of a double click. */
const ONE_CLICK = 700;

/**
 * Whether the run moved on so shortly ago that a press to move on is not meant. A start that lies ahead, by a computer whose
 * clock was fast, is none.
 */
export function hasJustMoved({ startedAt }: Pick<RunState, 'startedAt'>, now: Instant): boolean {
  return startedAt !== null && Math.abs(now - startedAt) < ONE_CLICK;
}

/** Puts a press of this person into the log, in the room's time and after every press that is known here. */
export function appendPress(open: Pressed, services: Presser, press: Press): EventId {
  const event = stamp(open, services, press);
  appendRunEvent(open.doc, event);
  return event.id;
}

/** Takes back what was pressed at once; false where others went on from it, and all of it has to stay. */
export function takeBackPresses(open: Pressed, services: Presser, presses: readonly EventId[]): boolean {
  const undos = presses.map((event) => stamp(open, services, { type: 'undo', event }));
  if (isGoneOnFrom(open.meeting.getState().run, undos)) return false;
  for (const undo of undos) appendRunEvent(open.doc, undo);
  return true;
}

function stamp({ doc, sync }: Pressed, { newId, me }: Presser, press: Press): RunEvent {
  // From the document: the mirror does not have the earlier presses of the same transaction yet.
  const at = pressTime(readRun(runOf(doc)), sync.clock.now());
  return { ...press, id: newId() as EventId, at, by: me.name } as RunEvent;
}
