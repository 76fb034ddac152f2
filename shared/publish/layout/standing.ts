// What a copy says of approvals, amendments, and what its version has lost since it was published.

import type { ItemId } from '../../domain/ids.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { approvalItemOf } from '../../domain/versions/versions.ts';
import { cells, register, section, words } from './blocks.ts';
import type { Context } from './context.ts';
import type { Block } from './model.ts';

function dateWords(date: CalendarDate, { locale }: Context): string {
  return new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeZone: 'UTC' }).format(new Date(date));
}

export function standingNotes(context: Context): readonly string[] {
  const { approved, amendments, versionNotes, t } = context;
  if (!approved) return versionNotes;
  const { date, meeting, by } = approved.approval;
  const approval = words(
    ' ',
    t(meeting ? 'approvedInMeeting' : 'approvedOnDate', approved.name, dateWords(date, context)),
    by && t('recordedBy', by),
    amendments.length > 0 ? t('hasAmendments') : '',
  );
  return [approval, ...versionNotes];
}

/** The minutes that this meeting approved. They stand under its approval item; `null` is for a copy without one. */
export function approvedNotes(item: ItemId | null | 'anywhere', context: Context): readonly string[] {
  const { record, options, t } = context;
  if (options.what !== 'minutes' || !record.approved) return [];
  if (item !== 'anywhere' && item !== (approvalItemOf(agendaItems(record.days))?.id ?? null)) return [];
  return record.approved.map(({ day, version }) => t('minutesApproved', dateWords(day, context), version));
}

export function amendmentsTable({ amendments, t }: Context): readonly Block[] {
  const rows = amendments.map(({ place, before, after }) => ({
    cells: cells(place, before || '–', after || '–'),
  }));
  const columns = [
    [t('item'), 22],
    [t('asApproved'), 39],
    [t('asAmended'), 39],
  ] as const;
  return section(t('amendments'), 'amendments', register(columns, rows));
}
