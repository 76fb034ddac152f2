// Days of the record out of the agenda's draft: texts split and built, starts turned to lengths, names to people.

import { addDays } from '../../../domain/calendar/zones.ts';
import { BLANK_RECORD_ITEM } from '../../../domain/fields/tables.ts';
import type { BlockId, DayId, ItemId, PersonId } from '../../../domain/ids.ts';
import type { Day, RecordItem } from '../../../domain/meeting.ts';
import type { CalendarDate, TimeOfDay } from '../../../domain/time.ts';
import { message } from '../../../i18n/message.ts';
import type { TextContext } from '../../rich-text/action-node.ts';
import { cleanText } from '../../rich-text/clean-text.ts';
import { richDoc } from '../../rich-text/rich-blocks.ts';
import { linesOf } from '../../tree/html-text.ts';
import type { HtmlNode } from '../../tree/html-tree.ts';
import { dateOfDay } from '../dates/day-label.ts';
import { readGuests } from '../people/read-guests.ts';
import { withAfternoons } from './afternoon.ts';
import type { BlockDraft, DayDraft, ItemDraft } from './agenda-draft.ts';
import { type ItemTimes, timeItems } from './agenda-times.ts';
import { cellLinks } from './item-title.ts';
import { hasOutcome, splitMinutes, splitNotes } from './split-notes.ts';

const NO_DATE = message('import.finding.noDate');

export interface AgendaContext extends TextContext {
  /** The meeting's first day by its head, `null` when it does not say. */
  readonly firstDay: CalendarDate | null;
  /** Stands in for a day whose date the page does not give. */
  readonly today: CalendarDate;
  /** The head has a date whose day and month could be swapped, which is asked about already. */
  readonly isAmbiguous?: boolean;
  readonly opening: TimeOfDay | null;
  /** Moderators of the meeting as a whole. */
  readonly moderators: readonly string[];
}

export function buildDays(drafts: readonly DayDraft[], context: AgendaContext): Day<RecordItem>[] {
  let before: Pick<Day, 'date' | 'undated'> | null = null;
  return drafts.map((draft, index) => {
    const { label } = draft;
    const isAmbiguous = label?.date && context.resolve?.(label.date).ambiguous;
    const stated = isAmbiguous ? null : dateOfDay(label, index, context.firstDay, context.resolve);
    const date = stated ?? (before ? addDays(before.date, 1) : context.today);
    const undated = !stated && (isAmbiguous || !before || before.undated);
    if (undated && !before && !isAmbiguous && !context.isAmbiguous)
      context.report.find('no-date', null, '', NO_DATE);
    before = { date, ...(undated && { undated }) };
    // "Tuesday 10 March" without a year stays as words.
    const written = undated && label?.date ? label.read.replace(label.number ? /^\S+ \S+\W*/ : /^/, '') : '';
    const items = draft.blocks.flatMap((block) => block.items);
    const opening = index === 0 ? context.opening : null;
    const times = timeItems(withAfternoons(items, opening, context.report), opening, context.report);
    const timeOf = new Map(items.map((item, i) => [item, times[i]]));
    return {
      id: context.newId() as DayId,
      ...before,
      title: [written, label?.title].filter(Boolean).join(' '),
      blocks: draft.blocks.map((block) => ({
        id: context.newId() as BlockId,
        title: block.title,
        moderators: moderatorsOf(block, context),
        items: block.items.map((item) =>
          buildItem(item, timeOf.get(item) ?? { start: null, duration: '' }, context),
        ),
      })),
    };
  });
}

function moderatorsOf(block: BlockDraft, context: AgendaContext): PersonId[] {
  const names = block.moderators.length > 0 ? block.moderators : context.moderators;
  return [...new Set(names.map((name) => context.people.name(name, block.line, 'moderator')))];
}

function buildItem(draft: ItemDraft, times: ItemTimes, context: AgendaContext): RecordItem {
  const { report, people } = context;
  const id = context.newId() as ItemId;
  report.assign('topic', draft.ids ?? [], id);
  const notes = cleanText(draft.notes, draft.line, report);
  const isInferred = draft.cancelled && draft.reason === undefined;
  const split =
    draft.minutes.length === 0 && (draft.isMinuted || context.isMinutes) && !isInferred
      ? splitMinutes(notes.nodes)
      : splitNotes(notes.nodes);
  for (const label of split.labels) report.read(label.line, label.text, 'label');
  let prep = [...draft.prep, ...split.prep];
  const minutes = cleanText(draft.minutes, draft.line, report);
  let outcome = minutes.nodes;
  let cancelled = draft.reason ?? null;
  if (isInferred) {
    const reason = split.minutes.length === 0 ? reasonOf([...prep, ...minutes.nodes]) : null;
    cancelled = reason ?? '';
    if (reason !== null) [prep, outcome] = [[], []];
  }
  if (!split.sure && draft.minutes.length === 0 && prep.length + split.minutes.length > draft.prep.length) {
    const isMinutes = split.minutes.length > 0;
    const reason = message(isMinutes ? 'import.finding.asMinutes' : 'import.finding.asPreparation');
    report.find('preparation', draft.line, draft.title, reason, isMinutes ? 'preparation' : 'minutes');
  }
  const presenters = draft.presenters.map((name) =>
    people.name(people.fullName(name), draft.line, 'presenter'),
  );
  const said = [...split.minutes, ...outcome];
  // A cancelled item decided nothing.
  const title = draft.cancelled ? 'Withdrawn' : draft.title;
  readGuests([...prep, ...split.minutes], id, draft.line, people);
  return {
    id,
    ...BLANK_RECORD_ITEM,
    kind: draft.kind,
    title: draft.title,
    presenters: presenters.filter((person, i) => presenters.indexOf(person) === i),
    presenterNote: draft.presenterNote,
    start: times.start,
    duration: times.duration,
    cancelled,
    tickets: [...new Set([...(draft.tickets ?? []), ...notes.tickets, ...minutes.tickets])],
    prep: richDoc([...cellLinks(draft, context), ...prep], draft.line, {
      ...context,
      title,
      later: linesOf(said),
    }),
    minutes: richDoc(said, draft.line, { ...context, title }),
  };
}

/** One short line beside a struck title says why it was struck. */
function reasonOf(nodes: readonly HtmlNode[]): string | null {
  const lines = linesOf(nodes).map((line) => line.replace(/^[•◦▪]\s+/, ''));
  const [reason] = lines;
  if (reason === undefined || lines.length > 1 || reason.length > 200 || hasOutcome(nodes)) return null;
  return reason;
}
