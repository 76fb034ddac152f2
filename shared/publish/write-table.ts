// CSV: who attended, or the actions or decisions where those are asked for. Heads and states are English in every language,
// because scripts read them.

import { type Cell, writeCsv } from '../domain/files/csv.ts';
import type { ItemId } from '../domain/ids.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { confidentialItems } from '../domain/plan/confidential.ts';
import { decisionPoints, withPoints } from '../domain/registers/decision-lists.ts';
import { collectRegisters, type RegisteredDecision } from '../domain/registers/registers.ts';
import { statedDate } from '../domain/run/held-dates.ts';
import { MINUTE } from '../domain/time.ts';
import { motionFacts } from '../domain/voting/motion-words.ts';
import { LINE_KINDS } from '../text/line-kinds.ts';
import { words } from './layout/blocks.ts';
import { type Context, createContext } from './layout/context.ts';
import { missingWords, namesIn, peopleOf, referenceIn } from './layout/review.ts';
import { statedMotion } from './layout/stated-motion.ts';
import type { Copy } from './redact.ts';
import { predates } from './revisions.ts';
import { withoutConfidential } from './without-confidential.ts';

type Rows = readonly (readonly Cell[])[];

export function writeTable(copy: Copy): string {
  const { what } = copy.options;
  const rowsOf = what === 'actions' ? actionRows : what === 'decisions' ? decisionRows : attendanceRows;
  // The byte order mark tells spreadsheets that it is UTF-8.
  return `\uFEFF${writeCsv(rowsOf(createContext(copy)))}`;
}

/** Ends a cell of each row that other copies leave out. */
const MARK = '[confidential]';

const ATTENDED = { whole: 'present', part: 'partly present', none: 'absent' } as const;

/** One row for each person and date. */
function attendanceRows(context: Context): Rows {
  const { record, sittings, clock, isAwaited } = context;
  const awaited = new Set(
    predates('statedFacts', context)
      ? []
      : record.people.filter((person) => person.apology === null && isAwaited(person)).map(({ id }) => id),
  );
  const open = new Set(withoutConfidential(record).people.map(({ id }) => id));
  const planned =
    record.days.length > 0 ? record.days.map((day) => ({ date: statedDate(day) ?? null })) : [{ date: null }];
  const days = sittings.length > 0 ? sittings : planned.map(({ date }) => ({ date, attended: null }));
  const rows = days.flatMap(({ date, attended }) =>
    record.people.flatMap(({ id, kind, name, organisation, role, apology, remark }) => {
      const { part = kind === 'absent' ? 'none' : null, times = [], note = '' } = attended?.get(id) ?? {};
      if (kind === 'named' && (part ?? 'none') === 'none') return [];
      const state =
        part === null || awaited.has(id)
          ? 'not recorded'
          : part === 'none' && apology !== null
            ? 'apologies'
            : ATTENDED[part];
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
          words(' ', notes, open.has(id) ? '' : MARK),
        ],
      ];
    }),
  );
  return [
    ['Date', 'Name', 'Organisation', 'Role', 'Guest', 'Attendance', 'Arrived', 'Left', 'Minutes', 'Note'],
    ...rows,
  ];
}

/** Labelled in the language of the copy. */
const labelled = ({ record, language }: Context): MeetingRecord => ({
  ...record,
  meta: { ...record.meta, language },
});

function itemNamer({ referTo, record }: Context): (id: ItemId) => string {
  const hidden = confidentialItems(record.days);
  return (id) => {
    const item = referTo(id);
    return words(' ', item ? `${item.number} ${item.title}` : '', hidden.has(id) ? MARK : '');
  };
}

function actionRows(context: Context): Rows {
  const { options, namesOf, lineNumber } = context;
  const itemName = itemNamer(context);
  const rows = collectRegisters(labelled(context)).actions.flatMap(({ action, text, item }) => {
    const { assignees, helpers, due, status } = action.attrs;
    if (options.person && ![...assignees, ...helpers].includes(options.person)) return [];
    return [
      [`A${lineNumber(action)}`, text, namesOf(assignees), namesOf(helpers), due, status, itemName(item)],
    ];
  });
  return [['No.', 'Action', 'Assigned to', 'With', 'Due', 'State', 'Item'], ...reviewRows(context), ...rows];
}

function reviewRows(context: Context): Rows {
  const { record, options } = context;
  if (!record.review) return [];
  const item = itemNamer(context)(record.review.item);
  const rows = record.review.tasks
    .filter(
      (task) => !task.isDeleted && (!options.person || peopleOf(task, context).includes(options.person)),
    )
    .map((task) => [
      ...[referenceIn(task, context), task.text, namesIn(task.assignees), namesIn(task.helpers)],
      ...[task.due, task.status, words(' ', item, task.confidential && !item.endsWith(MARK) ? MARK : '')],
    ]);
  const missing = missingWords(context);
  return missing ? [...rows, ['', missing, '', '', '', '', item]] : rows;
}

function decisionRows(context: Context): Rows {
  const itemName = itemNamer(context);
  const { decisions } = collectRegisters(labelled(context));
  const points = predates('decisionLists', context) ? null : decisionPoints(labelled(context));
  const hasVotes = decisions.some(({ decision }) => decision.type === 'motion');
  const voteOf = (decision: RegisteredDecision['decision'], text: string): string =>
    decision.type === 'motion' ? motionFacts(statedMotion(decision, text, context)) : '';
  return [
    ['No.', 'Decision', 'Item', ...(hasVotes ? ['Vote'] : [])],
    ...decisions.map(({ decision, text, item }) => [
      LINE_KINDS[decision.type].letter + context.lineNumber(decision),
      withPoints(text, points?.get(decision)),
      itemName(item),
      ...(hasVotes ? [voteOf(decision, text)] : []),
    ]),
  ];
}
