// What tells one backup from another in a list, beyond its title.

import { readRecord } from '../../../shared/doc/record.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import type { CalendarDate, Instant } from '../../../shared/domain/time.ts';
import type { MeetingBackups } from '../../../shared/ipc/backups.ts';
import { isClosedId } from '../deletions.ts';
import type { LibraryDb } from '../library-db.ts';
import { buildFacts } from '../lists/meeting-summary.ts';
import { decodeArchive } from './archive.ts';
import { documentOf, type ReadBackup } from './restore.ts';

export interface BackupDetails {
  /** The meeting's first day. */
  readonly date: CalendarDate | null;
  /** Whether it is a template. A series' closed session counts as one, since those of its meetings are made from it. */
  readonly isTemplate: boolean;
  /** For a closed session, its meeting and the title of its item. */
  readonly closed?: { readonly meeting: MeetingId | undefined; readonly item: string };
}

/** Reads the whole backup of a closed session, whose title no label has, and one whose label is from an earlier release. */
export async function describeBackup(
  db: LibraryDb,
  { meeting, label, times: [time = 0] }: MeetingBackups,
  read: ReadBackup,
): Promise<BackupDetails> {
  const id = meeting as MeetingId;
  if (label?.date !== undefined && !isClosedId(id)) {
    const isTemplate = !label.kind && (label.template ?? (await db.summaries.get(id))?.summary.template);
    if (isTemplate !== undefined)
      return { date: isTemplate ? null : (label.date as CalendarDate), isTemplate };
  }
  const record = readRecord(documentOf(decodeArchive(await read(`${time}.backup`))));
  const { kind, template, closedIn } = record.meta;
  const { firstDay } = buildFacts(id, record, time as Instant);
  if (kind !== 'closed') return { date: kind || template ? null : firstDay, isTemplate: !kind && template };
  const closed = { meeting: closedIn, item: agendaItems(record.days)[0]?.title ?? '' };
  return { date: template ? null : firstDay, isTemplate: template, closed };
}
