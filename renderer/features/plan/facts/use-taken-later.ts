import { useEffect, useState } from 'react';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { idsTaken } from '../../../../shared/domain/series/carry-over.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { neighboursOf, type SeriesMeeting } from '../../../session/series/neighbours.ts';
import { useServices } from '../../../session/services.tsx';

/** What the meetings that are planned after this one have got of it (idsTaken); `null` until they are read. */
export function useTakenLater(meetings: readonly SeriesMeeting[]): ReadonlySet<string> | null {
  const { library } = useServices();
  const { id } = useOpenMeeting();
  const series = useMeeting(({ meta }) => meta);
  const firstDay = useMeeting(({ days }) => days[0]?.date ?? null);
  const [taken, setTaken] = useState<ReadonlySet<string> | null>(null);
  const own = { ...series, id, firstDay, lastDay: null };
  const later = neighboursOf(own, [], meetings).next.flatMap(({ planned }) => planned?.id ?? []);
  const key = later.join(' ');
  // biome-ignore lint/correctness/useExhaustiveDependencies: of the meetings only which there are counts
  useEffect(() => {
    let left = false;
    const reading = later.map((other) =>
      library.read(other).catch((error: unknown): MeetingRecord | null => {
        console.warn('What a later meeting has got is not known', error);
        return null;
      }),
    );
    Promise.all(reading).then((records) => {
      if (!left) setTaken(idsTaken(records.filter((record) => record !== null)));
    });
    return () => {
      left = true;
    };
  }, [library, key]);
  return taken;
}
