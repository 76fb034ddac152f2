// One press by mistake, which the chair takes back: at once, or after first trying to put it right with the timer's controls.

import { expect } from 'vitest';
import type { Press } from '../../../renderer/session/meeting/run/press.ts';
import {
  appendPress,
  resetPresses,
  skipLive,
  takeBackStep,
} from '../../../renderer/session/meeting/run/press.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRunSteps } from '../../../shared/doc/runners.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { pressesToReset } from '../../../shared/domain/run/corrections.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { present } from '../../shared/doc/peers.ts';
import type { Computer } from './computers.ts';

interface Scene {
  readonly chair: Computer;
  readonly attendee: Computer;
  readonly items: readonly ItemId[];
  readonly zone: TimeZone;
  readonly wasSpared: boolean;
  readonly random: () => number;
  /** Syncs, and lets some seconds pass. */
  readonly pass: () => void;
  readonly note: (what: string) => void;
}

export function playAccident({ chair, attendee, items, zone, wasSpared, random, pass, note }: Scene): void {
  const pick = <T>(list: readonly T[]): T => present(list[Math.floor(random() * list.length)]);
  const press = (who: Computer, what: Press) => appendPress(who.open, who.services, what);
  pass();
  const meeting = readMeeting(attendee.doc);
  const { item: from, phase, done } = deriveRun(meeting.run);
  const to = pick(items.filter((id) => id !== from));
  const accidents: (readonly [mistake: Press | 'reset' | 'skip for now', remedy?: Press])[] =
    from === null
      ? [
          [
            { type: 'start', item: to },
            { type: 'end', from: to },
          ],
        ]
      : [
          [
            { type: 'next', from, to },
            { type: 'back', from: to, to: from },
          ],
          [
            { type: 'end', from },
            { type: 'start', item: from },
          ],
          [{ type: phase === 'paused' ? 'resume' : 'pause', from }],
          [{ type: 'extend', item: from, minutes: 5 }],
          [{ type: 'skip', item: to }],
          ['reset', { type: 'start', item: to }],
        ];
  if (phase === 'ended') accidents.push(['reset']);
  if (from !== null && !done.has(from) && !wasSpared) accidents.push(['skip for now']);
  const [mistake, remedy] = pick(accidents);
  if (mistake === 'reset') resetPresses(attendee.open, attendee.services, pressesToReset(meeting, zone));
  else if (mistake === 'skip for now') expect(skipLive(attendee.open, attendee.services, { to })).toBe(true);
  else press(attendee, mistake);
  pass();
  const step = present(readRunSteps(chair.doc).at(-1));
  const isRemedied = remedy && random() < 0.5;
  note(
    `takes back ${typeof mistake === 'string' ? mistake : mistake.type}${isRemedied ? ` after ${remedy.type}` : ''}`,
  );
  if (isRemedied) press(chair, remedy);
  pass();
  expect(takeBackStep(chair.open, chair.services, step), 'taking it back').toBe(true);
  pass();
}
