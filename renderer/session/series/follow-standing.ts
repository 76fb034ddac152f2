// Keeps an open occurrence right when news of its series, or another device's copy of it, arrives.

import type * as Y from 'yjs';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { readMeta } from '../../../shared/doc/rows.ts';
import { metaOf } from '../../../shared/doc/schema.ts';
import { isUntouched } from '../../../shared/doc/series/read-register.ts';
import {
  hasRivalSeeds,
  keepEdits,
  newestRevision,
  settleSeeds,
} from '../../../shared/doc/series/rival-seeds.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { registerStoreOf } from '../library/register-store.ts';
import { type SeedServices, standingFor } from './occurrences.ts';

export function followStanding(services: SeedServices, doc: Y.Doc, mayEdit: () => boolean): Dispose {
  const store = registerStoreOf(services.library);
  let [queue, isQueued, isOn] = [Promise.resolve(), false, true];
  let seen: MeetingRegister | undefined;
  const seriesOf = (id: unknown): MeetingRegister | undefined =>
    store.getState().all?.series.find(({ meeting }) => meeting === id);

  async function update(): Promise<void> {
    isQueued = false;
    const { seriesId, occurrence } = readMeta(doc);
    if (!isOn || !mayEdit() || !occurrence || !seriesOf(seriesId)) return;
    const { record, source, seed } = await standingFor(services, seriesId as MeetingId, occurrence);
    if (!isOn || !mayEdit()) return;
    // Devices with the same series may differ in the language, and would answer each other for ever.
    if (isUntouched(doc) && source.revision > newestRevision(doc)) seed(doc);
    settleSeeds(doc, record, source);
  }
  function check(): void {
    if (isQueued || !metaOf(doc).has('standing') || !(isUntouched(doc) || hasRivalSeeds(doc))) return;
    isQueued = true;
    queue = queue.then(update).catch(console.warn);
  }
  function checkSeries(): void {
    const before = seen;
    seen = seriesOf(metaOf(doc).get('seriesId'));
    if (seen !== before) check();
  }
  function onTransaction(transaction: Y.Transaction): void {
    if (transaction.local || !mayEdit()) return;
    keepEdits(transaction);
    const changed: ReadonlyMap<unknown, ReadonlySet<unknown>> = transaction.changed;
    if (changed.get(metaOf(doc))?.has('standing')) check();
  }

  const stop = store.subscribe(checkSeries);
  doc.on('afterTransaction', onTransaction);
  checkSeries();
  return () => {
    isOn = false;
    stop();
    doc.off('afterTransaction', onTransaction);
  };
}
