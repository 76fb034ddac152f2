// A row of a table as the line that it would be in a text: tick, names, words, due date, remarks.

import { REMARKS } from '../../../grammar/action-text.ts';
import { findDates } from '../../../grammar/dates.ts';
import { IMPLIED_DECISION, markerOf, NO_OUTCOME } from '../../../grammar/markers.ts';
import { sentenceStarts } from '../../../grammar/motion-text.ts';
import { namesIn } from '../../../grammar/name-list.ts';
import { isPersonal } from '../../../grammar/names.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { DONE_MARK, OPEN_MARK } from '../../tree/clean-nodes.ts';
import { isElement, textOf } from '../../tree/html-text.ts';
import { element, type HtmlNode } from '../../tree/html-tree.ts';
import { textFor } from '../../tree/line-ids.ts';
import { linesWithin, splitHead, withoutHead } from '../../tree/lines.ts';
import { type PageCell, type PageRow, pageCell, rowWords } from '../../tree/page.ts';
import { textNode } from '../agenda/agenda-draft.ts';
import type { Columns } from '../columns.ts';
import type { Column } from '../vocabulary.ts';

const DONE =
  /^(?:done|completed?|closed|finished|erledigt|fait|terminé|hecho|yes|true|wahr|vrai|100 ?%|x|[✓✔☑☒✅])(?!\p{L}| ?\?| (?:by|when|once))/iu;

export function outcomeRow(
  row: PageRow,
  columns: Columns,
  isAction: boolean,
  report: ReportDraft,
): HtmlNode[] {
  /** The first of these columns that the table has. */
  const at = (...wanted: Column[]): number =>
    wanted.map((one) => columns.indexOf(one)).find((i) => i >= 0) ?? -1;
  const cell = (i: number): string => row.cells[i]?.text ?? '';
  const [who, due, state] = [at('assignee', 'presenter', 'name'), at('due', 'date', 'time'), at('state')];
  const named = at('action', 'actions', 'topic', 'notes');
  const text =
    named >= 0
      ? named
      : Math.max(
          row.cells.findIndex((_, i) => ![at('number'), who, due].includes(i)),
          0,
        );
  if (NO_OUTCOME.test(cell(text)) && (named >= 0 || cell(text) !== '')) return [textNode(rowWords(row))];
  const isDone = DONE.test(cell(state));
  // Any other state says more than a check box can, and that of a decision may be its verdict.
  const isTick =
    isAction && (isDone ? /^\S+$/ : /^(?:open|to.?do|no|false|falsch|faux|0 ?%|-?)$/i).test(cell(state));
  if (isTick) report.read(row.line, cell(state), 'state');
  report.read(row.line, cell(at('number')), 'number');
  const others = row.cells.flatMap((one, i) =>
    [text, who, due, state, at('number')].includes(i) ? [] : one.text,
  );
  const remarks = [isTick ? '' : cell(state), ...others].filter(Boolean).join('; ');
  // The column says that these are people, whether or not they are on a list.
  const names = namesIn(cell(who));
  const owners = isAction && names.every(isPersonal) ? `@${names.join(', @')}` : cell(who);
  const words = row.cells[text]?.nodes ?? [];
  const hasMark = markerOf(cell(text)) !== null || words.some((node) => isElement(node, 'input'));
  // Beside an empty owner, a name counts only as the subject of the task. An opening dash stands for nobody.
  const isUnowned = isAction && who >= 0 && !hasMark && !TASK.test(cell(text)) && !/^@|^$/.test(cell(text));
  const nodes = [
    textNode(hasMark ? '' : isAction ? `${isDone ? DONE_MARK : OPEN_MARK} ` : IMPLIED_DECISION),
    textNode(cell(who) ? `${owners} — ` : isUnowned ? '— ' : ''),
    ...linesWithin(words, row.line).flatMap(({ nodes }, i) => (i === 0 ? nodes : [textNode(' '), ...nodes])),
    textNode(cell(due) && ` (due ${cell(due)})`),
    textNode(remarks && (cell(text) && (isAction ? REMARKS : ' — ')) + remarks),
  ].filter((node) => node.type === 'element' || node.text !== '');
  return isAction &&
    /^(?:cancell?ed|dropped|abandoned|withdrawn|obsolete|won['’]?t (?:do|fix)|no(?:t| longer) (?:needed|required))$/i.test(
      cell(state),
    )
    ? [element('s', nodes, row.line)]
    : nodes;
}

/** "1) Order oars 2) Pay" is two entries, but neither "room 2. It" nor "(page 2) again" begins one. */
function splitNumbered(nodes: readonly HtmlNode[]): (readonly HtmlNode[])[] {
  const text = textOf(nodes).slice(0, 500);
  const [, number, mark] = /^(\d\d?)([.)]) /.exec(text) ?? [];
  const at = number ? text.indexOf(` ${Number(number) + 1}${mark} `) : -1;
  const head = text.slice(0, at);
  if (
    at < 0 ||
    (mark === '.' ? /\b(?:room|page|item|no\.?|by|on|at|to|of|am|bis|zum)$/i : /\([^)]*$/).test(head)
  )
    return [nodes];
  const [first, rest] = splitHead(nodes, head);
  return [first, ...splitNumbered(rest)];
}

