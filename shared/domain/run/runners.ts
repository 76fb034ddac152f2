// Who runs a meeting. Only they are offered the timer's controls. This guards against accidents and is no permission:
// every press in the log counts, whoever made it.

import type { EventId, PersonId } from '../ids.ts';
import type { Meeting, Person } from '../meeting.ts';
import { findPerson } from '../people/aliases.ts';
import type { User } from '../people/known-people.ts';
import { findItem } from '../plan/find-item.ts';
import type { CalendarDate, Instant, TimeZone } from '../time.ts';
import { nextItem } from './next-item.ts';
import type { RunRole } from './run-event.ts';
import { runOrder } from './run-order.ts';
import type { RunState } from './run-state.ts';
import { deriveRun } from './run-state.ts';
import type { RunStep } from './run-steps.ts';
import { isReset, isStepOf, standingIds, standingSteps } from './run-steps.ts';
import { daysAsRun } from './running-day.ts';

/** A person's role is free text. */
export const ROLE_WORDS: Readonly<Record<RunRole, RegExp>> = {
  chair:
    /^(?:(?:co|acting)[- ]?)?(?:chair(?:man|woman|person)?|vorsitz(?:ender?)?|sitzungsleitung|pr[ée]sident[ea]?)$/iu,
  'note-taker':
    /note.?taker|(?<!\d )minutes|\bscribe|recording secretary|protokoll|schriftf|^(?:secrétaire(?: de séance)?|secretari[oa])$/iu,
};

export interface TakeOver extends User {
  readonly at: Instant;
}

export interface RunnerFacts {
  readonly meeting: Pick<Meeting, 'days' | 'people' | 'run'>;
  readonly steps: readonly RunStep[];
  readonly takeOvers: readonly TakeOver[];
  readonly personOf: (user: string) => Person | undefined;
  readonly today: CalendarDate;
  readonly zone: TimeZone;
}

export interface Runners {
  readonly names: readonly string[];
  readonly includesMe: boolean;
}

/**
 * Whoever started the meeting or took over, the chair, the section's moderators and the note taker. The host, who shared
 * the meeting, runs it too unless the timer is running and another user started it.
 */
export function findRunners(facts: RunnerFacts, me: User, isHost: boolean): Runners {
  const { steps, takeOvers, personOf } = facts;
  const state = deriveRun(facts.meeting.run);
  const starts = startsOf(steps);
  const holders = roleHolders(facts, state);
  const users = [...starts.map(({ user, by }) => ({ user, name: by })), ...takeOvers];
  const names = [
    ...users.map(({ user, name }) => (user === null ? name : (personOf(user)?.name ?? name))),
    ...holders.map(({ name }) => name),
  ];
  const own = personOf(me.user);
  return {
    names: [...new Set(names)].filter((name) => name !== ''),
    includesMe:
      (isHost && (state.item === null || starts.some(({ user }) => user === null))) ||
      starts.some((step) => isStepOf(step, me)) ||
      takeOvers.some(({ user }) => user === me.user) ||
      holders.some(({ id }) => id === own?.id),
  };
}

/**
 * A start that was reset counts until the next one, so that a reset takes the controls from nobody. Nor does a skip of the first
 * item in a log of 0.9.0, which replaces its start.
 */
function startsOf(steps: readonly RunStep[]): readonly RunStep[] {
  const log = steps.flatMap(({ presses }) => presses);
  const standing = standingIds(log);
  const starts = (counts: ReadonlySet<EventId>): readonly RunStep[] =>
    steps.filter(({ presses }) => presses.some(({ id, type }) => type === 'start' && counts.has(id)));
  const cleared = standingSteps(steps)
    .findLast(isReset)
    ?.presses.flatMap((press) => (press.type === 'undo' ? press.event : []));
  const current = starts(standing);
  const replaced = standingSteps(steps).flatMap(({ presses }) =>
    presses[0]?.type === 'skip' ? presses.flatMap((press) => (press.type === 'undo' ? press.event : [])) : [],
  );
  return current.length > 0 ? starts(new Set([...standing, ...replaced])) : starts(new Set(cleared));
}

function roleHolders(
  { meeting: { days, people }, today, zone }: RunnerFacts,
  state: RunState,
): readonly Person[] {
  const holders = (role: RunRole, handedTo: PersonId | null): readonly PersonId[] =>
    handedTo
      ? [handedTo]
      : people.flatMap((each) =>
          each.kind !== 'absent' && ROLE_WORDS[role].test(each.role.trim()) ? each.id : [],
        );
  const section = (
    findItem(daysAsRun(days, state, zone), state.item) ??
    nextItem(runOrder(days), state, today) ??
    findItem(days, state.stays.at(-1)?.item ?? null)
  )?.block;
  return [
    ...holders('chair', state.chair),
    ...(section?.moderators ?? []),
    ...holders('note-taker', state.noteTaker),
  ].flatMap((id) => findPerson(people, id) ?? []);
}
