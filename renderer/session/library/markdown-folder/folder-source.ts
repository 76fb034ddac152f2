// What the library has for one Markdown folder. Only `load` reads a meeting's document.

import { readRecord } from '../../../../shared/doc/record.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { isPast } from '../../../../shared/domain/run/meeting-over.ts';
import { type Series, seriesIn, seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import { withSeries } from '../../../../shared/domain/series/with-series.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import type { FolderChoice } from '../../../../shared/ipc/markdown-folder.ts';
import { fingerprint } from '../../../../shared/publish/folder/meeting-file.ts';
import { seriesInputs } from '../../../../shared/publish/folder/series-inputs.ts';
import type { PublishOptions } from '../../../../shared/publish/publish-options.ts';
import type { LibraryDb, MeetingRow } from '../../../storage/library-db.ts';
import { refreshIndex } from '../../../storage/lists/meeting-index.ts';
import { watchRegisters } from '../../../storage/lists/registers.ts';
import { withWhole } from '../../../storage/log/whole-meeting.ts';
import { createSettings } from '../../../storage/settings.ts';
import { sharedPublishOptions } from '../exports/publish-settings.ts';
import { readRegisters } from '../read-library.ts';

export interface FolderSource {
  readonly library: string;
  /** Changes whenever any file of the folder may have to. */
  readonly stamp: string;
  /** The meetings and task lists that the folder covers, the latest first. */
  readonly registers: readonly MeetingRegister[];
  /** False for a meeting that was purged or lost. */
  has(id: string): boolean;
  hasEnded(own: MeetingRegister): boolean;
  erasures(own: MeetingRegister): number;
  /** Changes whenever this meeting's file may have to. */
  inputsOf(own: MeetingRegister): unknown;
  load(
    own: MeetingRegister,
  ): Promise<{ readonly record: MeetingRecord; readonly layout: Partial<PublishOptions> }>;
}

export async function readSource(db: LibraryDb, choice: FolderChoice, now: Instant): Promise<FolderSource> {
  await refreshIndex(db);
  const settings = createSettings(db);
  const { device: library = '' } = await settings.get('identity');
  const rows = new Map<string, MeetingRow>((await db.meetings.toArray()).map((row) => [row.id, row]));
  const summaries = new Map((await db.summaries.toArray()).map((row) => [row.id, row]));
  const files = new Map<string, number>();
  for (const { meeting } of await db.brought.toArray()) files.set(meeting, (files.get(meeting) ?? 0) + 1);
  const switches = (await db.settings.where('key').startsWith('publish.').toArray()).flatMap(
    ({ value }) => Object(value).minutes ?? [],
  );
  const all = await readRegisters({
    watchRegisters: (onChange) => watchRegisters(db, onChange, (error) => reportError(error)),
  });
  const today = wallTime(now, choice.reader.zone as TimeZone).date;
  // The series may have been merged into another.
  const scope = all.series.find(({ meeting }) => meeting === choice.series)?.seriesId ?? choice.series;
  const registers = all.registers.filter(
    ({ seriesId, kind }) => kind !== 'closed' && (scope === null || seriesId === scope),
  );
  const series = new Map(
    [...new Set(registers.flatMap(({ seriesId }) => seriesId ?? []))].map((id) => {
      const found = seriesIn(all, id);
      return [id, { found, inputsOf: seriesInputs(found, today) }];
    }),
  );
  const seriesOf = ({ meeting, seriesId, isApart }: MeetingRegister): Series | null =>
    isApart ? seriesOfMeeting(all, meeting, seriesId) : (seriesId && series.get(seriesId)?.found) || null;
  const takenBy = (own: MeetingRegister): unknown => {
    const part = own.isApart && seriesOf(own);
    return part ? seriesInputs(part, today)(own) : own.seriesId && series.get(own.seriesId)?.inputsOf(own);
  };
  // The address of this code has the hash of its build, so an update of Quorum renders every file again.
  const common = fingerprint(import.meta.url, library, choice.reader, switches);
  const stateOf = ({ meeting }: MeetingRegister): unknown => [
    summaries.get(meeting)?.through,
    rows.get(meeting)?.erasures,
    files.get(meeting),
  ];
  return {
    library,
    registers,
    stamp: fingerprint(
      common,
      today,
      [...registers, ...all.series].map((each) => [stateOf(each), each.deletedDates]),
    ),
    has: (id) => rows.has(id),
    // Imported minutes, and those taken without the timer, have ended once their day is over.
    hasEnded: (own) =>
      Boolean(own.isFinal || (own.isHeld && isPast(own, today) && !summaries.get(own.meeting)?.summary.live)),
    erasures: ({ meeting }) => rows.get(meeting)?.erasures ?? 0,
    inputsOf: (own) => [common, stateOf(own), takenBy(own)],
    load: (own) =>
      withWhole(db, own.meeting, async (doc) => {
        const stored = readRecord(doc);
        return {
          record: withSeries(stored, readRegister(own.meeting, doc, stored), seriesOf(own), today),
          layout: await sharedPublishOptions(settings, { id: own.meeting, doc }, seriesOf(own)),
        };
      }),
  };
}
