// Where the items before a pinned start are longer than the time there is for them, surely or perhaps.

import type { AgendaItem, Day } from '../../../../shared/domain/meeting.ts';
import { type DayPlan, itemEstimate } from '../../../../shared/domain/plan/plan-times.ts';
import { MINUTE } from '../../../../shared/domain/time.ts';
import { fitLengths } from './fit-lengths.ts';
import type { OverlapWarning } from './warning.ts';

export function overlapWarnings(day: Day, plan: DayPlan): readonly OverlapWarning[] {
  const items = day.blocks.flatMap((block) => block.items).filter((item) => item.cancelled === null);
  const warnings: OverlapWarning[] = [];
  let sincePin: AgendaItem[] = [];
  for (const item of items) {
    const slot = plan.slots.get(item.id);
    const before = sincePin.at(-1);
    if (before && slot?.pinned && slot.start !== null) {
      const drift = sincePin.reduce((sum, each) => sum + spread(each), 0);
      const late = slot.overlap > 0 ? slot.overlap : drift - slot.gap;
      if (late > 0) {
        const sure = slot.overlap > 0;
        const length = minutesOf(before);
        warnings.push({
          kind: 'overlap',
          item: before.id,
          next: item,
          nextStart: slot.start,
          by: late,
          sure,
          fits: sure && length > late ? length - late : null,
          together: sure ? together(sincePin, late) : null,
        });
      }
    }
    sincePin = slot?.pinned ? [item] : [...sincePin, item];
  }
  return warnings;
}

function together(items: readonly AgendaItem[], late: number): OverlapWarning['together'] {
  // A break is a promise, and a round follows from its slots.
  const flexible = items.filter(
    (item) => item.kind !== 'break' && minutesOf(item) > 0 && item.duration !== '',
  );
  if (flexible.length < 2) return null;
  const planned = flexible.reduce((sum, item) => sum + minutesOf(item), 0);
  const available = Math.max(0, planned - late);
  const lengths = fitLengths(flexible.map(minutesOf), available);
  return {
    planned,
    available,
    lengths: lengths && new Map(flexible.map((item, i) => [item.id, lengths[i] ?? 0])),
  };
}

function minutesOf(item: AgendaItem): number {
  return Math.round((itemEstimate(item)?.low ?? 0) / MINUTE);
}

/** Minutes by which it may be longer than its low estimate says. */
function spread(item: AgendaItem): number {
  const estimate = itemEstimate(item);
  return estimate ? Math.round((estimate.high - estimate.low) / MINUTE) : 0;
}
