// What follows the last item: the close, next meetings, attachments, proposals, and planned vs. actual times.

import { formatDate, formatDateRange, wallTime } from '../../domain/calendar/zones.ts';
import { endingOf, formatSize } from '../../domain/files/file-kinds.ts';
import type { ItemId, ProposalId } from '../../domain/ids.ts';
import type { Day, NextMeeting, RecordProposal } from '../../domain/meeting.ts';
import { agendaItems, findItem } from '../../domain/plan/find-item.ts';
import { hasPlannedLength } from '../../domain/plan/plan-times.ts';
import { standsFor } from '../../domain/plan/proposal-lineage.ts';
import { hasLength, withPlannedLengths } from '../../domain/plan/stated-plan.ts';
import { deltaWord, heldDays, minutesOf, reportRun, type Totals } from '../../domain/run/run-report.ts';
import { reportedSittings } from '../../domain/run/sittings.ts';
import type { Duration } from '../../domain/time.ts';
import { predates } from '../revisions.ts';
import {
  bold,
  type Column,
  cells,
  dim,
  inBrackets,
  joined,
  paragraph,
  register,
  section,
  words,
} from './blocks.ts';
import type { Context } from './context.ts';
import { cancellation, titleOf as itemTitle } from './days.ts';
import type { Block, Row, Span } from './model.ts';
import { createTextLayout } from './rich-text.ts';
import { restateDates } from './stored-dates.ts';
import { clockIn, dayName, dayTimes } from './times.ts';

export function closingLine(context: Context): readonly Block[] {
  const { run, days, held, zone, options, clock, t, locale, hours } = context;
  const end = reportedSittings(run.stays).at(-1)?.end;
  if (!options.actualTimes || run.phase !== 'ended' || zone === null || !end) return [];
  // The meeting went on after its closed session, whose times are in the head.
  if (options.partOf) return [];
  // The end of an earlier day is not the end of the meeting.
  const last = days.size > 1 && !predates('dayEnds', context) ? [...days.keys()].at(-1) : undefined;
  if (last && !held.has(last)) return [];
  return paragraph(
    t(
      hours === '12' ? 'closed12' : 'closed',
      clock(end),
      formatDate(wallTime(end, zone).date, 'long', locale),
    ),
    'break',
  );
}

/** The three usual modes are stored in English; any other is the user's own text. */
export function nextMeetingLine({ title, dates, mode }: NextMeeting, context: Context): readonly Span[] {
  const isUsual = mode === 'virtual' || mode === 'in person' || mode === 'hybrid';
  return joined(' · ', [bold(title), restateDates(dates, context), isUsual ? context.t(mode) : mode]);
}

export function nextMeetings(context: Context): readonly Block[] {
  const { record, t } = context;
  const lines = record.next.flatMap((next) =>
    paragraph(joined('\n', [nextMeetingLine(next, context), dim(next.note)])),
  );
  return section(t('next'), 'next-meetings', lines);
}

function itemLink(id: ItemId | null, { referTo }: Context): Span {
  const item = referTo(id);
  return item ? { ...dim(item.number), webTo: item.anchor } : dim('');
}

export function attachmentsTable(context: Context): readonly Block[] {
  const { listedFiles, t, locale } = context;
  const rows = listedFiles.map(({ name, label, author, date, type, size, item }) => {
    const kind = type.includes('/') ? (endingOf(name) || type.replace(/.*[/.]/u, '')).toUpperCase() : type;
    return {
      cells: cells(
        joined('\n', [name, dim(label)]),
        author,
        date === null ? '' : formatDateRange(date, date, locale),
        words(', ', kind, size === null ? '' : formatSize(size)),
        itemLink(item, context),
      ),
    };
  });
  const columns: readonly Column[] = [
    [t('file'), 40],
    [t('by'), 19],
    [t('date'), 16],
    [t('kind'), 17],
    [t('item'), 8],
  ];
  return section(t('attachments'), 'attachments', register(columns, rows));
}

export function proposalsTable(context: Context): readonly Block[] {
  const { record, options, t } = context;
  // The minutes have each such proposal as an item, and its notes as that item's preparation.
  const isOnAgenda = ({ state, item }: RecordProposal): boolean =>
    state === 'scheduled' && context.referTo(item) !== null;
  if (options.what === 'minutes' && record.comments.length === 0 && record.proposals.every(isOnAgenda))
    return [];
  const columns: readonly Column[] = [
    [t('topic'), 52],
    [t('requestedBy'), 18],
    [t('length'), 11],
    [t('outcome'), 19],
  ];
  return section(
    t('proposals'),
    'proposals',
    register(
      columns,
      record.proposals.map((each) => proposalRow(each, context)),
    ),
  );
}