/** The lines of a cell, without the numbers or bullets that were typed before them. */
export function cellEntries({ nodes, line }: PageCell, report: ReportDraft): (readonly HtmlNode[])[] {
  return linesWithin(nodes, line)
    .flatMap((one) => splitNumbered(one.nodes))
    .map((entry) => {
      const text = textOf(entry).slice(0, 40);
      const label = /^(?:\d\d?[.)]|\(?[a-z\d]\)|[-–•*])(?= \p{L})/u.exec(text)?.[0];
      if (!label || findDates(text)[0]?.index === 0) return entry;
      report.read(line, label, 'number');
      return withoutHead(entry, label);
    });
}

/** Initials, an office or everybody. */
const OWNER =
  /^(?!TB[ACD]|FYI|ASAP|NFA|N\.?A\b|OK|NO\b|YES|NIL)(?:(?:\p{Lu}\.?){2,3}|A[lL]{2}|Everyone|Chair|Clerk|Secretary|Treasurer)$/u;
const TASK =
  /^(?:\p{Lu}\S* (?:and |& )?){1,4}(?<!^(?:Agreed|Decided|Resolved|It) )(?:to|will|shall|(?:agreed|offered) to) |^Action\b/u;

/** In many minutes, the column "Action" only says who acts. The task is a sentence beside it: one that sounds like it, else the last. */
export function withOwners(
  row: PageRow,
  columns: Columns,
  isKnown: (name: string) => boolean,
  report: ReportDraft,
): PageRow {
  const at = columns.findIndex((one) => one === 'action' || one === 'actions');
  const from = row.cells.findLastIndex(
    ({ text }, i) => i < at && text !== '' && /topic|notes|minutes|decisions/.test(columns[i] ?? ''),
  );
  const [owners, said] = [row.cells[at], row.cells[from]];
  if (!owners || !said || columns.includes('assignee')) return row;
  const names = linesWithin(owners.nodes, row.line).flatMap(({ nodes }) =>
    textOf(nodes).split(/ ?[/,;&+] ?| and /),
  );
  if (names.length === 0 || !names.every((name) => OWNER.test(name) || isKnown(name))) return row;
  const sentences = linesWithin(said.nodes, row.line).flatMap(({ nodes }) => {
    const text = textOf(nodes);
    return sentenceStarts(text).map((start, i, all) => text.slice(start, all[i + 1]));
  });
  const found = sentences.findLastIndex((sentence) => TASK.test(sentence));
  const [before, rest] = splitHead(said.nodes, sentences.slice(0, found).join(''));
  const [task, after] = splitHead(rest, sentences.at(found) ?? '');
  const label = markerOf(textOf(task))?.label ?? '';
  // A decision stays one, and a topic keeps its title.
  const stays =
    markerOf(textOf(task))?.kind === 'decision' ||
    columns[from] === 'decisions' ||
    (columns[from] === 'topic' && textOf(before) === '');
  if (!stays) report.read(row.line, label, 'action');
  const words = stays
    ? [textNode(textOf(task).slice(label.length))]
    : linesWithin(withoutHead(task, label), row.line).flatMap(({ nodes }) => nodes);
  const cells = row.cells.with(
    at,
    pageCell([textFor(owners.nodes, `@${names.join(', @')} — `), ...words], owners.line),
  );
  return { ...row, cells: stays ? cells : cells.with(from, pageCell([...before, ...after], said.line)) };
}

/** In a topic's row, the owner, due date and status after the actions, or beside a due date, are those of the actions. */
export function withTasks(row: PageRow, columns: Columns, report: ReportDraft): PageRow {
  const at = columns.findIndex((one) => one === 'action' || one === 'actions');
  const own = columns.map(
    (one, i) =>
      (i > at || columns.includes('due')) &&
      /assignee|presenter|due|state/.test(one ?? '') &&
      !(one === 'presenter' && columns.includes('assignee')),
  );
  const tasks = row.cells[at];
  if (!tasks || NO_OUTCOME.test(tasks.text) || !own.includes(true)) return row;
  const cell = (nodes: readonly HtmlNode[] = []) => pageCell(nodes, row.line, false);
  const lines = cellEntries(tasks, report).map((nodes, index, { length }) => {
    const cells = row.cells.map((one, i) => {
      // As many owners as actions: one each.
      const values = own[i] ? cellEntries(one, report) : [];
      return cell(i === at ? nodes : !own[i] ? [] : values.length === length ? values[index] : one.nodes);
    });
    const named = columns.map((one, i) => (own[i] || i === at ? one : null));
    return element('p', outcomeRow({ ...row, cells }, named, true, report), row.line);
  });
  return { ...row, cells: row.cells.map((one, i) => (i === at ? cell(lines) : own[i] ? cell() : one)) };
}
