// Everything that does not fit in a day's plan.

import type { AgendaItem, Day } from '../../../../shared/domain/meeting.ts';
import type { PeopleById } from '../../../../shared/domain/people/person-search.ts';
import { parseEstimate } from '../../../../shared/domain/plan/estimate.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { type DayPlan, itemEstimate } from '../../../../shared/domain/plan/plan-times.ts';
import { MINUTE, type TimeZone } from '../../../../shared/domain/time.ts';
import { overlapWarnings } from './overlap-warnings.ts';
import { presenterWarnings } from './presenter-warnings.ts';
import type { DayWarning, RoundWarning, UnreadLength } from './warning.ts';

export function dayWarnings(
  day: Day,
  plan: DayPlan,
  people: PeopleById,
  zone: TimeZone | null,
): readonly DayWarning[] {
  const lines = agendaItems([day]).filter((item) => item.cancelled === null);
  const unread = lines
    .filter(({ duration }) => duration.trim() !== '' && parseEstimate(duration) === null)
    .map((item): UnreadLength => ({ kind: 'unread-length', item: item.id, text: item.duration }));
  return [
    ...overlapWarnings(day, plan),
    ...unread,
    ...lines.flatMap((item) => roundWarning(item) ?? []),
    ...presenterWarnings(day, plan, people, zone),
  ];
}

function roundWarning(item: AgendaItem): RoundWarning | null {
  if (item.slots.length === 0) return null;
  const own = parseEstimate(item.duration);
  const slots = itemEstimate({ ...item, duration: '' });
  if (!own || !slots || slots.low <= own.high) return null;
  const [needed, available] = [slots.low, own.high].map((length) => Math.round(length / MINUTE));
  return { kind: 'round', item: item.id, slots: needed ?? 0, available: available ?? 0 };
}