function proposalRow(proposal: RecordProposal, context: Context): Row {
  const { record, t, zone, locale, namesOf } = context;
  const titleOf = (id: ProposalId | null): string => {
    const other = record.proposals.find((each) => each.id === id);
    return other ? other.title || t('untitledProposal') : '';
  };
  const [into, whole, presenters] = [
    titleOf(proposal.mergedInto),
    titleOf(proposal.splitFrom),
    namesOf(proposal.presenters),
  ];
  const { item } = standsFor(record.proposals, proposal);
  const link = itemLink(item, context);
  // "Open" would deny that it was held, as it often is under another title.
  const isBlank = proposal.state === 'open';
  const state = into ? t('mergedInto', into) : words(': ', isBlank ? '' : t(proposal.state), proposal.reason);
  const cancelled = cancellation(findItem(record.days, item)?.item ?? { cancelled: null }, context);
  const comments = record.comments
    .filter((comment) => comment.proposal === proposal.id)
    .flatMap(({ by, at, text }) => {
      const head = words(
        ', ',
        by.trim() || t('somebody'),
        zone ? formatDate(wallTime(at, zone).date, 'long', locale) : '',
      );
      return paragraph(joined(' ', [dim(`${head}:`), text]));
    });
  const text = createTextLayout(context, new Map(), null, 2);
  const blocks = [
    ...text.blocks(proposal.notes),
    ...text.linkNotes(),
    ...paragraph(comments.length > 0 ? t('comments') : '', 'label'),
    ...comments,
  ];
  const notes: readonly Block[] = blocks.length === 0 ? [] : [{ type: 'box', style: 'preparation', blocks }];
  return {
    cells: [
      [...paragraph(joined('\n', [bold(titleOf(proposal.id)), dim(whole && t('partOf', whole))])), ...notes],
      ...cells(
        joined('\n', [
          words(', ', namesOf(proposal.requestedBy), proposal.requestNote),
          dim(presenters && t('presentedBy', presenters)),
        ]),
        proposal.estimate,
        joined(' ', [state, { ...link, text: inBrackets(link.text) }, cancelled]),
      ),
    ],
  };
}

export function timesTable(context: Context): readonly Block[] {
  const { record, run, zone, options, t } = context;
  if (!options.timesTable || !options.actualTimes || zone === null) return [];
  const minutes = (length: Duration | null): string => (length === null ? '' : String(minutesOf(length)));
  const isTimed = record.days.some(hasPlannedLength);
  const delta = (over: Duration | null): string => (over === null || !isTimed ? '' : deltaWord(over));
  const isOld = predates('statedFacts', context);
  const days = record.days.map((day) => {
    const plan = context.days.get(day.id)?.plan;
    return plan && !isOld ? withPlannedLengths(day, plan) : day;
  });
  const isAdded = (id: ItemId, day: Day): boolean => !isOld && !context.days.get(day.id)?.plan.slots.has(id);
  const isPlanned = (day: Day): boolean =>
    isOld ||
    day.blocks.every(({ items }) =>
      items.every((item) => item.cancelled !== null || isAdded(item.id, day) || hasLength(item)),
    );
  const sumRow = (title: string, sums: readonly Totals[], day: Day): readonly Row[] => {
    // The time of a confidential item would count as a pause.
    if (!isOld && agendaItems([day]).length !== context.days.get(day.id)?.items.size) return [];
    const sum = (key: keyof Totals) => sums.reduce((total, each) => total + each[key], 0) as Duration;
    const [planned, over] = isPlanned(day) ? [sum('planned'), sum('over')] : [null, null];
    const texts = ['', title, minutes(planned), minutes(sum('spent')), delta(over)];
    return sums.length === 0 ? [] : [{ cells: cells(...texts.map(bold)) }];
  };
  const titles = new Map(agendaItems(record.days).map((item) => [item.id, itemTitle(item, context)]));
  const ownDayOnly = predates('dayEnds', context);
  const rounding = predates('exactTotal', context)
    ? 'alone'
    : predates('clockMinutes', context)
      ? 'carried'
      : 'clock';
  const rows = heldDays(reportRun(days, run, zone, context.held, ownDayOnly, rounding)).flatMap(
    ({ day, blocks, sums }) => [
      {
        shaded: true,
        cells: cells(joined(' · ', [bold(dayName(day, context, 'weekday')), dayTimes(day, context)])),
      },
      ...blocks
        .flatMap(({ lines }) => lines)
        .filter(({ item, start }) => start !== null || !isAdded(item, day))
        .map(({ item, start, planned, spent, isBrief, over }) => ({
          cells: cells(
            clockIn(day, start, context),
            joined(' ', [itemLink(item, context), titles.get(item) ?? '']),
            minutes(planned),
            isBrief && !predates('underOne', context)
              ? t('underOne')
              : minutes(spent) || t(start === null ? 'notRun' : 'notOver'),
            delta(planned === null && !isOld ? null : over),
          ),
        })),
      ...sumRow(t('otherTime'), sums.slice(0, -1), day),
      ...sumRow(t('total'), sums.slice(-1), day),
    ],
  );
  const columns: readonly Column[] = [
    [t('started'), 11],
    [t('item'), 46],
    [t('plannedMin'), 16],
    [t('actualMin'), 15],
    [t('over'), 12],
  ];
  return section(t('times'), 'planned-actual', register(columns, rows));
}
