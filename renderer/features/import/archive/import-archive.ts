// Many meetings imported as one step: all of them, or none.

import { setMembership } from '../../../../shared/doc/series/plan.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { listMeetings } from '../../../session/library/read-library.ts';
import { adoptMeetings } from '../../../session/series/adopt-meetings.ts';
import { linkPeople } from '../../../session/series/merge-series.ts';
import { editDocument } from '../../../session/series/series-services.ts';
import type { Services } from '../../../session/services.tsx';
import { makeMeeting } from '../make-meeting.ts';
import type { Candidate } from '../use-duplicates.ts';
import type { ReadFile } from '../use-reading.ts';
import { followAnnouncement } from './announced-meeting.ts';
import { joinSeries } from './join-series.ts';
import { linkRepeatedTasks } from './link-tasks.ts';
import { spellingsOf } from './propose-series.ts';
import { restoreSeries } from './restore-series.ts';
import { type ConfirmedSeries, closeOldTasks, startSeries } from './start-series.ts';

export interface ArchiveEntry extends Candidate {
  /** Stays the same when the files are read again. */
  readonly key: string;
  /** Stays the same when they are chosen again in another order, too. */
  readonly label: string;
  /** Its file also holds other meetings. The file is not attached then: sharing one meeting would share them all. */
  readonly sharesFile: boolean;
  /** An earlier entry has the same title, date and items. */
  readonly isRepeat: boolean;
}

export function archiveEntries(files: readonly ReadFile[]): ArchiveEntry[] {
  const seen = new Set<string>();
  const byName = Map.groupBy(files, ({ source }) => source.name);
  return files.flatMap(({ source, result }, file) => {
    if (!result.ok) return [];
    const { earlier = [], ...newest } = result.value;
    return [newest, ...earlier].map((meeting, index) => {
      const { meta, days } = meeting.record;
      const identity = JSON.stringify([
        meta.title,
        days[0]?.date,
        agendaItems(days).map(({ title, minutes }) => [title, plainText(minutes)]),
      ]);
      const isRepeat = seen.has(identity);
      seen.add(identity);
      return {
        key: `${file}/${index}`,
        label: `${source.name}/${byName.get(source.name)?.findIndex((one) => one.source === source)}/${index}`,
        source,
        opened: { ...newest, ...meeting },
        sharesFile: earlier.length > 0,
        isRepeat,
      };
    });
  });
}

export interface ArchiveOptions {
  /** '' leaves each meeting in the series that it names. */
  readonly series: string;
  /** These do not join it. */
  readonly unrelated?: readonly ArchiveEntry[];
  /** For meetings that name none. */
  readonly timeZone: TimeZone | null;
  /** Entries that the library has already. Their second copies stay out of the series. */
  readonly known?: readonly ArchiveEntry[];
  /** Meetings of the library that join the series too. */
  readonly joining?: readonly MeetingId[];
  /** Set if the import starts a new series: the settings that the user confirmed for it. */
  readonly starts?: ConfirmedSeries | null;
  /** Without the user's answer, only scans are attached to their meetings. */
  readonly attachesOriginals?: boolean | undefined;
  readonly signal?: AbortSignal;
  readonly onProgress?: (done: number) => void;
}

/** Lists, registers and the search follow a batch of meetings at about the cost of a single one. */
const AT_ONCE = 20;

