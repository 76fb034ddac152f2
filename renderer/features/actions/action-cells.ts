// Registers as rows of cells, for spreadsheets.

import type { Cell } from '../../../shared/domain/files/csv.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { STATUS_WORDS } from '../../editor/nodes/action-words.ts';
import { type ActionEntry, itemWords, meetingTitle, namesOf } from './action-entry.ts';

const HEAD = [
  ...['No.', 'Action', 'Assigned to', 'With', 'Due', 'State', 'Deferred to'],
  ...['Item', 'Day', 'Meeting', 'Series', 'Progress'],
];

/** A head, and a row for each. */
export function actionCells(entries: readonly ActionEntry[]): readonly (readonly Cell[])[] {
  return [
    HEAD,
    ...entries.map((entry) => [
      `A${entry.number}`,
      entry.text,
      namesOf(entry, entry.assignees).join(', '),
      namesOf(entry, entry.helpers).join(', '),
      entry.due,
      STATUS_WORDS[entry.status],
      entry.deferredTo,
      itemWords(entry),
      entry.day,
      meetingTitle(entry.of),
      entry.of.series,
      entry.progress.map(({ date, text }) => dated(date, text)).join('\n'),
    ]),
  ];
}

function dated(date: CalendarDate | null, text: string): string {
  return date === null ? text : `${date}: ${text}`;
}
