// Presenters who are not there, who would have to be in two places, or for whom it is night.

import { clockElsewhere } from '../../../../shared/domain/calendar/day-clock.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Day, Person } from '../../../../shared/domain/meeting.ts';
import type { PeopleById } from '../../../../shared/domain/people/person-search.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import type { DayPlan } from '../../../../shared/domain/plan/plan-times.ts';
import { DAY_MINUTES, type TimeZone, timeOfDay } from '../../../../shared/domain/time.ts';
import { isAway } from './away.ts';
import type { PresenterWarning } from './warning.ts';

/** People may be asked to speak between these hours of theirs. */
const MORNING = 7 * 60;
const NIGHT = 22 * 60;

interface Scene {
  readonly day: Day;
  readonly plan: DayPlan;
  readonly zone: TimeZone | null;
  /** What each person presents on the day, in order, without what is cancelled. */
  readonly talks: ReadonlyMap<PersonId, readonly AgendaItem[]>;
}

export function presenterWarnings(
  day: Day,
  plan: DayPlan,
  people: PeopleById,
  zone: TimeZone | null,
): readonly PresenterWarning[] {
  const lines = agendaItems([day]).filter((item) => item.cancelled === null);
  const talks = new Map<PersonId, AgendaItem[]>();
  for (const item of lines) for (const id of item.presenters) talks.set(id, [...(talks.get(id) ?? []), item]);
  const scene = { day, plan, zone, talks };
  return lines.flatMap((item) =>
    item.presenters.flatMap((id) => {
      const person = people.get(id);
      if (!person) return [];
      const absent = isMissing(item, person, scene);
      if (absent) return { kind: 'absent' as const, item: item.id, person };
      return [twice(item, person, scene), atNight(item, person, scene)].filter((warning) => warning !== null);
    }),
  );
}

function isMissing(item: AgendaItem, { kind, apology }: Person, { day, plan }: Scene): boolean {
  if (kind === 'absent') return true;
  const slot = plan.slots.get(item.id);
  return apology !== null && isAway(apology, day.date, slot?.start ?? 0, slot?.end ?? DAY_MINUTES);
}

/** Said once, under the later of the two. */
function twice(item: AgendaItem, person: Person, { plan, talks }: Scene): PresenterWarning | null {
  const from = plan.slots.get(item.id)?.from ?? null;
  if (from === null) return null;
  for (const other of talks.get(person.id) ?? []) {
    if (other === item) break;
    const isRoundOfIt = other.slots.some(({ id }) => id === item.id);
    const slot = plan.slots.get(other.id);
    if (isRoundOfIt || !slot || slot.end === null) continue;
    if ((slot.from ?? from) <= from && (slot.to ?? from) > from)
      return { kind: 'twice', item: item.id, person, other, until: slot.end };
  }
  return null;
}

function atNight(item: AgendaItem, person: Person, scene: Scene): PresenterWarning | null {
  const { day, plan, zone } = scene;
  const { from = null, to = null } = plan.slots.get(item.id) ?? {};
  if (from === null || to === null || zone === null || person.timeZone === null) return null;
  const there = clockElsewhere(day.date, zone, person.timeZone);
  const isAwake = (start: number) => {
    const begins = timeOfDay(there(start));
    return begins >= MORNING && begins + (to - from) <= NIGHT;
  };
  if (isAwake(from)) return null;
  const places = day.blocks.flatMap((block) => block.items);
  const canMove = places.includes(item);
  const better = places
    .flatMap(({ id, kind, cancelled }) => {
      const slot = plan.slots.get(id);
      if (!canMove || kind !== 'topic' || cancelled !== null || !slot || slot.start === null) return [];
      const distance = Math.abs((slot.from ?? from) - from);
      return isAwake(slot.from ?? from) ? { item: id, start: slot.start, distance } : [];
    })
    .sort((a, b) => a.distance - b.distance)[0];
  return { kind: 'night', item: item.id, person, start: there(from), end: there(to), better: better ?? null };
}
