// Presses of a run for tests, with only what a test speaks of.

import type { DayId, EventId, ItemId, PersonId } from '../../../shared/domain/ids.ts';
import type { LengthChange, RunEvent, RunRole } from '../../../shared/domain/run/run-event.ts';
import type { Instant } from '../../../shared/domain/time.ts';

export const A = 'a' as ItemId;
export const B = 'b' as ItemId;
export const C = 'c' as ItemId;
export const at = (min: number, seconds = 0) => (min * 60_000 + seconds * 1000) as Instant;

export type Press = RunEvent extends infer E
  ? E extends RunEvent
    ? Omit<E, 'id' | 'at' | 'by'>
    : never
  : never;

export function pressed(id: string, when: Instant, press: Press): RunEvent {
  return { id: id as EventId, at: when, by: 'Mara', ...press } as RunEvent;
}

export const start = (id: string, when: Instant, item: ItemId) => pressed(id, when, { type: 'start', item });
export const next = (id: string, when: Instant, from: ItemId, to: ItemId) =>
  pressed(id, when, { type: 'next', from, to });
export const back = (id: string, when: Instant, from: ItemId, to: ItemId) =>
  pressed(id, when, { type: 'back', from, to });
export const skip = (id: string, when: Instant, item: ItemId) => pressed(id, when, { type: 'skip', item });
export const plain = (
  id: string,
  when: Instant,
  type: 'pause' | 'resume' | 'end',
  from: ItemId | null = null,
) => pressed(id, when, { type, from });
export const undo = (id: string, when: Instant, event: string) =>
  pressed(id, when, { type: 'undo', event: event as EventId });
export const backdate = (id: string, when: Instant, event: string, to: Instant) =>
  pressed(id, when, { type: 'backdate', event: event as EventId, to });
export const extend = (id: string, when: Instant, item: ItemId, min: number) =>
  pressed(id, when, { type: 'extend', item, minutes: min });
export const replan = (id: string, when: Instant, after: string | null, ...changes: LengthChange[]) =>
  pressed(id, when, { type: 'replan', after: after as EventId | null, changes });
export const shift = (id: string, when: Instant, day: string, min: number) =>
  pressed(id, when, { type: 'shift', day: day as DayId, minutes: min });
export const handOver = (id: string, when: Instant, role: RunRole, person: string) =>
  pressed(id, when, { type: 'hand-over', role, person: person as PersonId });
