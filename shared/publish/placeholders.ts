// Where a copy prints "8 Confidential item". A placeholder has a number and a position, and nothing else of its item.

import type { BlockId, DayId, ItemId } from '../domain/ids.ts';
import type { AgendaItem, MeetingRecord } from '../domain/meeting.ts';
import { isConfidentialSection } from '../domain/plan/confidential.ts';
import { itemNumbers } from '../domain/registers/registers.ts';

export interface Placeholder {
  readonly number: string;
  readonly isSlot: boolean;
  /** The public day heading, section heading or item that it follows. */
  readonly after: DayId | BlockId | ItemId;
}

export function placeholdersOf(record: MeetingRecord): readonly Placeholder[] {
  const numbers = itemNumbers(record);
  return record.days.flatMap((day) => {
    let after: Placeholder['after'] = day.id;
    const visit = (items: readonly AgendaItem[], isSlot: boolean): readonly Placeholder[] =>
      items.flatMap(({ id, confidential, slots }) => {
        const number = numbers.get(id);
        if (confidential) return number ? { number, isSlot, after } : [];
        after = id;
        return visit(slots, true);
      });
    return day.blocks.flatMap((block) => {
      if (!isConfidentialSection(block)) after = block.id;
      return visit(block.items, false);
    });
  });
}

export const placeholdersAfter = (id: string, all: readonly Placeholder[]): readonly Placeholder[] =>
  all.filter(({ after }) => after === id);
