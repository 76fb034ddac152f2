// Which of the meetings about to be imported are in the library already.

import { useEffect, useState } from 'react';
import { isImportSource } from '../../../shared/domain/files/import-source.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { OpenedFile as OpenedMeeting } from '../../../shared/import/open-file.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { type Services, useServices } from '../../session/services.tsx';

export interface Candidate {
  readonly source: OpenedFile;
  readonly opened: OpenedMeeting;
}

type Library = Services['library'];
type Listed = Parameters<Parameters<Library['watch']>[0]>[0];
type Duplicates = readonly (MeetingId | undefined)[];

/** For each candidate, a meeting on the same day with its title or its source file; `null` while that is looked up. */
export function useDuplicates(candidates: readonly Candidate[]): Duplicates | null {
  const { library } = useServices();
  const [found, setFound] = useState<{ of: readonly Candidate[]; duplicates: Duplicates } | null>(null);
  useEffect(() => {
    let isCurrent = true;
    const stop = library.watch(async (list) => {
      stop();
      const duplicates: (MeetingId | undefined)[] = [];
      for (const candidate of candidates) duplicates.push(await findDuplicate(library, list, candidate));
      if (isCurrent) setFound({ of: candidates, duplicates });
    });
    return () => {
      isCurrent = false;
      stop();
    };
  }, [library, candidates]);
  return found?.of === candidates ? found.duplicates : null;
}

async function findDuplicate(
  library: Library,
  list: Listed,
  { source, opened: { record } }: Candidate,
): Promise<MeetingId | undefined> {
  const sameDay = list.filter(
    ({ deletedAt, firstDay, kind, isUntouched }) =>
      deletedAt === null && !kind && !isUntouched && firstDay === (record.days[0]?.date ?? null),
  );
  const sameTitle = sameDay.find(({ title }) => title === record.meta.title);
  if (sameTitle) return sameTitle.id;
  for (const { id } of sameDay) {
    // A meeting that cannot be read is no reason to hold up the import.
    const other = await library.read(id).catch(() => null);
    if (
      other?.attachments.some(
        (file) => isImportSource(file) && file.name === source.name && file.size === source.bytes.length,
      )
    )
      return id;
  }
  return undefined;
}