/** Rejects when it fails or is cancelled, after removing what it has made. */
export async function importArchive(
  services: Services,
  entries: readonly ArchiveEntry[],
  options: ArchiveOptions,
): Promise<{ readonly made: readonly MeetingId[]; readonly remove: () => Promise<void> }> {
  const { library } = services;
  const before = new Set((await listMeetings(library)).map(({ id }) => id));
  const made: MeetingId[] = [];
  const announced: MeetingId[] = [];
  const { joining = [], series, starts, attachesOriginals } = options;
  const started = starts ? (services.newId() as MeetingId) : null;
  // A series that formed from the meetings has a copy of their people and details.
  const formed = async (): Promise<MeetingId[]> => {
    await adoptMeetings(services);
    return (await listMeetings(library)).flatMap(({ id, plan, seriesId, kind, isUntouched }) => {
      const isStarted =
        id === started || announced.includes(id) || (seriesId === started && (kind || isUntouched));
      return isStarted || (!before.has(id) && made.some((meeting) => plan?.members[meeting])) ? id : [];
    });
  };
  const isCopy = (entry: ArchiveEntry): boolean => entry.isRepeat || options.known?.includes(entry) === true;
  const named = entries.map((entry) => {
    const { record } = entry.opened;
    const series = options.unrelated?.includes(entry) ? '' : options.series;
    const { meta, days } = record;
    // A regular meeting is known by the ids of the standing agenda's days, whatever its title (own-agenda.ts).
    const usual =
      starts?.records.includes(record) && starts.usual.days.length === days.length && starts.usual.days;
    return {
      ...record,
      ...(usual && { days: days.map((day, at) => ({ ...day, id: usual[at]?.id ?? day.id })) }),
      meta: { ...meta, series: series || meta.series, timeZone: meta.timeZone ?? options.timeZone },
    };
  });
  // Quorum's own files know which lines are one task.
  const pages = entries.flatMap(
    (entry, index) => (entry.opened.kind === 'page' && !isCopy(entry) && named[index]) || [],
  );
  const first = entries.findIndex((entry, i) => !isCopy(entry) && named[i]?.meta.series === series);
  const linked = new Map(
    (
      await linkRepeatedTasks(
        services,
        pages,
        new Map(joining.map((id) => [id, series])),
        spellingsOf(starts?.people ?? []),
      )
    ).map((record, index) => [pages[index], record]),
  );
  let done = 0;
  const store = async (entry: ArchiveEntry, index: number): Promise<MeetingId> => {
    const { opened, source, sharesFile } = entry;
    const record = linked.get(named[index]) ?? named[index] ?? opened.record;
    // Only the user's choice gives a page the id of a series.
    const chosen = opened.kind === 'page' && !isCopy(entry) && record.meta.seriesId;
    if (chosen) await linkPeople(services, chosen, record);
    const file = sharesFile ? null : source;
    const id = await makeMeeting(services, { ...opened, record }, file, isCopy(entry), attachesOriginals);
    if (chosen) await editDocument(services, chosen, (doc) => setMembership(doc, [id], true));
    options.onProgress?.(++done);
    return id;
  };
  // A file with a history is compared with the meetings that are there before it.
  const step = entries.some(({ opened }) => opened.history) ? 1 : AT_ONCE;
  try {
    if (starts && started) await startSeries(services, started, series, starts);
    for (let at = 0; at < entries.length; at += step) {
      const stored = await Promise.allSettled(
        entries.slice(at, at + step).map((entry, i) => store(entry, at + i)),
      );
      made.push(...stored.flatMap((one) => (one.status === 'fulfilled' ? one.value : [])));
      for (const one of stored) if (one.status === 'rejected') throw one.reason;
      options.signal?.throwIfAborted();
    }
    await restoreSeries(
      services,
      made.flatMap((id, i) => (named[i] ? { id, record: named[i] } : [])),
      before,
    );
    if (started) await adoptMeetings(services);
    if (started && starts?.closesOldTasks) await closeOldTasks(services, started, made, starts);
    const leave = joining.length > 0 && made[first] ? await joinSeries(services, made[first], joining) : null;
    if (started && starts) announced.push(...(await followAnnouncement(services, started, starts)));
    const remove = async (): Promise<void> => {
      await leave?.();
      await library.remove(...made, ...(await formed()));
    };
    return { made, remove };
  } catch (error) {
    for (const id of made) await library.purge(id);
    for (const id of await formed()) await library.purge(id);
    throw error;
  }
}
