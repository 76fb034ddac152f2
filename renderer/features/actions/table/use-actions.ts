// The state of a register of action items, on whichever screen it stands.

import { useMemo, useState } from 'react';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { KnownPeople } from '../../../../shared/domain/people/known-people.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { type ActionEntry, actionEntries } from '../model/action-entry.ts';
import { type ActionGroup, arrangeActions } from '../model/arrange-actions.ts';
import { findActions, isShown, type Show } from '../model/find-actions.ts';
import { type Edit, useEditing } from '../use-editing.ts';
import { useHeldRow } from './held-row.ts';
import type { Look } from './use-filters.ts';

export interface ActionsState {
  /** All there are. */
  readonly entries: readonly ActionEntry[];
  readonly edit: Edit;
  /** What the filters let through, for each choice of `show`. */
  readonly found: readonly ActionEntry[];
  readonly shown: readonly ActionEntry[];
  readonly groups: readonly ActionGroup[];
  /** Those of `shown` that are selected, to be changed together. */
  readonly selected: readonly ActionEntry[];
  readonly select: (keys: readonly string[]) => void;
  /** The one whose details are open. */
  readonly chosen: ActionEntry | null;
  readonly choose: (key: string | null) => void;
}

export function useActions(options: {
  readonly registers: readonly MeetingRegister[];
  /** Of meetings that are not on this screen. */
  readonly others?: readonly MeetingRegister[];
  readonly look: Look;
  readonly people: KnownPeople;
  readonly me: string | null;
  readonly ownId?: PersonId;
  readonly ownName?: string | undefined;
  readonly today: CalendarDate;
}): ActionsState {
  const { registers, others, look, people, me, ownId, ownName, today } = options;
  const { entries, edit } = useEditing(useMemo(() => actionEntries(registers, others), [registers, others]));
  const [selection, select] = useState<readonly string[]>([]);
  const [chosen, choose] = useState<string | null>(null);
  const { show, text, who, place, due, group, order } = look;
  // A held row is filtered and placed as it was, and shown as it is.
  const held = useHeldRow();
  const current = held && entries.find(({ key }) => key === held.key);
  const placed = useMemo(() => swap(entries, current, held), [entries, current, held]);
  const found = useMemo(
    () => findActions(placed, { show, text, who, place, due }, { people, me, ownId, ownName, today }),
    [placed, show, text, who, place, due, people, me, ownId, ownName, today],
  );
  const shown = useMemo(() => found.filter((entry) => isShown(entry, show, today)), [found, show, today]);
  const listed = useListedDays();
  const groups = useMemo(
    () =>
      arrangeActions(shown, group, order, { people, today, listed }).map((each) => ({
        ...each,
        actions: swap(each.actions, held, current),
      })),
    [shown, held, current, group, order, people, today, listed],
  );
  const selected = useMemo(() => {
    const keys = new Set(selection);
    return keys.size === 0 ? [] : shown.filter(({ key }) => keys.has(key));
  }, [shown, selection]);
  return {
    entries,
    edit,
    found,
    shown,
    groups,
    selected,
    select,
    chosen: useMemo(() => entries.find(({ key }) => key === chosen) ?? null, [entries, chosen]),
    choose,
  };
}

function swap(
  rows: readonly ActionEntry[],
  from: ActionEntry | null | undefined,
  to: ActionEntry | null | undefined,
): readonly ActionEntry[] {
  return from && to ? rows.map((row) => (row === from ? to : row)) : rows;
}

export const SHOWN: readonly { readonly id: Show; readonly label: MessageKey }[] = [
  { id: 'open', label: 'common.status.open' },
  { id: 'overdue', label: 'actions.overdue' },
  { id: 'done', label: 'common.status.done' },
  { id: 'deferred', label: 'common.status.deferred' },
  { id: 'all', label: 'actions.all' },
];

export function countShown(found: readonly ActionEntry[], show: Show, today: CalendarDate): number {
  return found.reduce((count, entry) => count + (isShown(entry, show, today) ? 1 : 0), 0);
}
