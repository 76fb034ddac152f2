// What this device remembers of having planned a meeting's successor.

import * as v from 'valibot';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { findLeftOver } from '../../../shared/domain/series/carry-over.ts';
import type { Library } from '../../storage/library.ts';

const KEY = 'series.planned';
/** By predecessor: the next meeting, and the open actions that it was offered. */
const PLANNED = v.fallback(
  v.record(v.string(), v.object({ next: v.string(), actions: v.array(v.string()) })),
  {},
);

export async function readPlanned({ settings }: Library): Promise<v.InferOutput<typeof PLANNED>> {
  return v.parse(PLANNED, await settings.get(KEY));
}

export async function rememberPlanned(
  { settings }: Library,
  from: MeetingId,
  next: MeetingId,
  record: MeetingRecord,
): Promise<void> {
  const actions = findLeftOver(record).actions.map(({ action }) => action.attrs.id);
  await settings.update(KEY, (kept) => ({ ...v.parse(PLANNED, kept), [from]: { next, actions } }));
}
