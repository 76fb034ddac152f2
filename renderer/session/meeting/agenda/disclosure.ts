// Removing a confidential mark in a shared meeting: an attendee is asked first, and the others are told.

import { useCallback } from 'react';
import type * as Y from 'yjs';
import { createStore } from 'zustand';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { AgendaItem, Meeting } from '../../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../../shared/domain/plan/confidential.ts';
import { useServices } from '../../services.tsx';
import { useOpenMeeting } from '../meeting-context.tsx';
import { readRunners } from '../run/use-runners.ts';

/** The removal that waits for an answer. */
export const pendingDisclosure = createStore<{ readonly confirm: () => void } | null>(() => null);

/** Returns a function that runs `unmark` at once for whoever runs the meeting, and after a question for anybody else. */
export function useDisclose(): (unmark: () => void) => void {
  const open = useOpenMeeting();
  const services = useServices();
  return useCallback(
    (unmark) => {
      if (readRunners(open, services).includesMe) unmark();
      else pendingDisclosure.setState({ confirm: unmark }, true);
    },
    [open, services],
  );
}

/** Reports each item that a colleague's change made public. A round stands for its slots. */
export function watchDisclosures(
  { doc, meeting }: { readonly doc: Y.Doc; readonly meeting: { readonly getState: () => Meeting } },
  onDisclosed: (item: AgendaItem) => void,
): Dispose {
  let { days } = meeting.getState();
  const onUpdate = (_: Uint8Array, __: unknown, ___: Y.Doc, { local }: Y.Transaction): void => {
    const before = days;
    days = meeting.getState().days;
    if (local || days === before) return;
    const [was, is] = [confidentialItems(before), confidentialItems(days)];
    const visit = (item: AgendaItem): void => {
      if (was.has(item.id) && !is.has(item.id)) onDisclosed(item);
      else item.slots.forEach(visit);
    };
    for (const { blocks } of days) for (const { items } of blocks) items.forEach(visit);
  };
  doc.on('update', onUpdate);
  return () => doc.off('update', onUpdate);
}
