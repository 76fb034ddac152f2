// Keeps the values of this user that lost in background sync, until they next open the meeting and are told.
// The document cannot say so later, because Yjs drops the content of an overwritten value.

import type * as Y from 'yjs';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { findItem } from '../../../../shared/doc/locate.ts';
import { watchValuesOf } from '../../../../shared/doc/replaced-values.ts';
import { erasuresOf } from '../../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import type { LostValue } from '../../../../shared/settings/sharing.ts';
import type { Settings } from '../../../storage/settings.ts';
import { RelayChange } from '../../../sync/validation/peer-change.ts';
import type { Merge } from '../../sync-types.ts';

/** Stores each loss as it happens. The result stops that, and resolves when all are on disk. */
export function keepLostValues(
  settings: Settings,
  { id, doc }: { readonly id: MeetingId; readonly doc: Y.Doc },
  user: string,
): () => Promise<unknown> {
  const stored = new Set<string>();
  const writes: Promise<unknown>[] = [];
  let [findLost, erasures] = [watchValuesOf(doc, user), erasuresOf(doc).length];
  const onUpdate = (_: Uint8Array, origin: unknown): void => {
    // An edit made here brings new values to watch. After an erasure, the words noted before it must not be stored.
    if (!(origin instanceof RelayChange) || erasuresOf(doc).length !== erasures) {
      [findLost, erasures] = [watchValuesOf(doc, user), erasuresOf(doc).length];
      return;
    }
    const lost = findLost().filter(({ write }) => !stored.has(write));
    if (lost.length === 0) return;
    for (const { write } of lost) stored.add(write);
    const others = (kept: readonly LostValue[]): readonly LostValue[] =>
      kept.filter(({ write }) => !lost.some((each) => each.write === write));
    writes.push(
      settings.update(`lostValues.${id}`, (kept) => [...lost, ...others(kept)]).catch(console.warn),
    );
  };
  doc.on('update', onUpdate);
  return () => {
    doc.off('update', onUpdate);
    return Promise.all(writes);
  };
}

/** Hands each stored loss over once, to one window. It goes on watching, as a round of background sync may still be ending. */
export function takeLostValues(
  settings: Settings,
  id: MeetingId,
  onLost: (lost: readonly LostValue[]) => void,
): Dispose {
  const key = `lostValues.${id}` as const;
  const take = async (): Promise<void> => {
    let taken: readonly LostValue[] = [];
    await settings.update(key, (kept) => {
      taken = kept;
      return [];
    });
    if (taken.length > 0) onLost(taken);
  };
  return settings.watch(key, (kept) => {
    if (kept.length > 0) take().catch(console.warn);
  });
}

/** Describes the losses as a merge, for the notice and its list of changes. */
export function mergeOfLost(meeting: Meeting, lost: readonly LostValue[]): Omit<Merge, 'id' | 'at'> {
  return {
    authors: [...new Set(lost.flatMap(({ by }) => (by ? shownName(by) : [])))],
    returned: [],
    changes: lost.map(({ entity, was, now }) => {
      const item = findItem(meeting, entity);
      return { item: item?.id ?? null, place: item?.title ?? '', kind: 'changed', before: was, after: now };
    }),
    replaced: lost.map(({ was, now, field, place }) => ({ was, now, field, place })),
    wasClosed: true,
    worthAStrip: true,
  };
}
