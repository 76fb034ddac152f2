import type { ActionId, NewId, PersonId } from '../../domain/ids.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { type Progress, progressIn, readActionText } from '../../grammar/action-text.ts';
import { type Head, NEXT_TASK } from '../../grammar/assignees.ts';
import { findDates, type ResolveDate, WEEKDAY } from '../../grammar/dates.ts';
import { BY_SURNAME, isPersonal } from '../../grammar/names.ts';
import { message } from '../../i18n/message.ts';
import type { ActionItemNode, ProgressNote, RichInline } from '../../text/rich-text.ts';
import { mayNameOwner } from '../recognise/doubt-words.ts';
import type { MentionRole, PeopleBook } from '../recognise/people/people-book.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import { inlineText, isStruckInline, sliceInline, tidyInline } from './rich-inline.ts';

/** What texts are read with; one for a page. */
export interface TextContext {
  /** The text is an agenda's, where "Decision: …" asks for a decision and records none. */
  readonly isAgenda?: boolean;
  readonly newId: NewId;
  readonly report: ReportDraft;
  readonly people: PeopleBook;
  /** First day of the meeting, for dates without a year. */
  readonly from: CalendarDate | null;
  readonly resolve?: ResolveDate;
  /** The document is a record of what was said: its unlabelled text is minutes. */
  readonly isMinutes?: boolean;
  /** Reports prose that may be a task or a decision. Given for minutes that Quorum did not write. */
  readonly doubt?: ReportDraft['hint'] | undefined;
  /** Given for Quorum's own exports. Collects the numbers that lines were printed with, by `lineName`. */
  readonly printed?: Map<string, string> | undefined;
  /** Inside a quotation, whose check boxes belong to another document. */
  readonly isQuoted?: boolean;
  /** The title of the text's item, and the item's lines after this text: either may say that a motion failed. */
  readonly title?: string;
  readonly later?: readonly string[];
}

const DEADLINE = new RegExp(
  `\\b(?:due|deadline|bis (?:zum )?\\d|${WEEKDAY}|by (?:the )?(?:next|end|tomorrow))`,
  'i',
);

/** Makes an action item of a line without its tick. */
export function actionNode(
  line: readonly RichInline[],
  done: boolean,
  at: number,
  context: TextContext,
  head?: Head,
): ActionItemNode {
  const { report, people } = context;
  const text = inlineText(line);
  const isKnown = (name: string): boolean => people.isKnown(people.meant(name));
  // Quorum prints a due date with its year, so "by Friday" is part of the wording.
  const from = context.printed ? null : context.from;
  const parts = readActionText(text, { isKnown, from, resolve: context.resolve }, head);
  for (const name of parts.assignees.filter((one) => BY_SURNAME.test(one) && people.meant(one) !== one))
    report.find('person', at, name, message('import.finding.shortName', { other: people.meant(name) }));
  for (const words of parts.read) report.read(at, words, 'action item');
  // "Lee, Ann" may be one person.
  const pair = /^@(\S+), @(\S+) — /.exec(text)?.slice(1);
  const turned = parts.assignees.toReversed().join(' ');
  const owners = parts.assignees.length === 2 && people.isKnown(turned) ? [turned] : parts.assignees;
  if (pair && !pair.some(isKnown))
    report.find('person', at, pair.join(', '), message('import.finding.oddName'));
  const name =
    (as: MentionRole) =>
    (person: string): PersonId =>
      people.name(people.meant(person), at, as);
  const assignees = [...new Set(owners.map(name('assignee')))];
  const helpers = parts.helpers.map(name('helper'));
  const notes = parts.notes.map(({ from, to }) => sliceInline(line, from, to));
  const { status, deferredTo } = statusOf(done || parts.progress.status === 'done', notes, line, at, context);
  if (assignees.length === 0) {
    const task = text.replace(/^— /, '');
    const key = mayNameOwner(task, isKnown) ? 'import.finding.unreadAssignee' : 'import.finding.noAssignee';
    report.find('action', at, task, { key });
  }
  const second = [...text.matchAll(NEXT_TASK)].find(
    ({ index, 1: name = '' }) =>
      index > parts.from &&
      (isKnown(name) || (isPersonal(name) && text.includes(`${name} will `))) &&
      !parts.assignees.includes(name),
  );
  if (second && assignees.length > 0)
    report.find('action', at, text.slice(second.index), message('import.finding.secondTask'));
  // A date that does not stand where a due date stands is worth a look.
  if (parts.due === null && (findDates(text).length > 0 || DEADLINE.test(text)))
    report.find('action', at, text, message('import.finding.noDueDate'));
  return {
    type: 'actionItem',
    attrs: {
      id: context.newId() as ActionId,
      assignees,
      helpers: helpers.filter((helper) => !assignees.includes(helper)),
      due: parts.due,
      status,
      deferredTo,
      carriedFrom: parts.carriedFrom,
    },
    content: [paragraph(tidySpaces(sliceInline(line, parts.from, parts.to))), ...notes.map(progressNote)],
  };
}

/**
 * A ticked box is done, whatever the remark says: the page's own report counts it as complete. An open one that is put off to
 * another meeting waits for that; one that tells of progress is in progress; one struck through as a whole is cancelled.
 */
function statusOf(
  done: boolean,
  notes: readonly RichInline[][],
  line: readonly RichInline[],
  at: number,
  context: TextContext,
): Progress {
  const noted = progressIn(notes.map(inlineText));
  const to = noted.deferredTo;
  if (done) {
    if (to !== null) {
      const reason = message('import.finding.doneButDeferred', { target: to });
      context.report.find('action', at, inlineText(line), reason, `deferred to ${to}`);
    }
    return { status: 'done', deferredTo: null };
  }
  return to === null && isStruckInline(line) ? { status: 'cancelled', deferredTo: null } : noted;
}

export function progressNote(content: readonly RichInline[]): ProgressNote {
  return { type: 'progressNote', attrs: { date: null, by: null }, ...(content.length > 0 && { content }) };
}

function paragraph(content: readonly RichInline[]): ActionItemNode['content'][number] {
  return { type: 'paragraph', ...(content.length > 0 && { content }) };
}

/** Taking a placeholder, a date or a second task out of a line leaves a space before its full stop, or a comma at its end. */
function tidySpaces(line: readonly RichInline[]): RichInline[] {
  const last = line.at(-1);
  if (last?.type !== 'text') return [...line];
  return tidyInline([...line.slice(0, -1), { ...last, text: last.text.replace(/ +(?=\.$)| ?[,;]$/, '') }]);
}
