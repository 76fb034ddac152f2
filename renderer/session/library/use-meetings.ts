import { useEffect, useMemo, useState } from 'react';
import type { Instant } from '../../../shared/domain/time.ts';
import { DELETED_KEPT } from '../../storage/clean-up.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';
import { useServices } from '../services.tsx';
import { deletedWith } from './delete-meeting.ts';

export interface KeptMeetings {
  /** Meetings and templates. An occurrence counts once somebody has changed it, and not while it is skipped. */
  readonly meetings: readonly MeetingSummary[];
  /** Every document, deleted or not: what the dates of a series are computed from. */
  readonly all: readonly MeetingSummary[];
  /** Those that can still be restored, the last deleted first. A series stands for what was deleted with it. */
  readonly deleted: readonly MeetingSummary[];
}

/** The meetings and templates of this computer, live; `null` until the first answer. */
export function useKeptMeetings(): KeptMeetings | null {
  const { library } = useServices();
  const [list, setList] = useState<readonly MeetingSummary[] | null>(null);
  useEffect(() => library.watch(setList), [library]);
  return useMemo(() => {
    if (!list) return null;
    const parts = deletedWith(list);
    return {
      all: list,
      meetings: list.filter(
        (each) => each.deletedAt === null && !(each.kind || each.isUntouched || each.isSkipped),
      ),
      deleted: list
        .filter(
          ({ id, deletedAt, kind }) => deletedAt !== null && (!kind || kind === 'series') && !parts.has(id),
        )
        .toSorted((a, b) => (b.deletedAt ?? 0) - (a.deletedAt ?? 0)),
    };
  }, [list]);
}

/** The same without the deleted ones. */
export function useMeetings(): readonly MeetingSummary[] | null {
  return useKeptMeetings()?.meetings ?? null;
}

/** When a deleted meeting goes for good. */
export function keptUntil(deletedAt: Instant): Instant {
  return (deletedAt + DELETED_KEPT) as Instant;
}
