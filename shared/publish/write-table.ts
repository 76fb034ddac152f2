// CSV: who attended, or the actions or decisions where those are asked for. Heads and states are English in every language,
// because scripts read them.

import { type Cell, writeCsv } from '../domain/files/csv.ts';
import type { ItemId } from '../domain/ids.ts';
import { collectRegisters } from '../domain/registers/registers.ts';
import { MINUTE } from '../domain/time.ts';
import { words } from './layout/blocks.ts';
import { type Context, createContext } from './layout/context.ts';
import type { Copy } from './redact.ts';

type Rows = readonly (readonly Cell[])[];

export function writeTable(copy: Copy): string {
  const { what } = copy.options;
  const rowsOf = what === 'actions' ? actionRows : what === 'decisions' ? decisionRows : attendanceRows;
  // The byte order mark tells spreadsheets that it is UTF-8.
  return `\uFEFF${writeCsv(rowsOf(createContext(copy)))}`;
}

const ATTENDED = { whole: 'present', part: 'partly present', none: 'absent' } as const;

/** One row for each person and date. */
function attendanceRows({ record, sittings, clock }: Context): Rows {
  const planned = record.days.length > 0 ? record.days : [{ date: null }];
  const days = sittings.length > 0 ? sittings : planned.map(({ date }) => ({ date, attended: null }));
  const rows = days.flatMap(({ date, attended }) =>
    record.people.flatMap(({ id, kind, name, organisation, role, apology, remark }) => {
      const { part = kind === 'absent' ? 'none' : null, times = [], note = '' } = attended?.get(id) ?? {};
      if (kind === 'named' && times.length === 0) return [];
      const state =
        part === null ? 'not recorded' : part === 'none' && apology !== null ? 'apologies' : ATTENDED[part];
      const left = times.at(-1)?.to ?? null;
      const minutes =
        left && Math.round(times.reduce((sum, { from, to }) => sum + (to ?? from) - from, 0) / MINUTE);
      const notes = words('; ', ...new Set([apology ?? '', remark, note]));
      return [
        [
          date,
          name,
          organisation,
          role,
          kind === 'guest' ? 'yes' : 'no',
          state,
          clock(times[0]?.from ?? null),
          clock(left),
          minutes,
          notes,
        ],
      ];
    }),
  );
  return [
    ['Date', 'Name', 'Organisation', 'Role', 'Guest', 'Attendance', 'Arrived', 'Left', 'Minutes', 'Note'],
    ...rows,
  ];
}

function itemName(id: ItemId, { referTo }: Context): string {
  const item = referTo(id);
  return item ? `${item.number} ${item.title}` : '';
}

function actionRows(context: Context): Rows {
  const { record, options, namesOf, lineNumber } = context;
  const rows = collectRegisters(record).actions.flatMap(({ action, text, item }) => {
    const { assignees, helpers, due, status } = action.attrs;
    if (options.person && ![...assignees, ...helpers].includes(options.person)) return [];
    return [
      [
        `A${lineNumber(action)}`,
        text,
        namesOf(assignees),
        namesOf(helpers),
        due,
        status,
        itemName(item, context),
      ],
    ];
  });
  return [['No.', 'Action', 'Assigned to', 'With', 'Due', 'State', 'Item'], ...rows];
}

function decisionRows(context: Context): Rows {
  const { decisions } = collectRegisters(context.record);
  return [
    ['No.', 'Decision', 'Item'],
    ...decisions.map(({ decision, text, item }) => [
      `D${context.lineNumber(decision)}`,
      text,
      itemName(item, context),
    ]),
  ];
}
