// Gives a series document to meetings that have only a name or a rule: those of releases before 0.3, and imported ones.
// It writes into no meeting, so old minutes stay as they are, and it can be run again at any time.

import { bytesToHex } from '@noble/hashes/utils.js';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { setMembership } from '../../../shared/doc/series/plan.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { plannedDayOf } from '../../../shared/domain/run/held-dates.ts';
import { nextMeetingId, seriesIdFrom, unusedMeetingId } from '../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../shared/domain/series/recurrence.ts';
import { readSecretOf } from '../../../shared/invite/room-keys.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';
import { canExtendSeries } from '../access/series-link.ts';
import { editStored } from '../library/edit-stored.ts';
import { listMeetings } from '../library/read-library.ts';
import { untilRestored } from '../library/restoring.ts';
import type { RoomMemory } from '../library/rooms/room-memory.ts';
import { readMemories } from '../library/rooms/shared-meetings.ts';
import { createSeries } from './create-series.ts';
import { type SeriesServices, todayIn } from './series-services.ts';

type Memories = ReadonlyMap<MeetingId, RoomMemory>;

/** Documents that are one series, the oldest meeting first. */
export interface Group {
  /** Stands for the series link that they share; '' for none. */
  readonly link: string;
  readonly documents: readonly MeetingSummary[];
}

export function isLoose({ seriesId, template, waiting, deletedAt }: MeetingSummary): boolean {
  return !seriesId && !template && !waiting && deletedAt === null;
}

/**
 * Documents under one series link are one series. Own meetings join them, or each other, by name or as the meeting before.
 * A name says nothing about a meeting that came by an invite to it alone: two teams may both have a "Weekly".
 */
export function groupDocuments(all: readonly MeetingSummary[], memories: Memories): readonly Group[] {
  const here = all
    .filter(({ deletedAt, template, kind }) => deletedAt === null && (!template || kind === 'series'))
    .toSorted(
      (a, b) => (plannedDayOf(a) ?? '').localeCompare(plannedDayOf(b) ?? '') || (a.id < b.id ? -1 : 1),
    );
  const linkOf = (id: MeetingId): string => {
    const { room, follows } = memories.get(id) ?? {};
    const series = (follows ? memories.get(follows)?.room : room)?.invite.series;
    return series ? bytesToHex(readSecretOf(series)) : '';
  };
  const keys = new Map<MeetingId, string>();
  const byName = new Map<string, string>();
  for (const { id, series } of here) {
    const link = linkOf(id);
    if (link) keys.set(id, `link:${link}`);
    if (link && series && !memories.get(id)?.room?.guest) byName.set(series, `link:${link}`);
  }
  for (const { id, series, seriesId, kind } of here.toSorted((a, b) => Number(!a.kind) - Number(!b.kind))) {
    if (keys.has(id) || memories.get(id)?.room?.guest || (seriesId && !kind)) continue;
    // Series documents with one name stay apart; the first of them gets the loose meetings.
    const key = (!kind && byName.get(series)) || `own:${id}`;
    if (series && !byName.has(series)) byName.set(series, key);
    keys.set(id, key);
  }
  // Published minutes were not given a series name afterwards.
  for (const { id, series } of here) {
    const next = series === '' && keys.get(id) === `own:${id}` && keys.get(nextMeetingId(id));
    if (next) keys.set(id, next);
  }
  const groups = new Map<string, MeetingSummary[]>();
  for (const each of here) {
    const key = keys.get(each.id);
    if (key) groups.set(key, [...(groups.get(key) ?? []), each]);
  }
  return [...groups].map(([key, documents]) => ({
    link: key.startsWith('link') ? key.slice(5) : '',
    documents,
  }));
}

/** The same on every device that has the link. */
export function seriesIdOf({ link, documents }: Group, all: readonly MeetingSummary[]): MeetingId {
  return unusedMeetingId(seriesIdFrom(link || (documents[0]?.id ?? '')), new Set(all.map(({ id }) => id)));
}

let last: Promise<unknown> = Promise.resolve();

export function adoptMeetings(services: SeriesServices): Promise<void> {
  const run = last.then(async () => {
    const { library } = services;
    await untilRestored();
    const [all, memories, taken] = await Promise.all([
      listMeetings(library),
      readMemories(library),
      library.settings.get('series.taken'),
    ]);
    for (const group of groupDocuments(all, memories)) {
      const rooms = group.documents.map(({ id }) => ({ id, room: memories.get(id)?.room }));
      // A guest waits for the series' list of meetings: it may hold the document.
      const isComing =
        group.documents.some(({ waiting }) => waiting) ||
        rooms.some(({ id, room }) => room?.guest && !taken.includes(id));
      if (isComing || (group.link && !rooms.some(({ room }) => canExtendSeries(room) && !room?.ended)))
        continue;
      await adopt(services, group, all).catch((error: unknown) =>
        console.warn('A series was not upgraded', error),
      );
    }
  });
  last = run.catch(() => undefined);
  return run;
}

async function adopt(services: SeriesServices, group: Group, all: readonly MeetingSummary[]): Promise<void> {
  const { library } = services;
  const loose = group.documents.filter(isLoose);
  const [document, ...twins] = group.documents
    .filter(({ kind, id, seriesId }) => kind === 'series' && seriesId === id)
    .toSorted((a, b) => (a.id < b.id ? -1 : 1));
  if (document) {
    const ids = [...loose, ...twins].flatMap(({ id }) =>
      document.plan?.members[id] === undefined ? id : [],
    );
    if (ids.length > 0) await editStored(services)(document.id, (doc) => setMembership(doc, ids, true));
    return;
  }
  const latest = loose.at(-1);
  const name = loose.findLast(({ series }) => series)?.series ?? '';
  const rule = parseRecurrence(latest?.repeat);
  if (!latest || group.documents.some(({ seriesId }) => seriesId) || !(rule || (name && loose.length > 1)))
    return;
  // Deleting the next meeting was how to end a series.
  const hasEnded =
    all.some(({ id }) => id === nextMeetingId(latest.id)) ||
    latest.id in (await library.settings.get('series.planned'));
  const today = todayIn(services, latest.timeZone);
  const repeats = rule !== null && !hasEnded;
  await createSeries(services, {
    id: seriesIdOf(group, all),
    name,
    from: { id: latest.id, record: await library.read(latest.id) },
    members: loose.map(({ id }) => id),
    rules: repeats ? [{ from: rule.anchor, rule }] : [],
    since: (repeats && loose.map(plannedDayOf).findLast((day) => (day ?? today) < today)) || today,
    repeats: ({ kind }) => repeats || kind === 'round',
  });
}

/** Adopts whatever arrives, is imported or gets a series name. */
export function keepAdopting(services: () => SeriesServices): Dispose {
  const { library } = services();
  let state = '';
  const adopt = (): void => {
    if (state !== '') adoptMeetings(services()).catch(console.warn);
  };
  const offList = library.watch((all) => {
    const before = state;
    const isDue =
      all.some((each) => isLoose(each) && (each.series || each.repeat)) ||
      all.filter(({ plan }) => plan).length > 1;
    state = isDue
      ? all
          .map((each) => [each.id, each.seriesId, each.series, each.repeat, each.waiting, each.deletedAt])
          .sort()
          .join()
      : '';
    if (state !== before) adopt();
  });
  const offTaken = library.settings.watch('series.taken', adopt);
  return () => {
    offList();
    offTaken();
  };
}
