import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { tasksOf } from '../../../shared/domain/registers/tasks.ts';
import { type Series, seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import type { AllRegisters } from '../../storage/lists/registers.ts';
import { useServices } from '../services.tsx';
import { registerStoreOf } from './register-store.ts';

export type { AllRegisters };

/** The action items and decisions of all meetings of this computer, live; `null` until the first answer. */
export function useRegisters(): AllRegisters | null {
  const store = registerStoreOf(useServices().library);
  useEffect(() => store.retain(), [store]);
  return useStore(store, ({ all }) => all);
}

/** `undefined` while meetings that may be of its series are still being read: they may mark parts of it confidential. */
export function seriesWhenRead(
  all: AllRegisters | null,
  id: MeetingId,
  { meta }: Pick<MeetingRecord, 'meta'>,
): Series | null | undefined {
  const series = all && seriesOfMeeting(all, id, meta.seriesId);
  return !all || (all.missing > 0 && (series || meta.series !== '')) ? undefined : series;
}

const counted = new WeakMap<AllRegisters, ReadonlyMap<MeetingId, number>>();

/** By meeting, how many more of its action items are done than its lines say. One that moved to the series' list still counts. */
export function countDoneSince(all: AllRegisters): ReadonlyMap<MeetingId, number> {
  const known = counted.get(all);
  if (known) return known;
  const counts = new Map<MeetingId, number>();
  for (const task of tasksOf(all.registers)) {
    const { of, line } = task.of.kind === 'tasks' ? task.origin : { of: task.of, line: task.agreed ?? task };
    const more = Number(task.status === 'done') - Number(line.status === 'done');
    counts.set(of.meeting, (counts.get(of.meeting) ?? 0) + more);
  }
  counted.set(all, counts);
  return counts;
}

/** A meeting's summary knows only its lines, so lists add this to its count of done action items. */
export function useDoneSince(meeting: MeetingId): number {
  const all = useRegisters();
  return (all && countDoneSince(all).get(meeting)) ?? 0;
}
