// Lets an open occurrence follow its series while nobody has touched it, and fixes its plan once it is being held.

import type * as Y from 'yjs';
import type { StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { WRITER } from '../../../shared/doc/origins.ts';
import { keepAssignees } from '../../../shared/doc/people/keep-assignees.ts';
import { readClaims } from '../../../shared/doc/people/read-claims.ts';
import { keepSeeded } from '../../../shared/doc/removal.ts';
import { readMeta } from '../../../shared/doc/rows.ts';
import { entityOf, metaOf, rootOf, runOf, textFieldsOf, updatesOf } from '../../../shared/doc/schema.ts';
import { fixPlan, isBehind, isPlanFixed } from '../../../shared/doc/series/seeds.ts';
import { followsSeries, isInSeries } from '../../../shared/doc/series/untouched.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { registerStoreOf } from '../library/register-store.ts';
import { isOwnEdit } from '../library/rooms/unsent.ts';
import { type SeedServices, standingFor } from './occurrences.ts';
import { type SeriesServices, todayIn } from './series-services.ts';

export function followStanding(services: SeedServices, doc: Y.Doc, mayEdit: () => boolean): Dispose {
  const store = registerStoreOf(services.library);
  let [queue, isOn] = [Promise.resolve(), true];
  let seen: MeetingRegister | undefined;

  async function update(): Promise<void> {
    const { seriesId, occurrence } = readMeta(doc);
    if (!isOn || !mayEdit() || !occurrence) return;
    const { revision, seed } = await standingFor(services, seriesId as MeetingId, occurrence);
    // Devices with the same series may differ in the language, and would answer each other for ever.
    if (isOn && mayEdit() && followsSeries(doc) && isBehind(doc, revision)) seed(doc);
  }
  function check(): void {
    const before = seen;
    seen = store.getState().all?.series.find(({ meeting }) => meeting === metaOf(doc).get('seriesId'));
    if (seen && seen !== before && followsSeries(doc)) queue = queue.then(update).catch(console.warn);
  }

  const stop = store.subscribe(check);
  check();
  return () => {
    isOn = false;
    stop();
  };
}

/** Whoever starts a meeting of a series, or writes its minutes without the timer, fixes the plan and people that they see. */
export function fixWhenHeld(
  services: SeedServices & Pick<SeriesServices, 'me'>,
  { id, doc, meeting }: { readonly id: MeetingId; readonly doc: Y.Doc; readonly meeting: StoreApi<Meeting> },
): Dispose {
  function fix(startedAt: Instant | null): void {
    const [{ meta }, { all }] = [meeting.getState(), registerStoreOf(services.library).getState()];
    fixPlan(doc, startedAt, all ? seriesOfMeeting(all, id, meta.seriesId)?.document?.series : '');
    // They took part, even if somebody else has started the meeting without having heard of them.
    const own = readClaims(doc)[services.me.user]?.person;
    if (own) doc.transact(() => keepSeeded(entityOf(doc, 'people', own)), WRITER);
  }
  const hasBegun = (): boolean => deriveRun(meeting.getState().run).phase !== 'before';
  let hadBegun = hasBegun();
  const onTransaction = (transaction: Y.Transaction): void => {
    const { origin, local, changedParentTypes } = transaction;
    const changed: ReadonlyMap<unknown, unknown> = changedParentTypes;
    const before = hadBegun;
    if (changed.has(runOf(doc))) hadBegun = hasBegun();
    const { meta, days } = meeting.getState();
    if (!isOwnEdit(origin, local) || !isInSeries(doc)) return;
    if (!hadBegun) keepAssignees(transaction);
    if (hadBegun && !before) fix(services.now());
    if (isPlanFixed(doc) || !minutesOf(doc).some((type) => changed.has(type))) return;
    // Notes that are taken ahead of its day do not make a meeting a held one.
    if (hadBegun || (days[0]?.date ?? '') <= todayIn(services, meta.timeZone)) fix(null);
  };
  doc.on('afterTransaction', onTransaction);
  return () => doc.off('afterTransaction', onTransaction);
}

/** The shared types that say what happened in a meeting. */
function minutesOf(doc: Y.Doc): readonly unknown[] {
  const texts = [...rootOf(doc, 'items').keys()].flatMap((id) => {
    const item = entityOf(doc, 'items', id);
    return item ? textFieldsOf('items', item).flatMap((name) => (name === 'prep' ? [] : item.get(name))) : [];
  });
  return [runOf(doc), rootOf(doc, 'attendance'), rootOf(doc, 'publications'), updatesOf(doc), ...texts];
}
