// What one looks at in a register: filters, groups, order. Kept by place while the window is open, so that going to the
// minutes and back changes nothing.

import { useCallback } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { GroupBy, Order } from '../model/arrange-actions.ts';
import type { ActionFilter } from '../model/find-actions.ts';

export interface Look extends ActionFilter {
  readonly group: GroupBy;
  readonly order: Order;
}

export const NO_FILTER = { text: '', who: '', place: '', due: 'any' } as const;

const looks = createStore<Readonly<Record<string, Look>>>(() => ({}));

/** `start` is what one sees first. It may change as meetings arrive, until a filter is changed or `keep` is called. */
export function useFilters(
  place: string,
  start: Look,
): readonly [look: Look, change: (patch: Partial<Look>) => void, keep: () => void] {
  const look = useStore(looks, (all) => all[place]) ?? start;
  const change = useCallback(
    (patch: Partial<Look>) => looks.setState((all) => ({ [place]: { ...(all[place] ?? look), ...patch } })),
    [place, look],
  );
  const keep = (): void => {
    if (!looks.getState()[place]) change({});
  };
  return [look, change, keep];
}
