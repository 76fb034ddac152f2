// Which lines Publish withholds because they repeat confidential talk, and which of them the user has released.

import { createContext, useMemo, useState } from 'react';
import {
  type CuesByFile,
  type DisclosureTest,
  disclosureTest,
  exceptReleased,
} from '../../../shared/domain/files/confidential-quotes.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';

export interface Quotes {
  readonly cues: CuesByFile;
  readonly discloses: DisclosureTest | null;
  readonly released: readonly string[];
  release(text: string, isReleased: boolean): void;
}

export const QuotesContext = createContext<Quotes | null>(null);

/** A release lasts for one visit to Publish: the next copy may be for somebody else. */
export function useQuotes(record: MeetingRecord, cues: CuesByFile): Quotes {
  const [released, setReleased] = useState<readonly string[]>([]);
  return useMemo(
    () => ({
      cues,
      discloses: exceptReleased(disclosureTest(record, cues), released),
      released,
      release: (text, isReleased) =>
        setReleased(isReleased ? [...released, text] : released.filter((each) => each !== text)),
    }),
    [record, cues, released],
  );
}
