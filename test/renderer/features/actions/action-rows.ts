// Registers for tests: action items of invented meetings, with only what matters said.

import { type ActionEntry, actionEntries } from '../../../../renderer/features/actions/model/action-entry.ts';
import type { ActionId, ItemId, MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import type { ActionLine, MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';

export const date = (text: string) => text as CalendarDate;
export const person = (id: string, name = id, email = '') => ({ id: id as PersonId, name, email });

/** People are named by their ids. */
export function line(text: string, fields: Partial<ActionLine> = {}): ActionLine {
  return {
    id: text as ActionId,
    number: 1,
    text,
    assignees: [],
    helpers: [],
    due: null,
    status: 'open',
    deferredTo: null,
    carriedFrom: null,
    links: [],
    progress: [],
    item: 'item' as ItemId,
    itemNumber: '1.1',
    itemTitle: 'Item',
    day: date('2026-03-10'),
    ...fields,
  };
}

export function register(meeting: string, fields: Partial<MeetingRegister> = {}): MeetingRegister {
  return {
    meeting: meeting as MeetingId,
    title: meeting,
    series: '',
    template: false,
    firstDay: date('2026-03-10'),
    people: [],
    actions: [],
    decisions: [],
    remarks: [],
    ...fields,
  };
}

export function rows(...lines: readonly ActionLine[]): readonly ActionEntry[] {
  return actionEntries([register('meeting', { actions: lines })]);
}
