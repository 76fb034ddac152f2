// Reads the two states that are looked at, and what changed between them. The states are documents for as long as they are
// read; what stays is plain data.

import { useEffect, useState } from 'react';
import { whenSettled } from '../../../shared/base/disposer.ts';
import {
  type AuthoredChanges,
  changesBetween,
  type State,
  stateOf,
} from '../../../shared/doc/changes-between.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { readWriters } from '../../../shared/doc/writers.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { errorText } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { WORDING } from '../../session/meeting/wording.ts';
import { comparable, isPublishedId, readPublished } from './published-versions.ts';
import { NOW } from './selection.ts';

export type Comparison =
  | { readonly kind: 'busy' }
  | { readonly kind: 'failed'; readonly problem: string }
  | {
      readonly kind: 'ready';
      /** The later state, as it read. */
      readonly record: MeetingRecord;
      /** The one or two that are looked at. */
      readonly states: readonly MeetingRecord[];
      /** `null` where there is nothing before it. */
      readonly changes: readonly AuthoredChanges[] | null;
    };

const BUSY: Comparison = { kind: 'busy' };

/** `record` is the meeting as it is now. */
export function useComparison(to: string, from: string | null, record: MeetingRecord): Comparison {
  const { doc, versions } = useOpenMeeting();
  const [found, setFound] = useState<{ readonly key: string; readonly comparison: Comparison }>();
  const key = `${to}-${from}`;
  // Only what depends on now is compared anew when somebody writes.
  const hasPublished = [to, from].some(isPublishedId);
  const now = to === NOW || from === NOW || hasPublished ? record : null;
  useEffect(() => {
    const tell = (comparison: Comparison) => setFound({ key, comparison });
    async function read(id: string): Promise<State> {
      if (id === NOW && now) return { doc, record: now };
      if (isPublishedId(id) && now) return stateOf(readPublished(now, id));
      const version = await versions.read(id);
      return { doc: version, record: readRecord(version) };
    }
    async function compare(): Promise<Comparison> {
      const states: State[] = [];
      try {
        const later = await read(to);
        states.push(later);
        if (from === null)
          return { kind: 'ready', record: later.record, states: [later.record], changes: null };
        const earlier = await read(from);
        states.push(earlier);
        const bare = (state: State): State => ({
          ...state,
          record: comparable(state.record, now ?? state.record),
        });
        // A published version does not know who wrote what.
        const changes = hasPublished
          ? changesBetween(bare(earlier), bare(later), new Map(), WORDING)
          : changesBetween(earlier, later, readWriters(doc), WORDING);
        return { kind: 'ready', record: later.record, states: [later.record, earlier.record], changes };
      } finally {
        for (const state of states) if (state.doc !== doc) state.doc.destroy();
      }
    }
    return whenSettled(compare(), tell, (error) => tell({ kind: 'failed', problem: errorText(error) }));
  }, [doc, versions, key, to, from, now, hasPublished]);
  return found?.key === key ? found.comparison : BUSY;
}
