// A meeting as Markdown to read, to keep in a wiki, and to import again; the flavour is described in docs/formats.md.

import { commentsOn } from '../domain/comments/threads.ts';
import { MEETING_MARKDOWN_VERSION } from '../domain/files/format-numbers.ts';
import type { ItemId, ProposalId } from '../domain/ids.ts';
import type {
  Attachment,
  JoinWay,
  JoinWayKind,
  MeetingRecord,
  Person,
  PersonKind,
  RecordProposal,
} from '../domain/meeting.ts';
import { numberedNames } from '../domain/people/namesakes.ts';
import { planDay } from '../domain/plan/plan-times.ts';
import { statedDate } from '../domain/run/held-dates.ts';
import type { RunRole } from '../domain/run/run-event.ts';
import { isEmptyText } from './cut-record.ts';
import { timesTable } from './layout/annex.ts';
import { textOf, textOfSpans } from './layout/blocks.ts';
import { type Context, createContext } from './layout/context.ts';
import { quorumLines } from './layout/quorum.ts';
import { roleLine } from './layout/roles.ts';
import { dateOf, dayTimes, isUndated, itemTimes, stampedStatus } from './layout/times.ts';
import {
  confidentialWord,
  fieldList,
  joinParts,
  type MarkdownScene,
  people,
  renderDayMarkdown,
} from './markdown/markdown-days.ts';
import { dotted, renderComment, renderNext } from './markdown/markdown-dotted.ts';
import { votingFields } from './markdown/markdown-motion.ts';
import { renderReview } from './markdown/markdown-review.ts';
import { renderRichMarkdown } from './markdown/markdown-rich.ts';
import { renderStanding } from './markdown/markdown-standing.ts';
import { fieldText, linkedText } from './markdown/markdown-text.ts';
import { hasMinutes, type PublishOptions } from './publish-options.ts';
import type { Copy } from './redact.ts';
import { predates } from './revisions.ts';
import { redactWithAmendments } from './versions/amendments.ts';

interface Scene extends MarkdownScene {
  readonly numberOfItem: (id: ItemId | null) => string;
  readonly isOldVersion: boolean;
  isOnlyInvited(person: Person): boolean;
  readonly attendanceOf: Context['attendanceOf'];
}

export function renderMarkdown(record: MeetingRecord, options: PublishOptions): string {
  return writeMarkdown(redactWithAmendments(record, options));
}

export function writeMarkdown(copy: Copy): string {
  const { record, options, itemNumbers: numbers } = copy;
  const context = createContext(copy);
  const names = numberedNames(record.people);
  const scene: Scene = {
    nameOf: (id) => names.get(id) ?? '',
    planOf: (day) =>
      (!predates('statedFacts', copy) && copy.days.get(day.id)?.plan) || planDay(day, record.meta.timeZone),
    tracker: context.tracker,
    isOldVersion: predates('statedFacts', copy),
    attendanceOf: context.attendanceOf,
    isOnlyInvited: context.isOnlyInvited,
    lineNumber: copy.lineNumber,
    decisionNumberOf: copy.decisionNumber,
    fileNameOf: (id) => copy.pictures.find((file) => file.id === id)?.name ?? '',
    dateOf: (day) => {
      if (options.what === 'minutes' && !options.actualTimes) return statedDate(day);
      return isUndated(day, context) ? undefined : dateOf(day, context);
    },
    actualTimesOf: (item, day) => itemTimes(item, '', day, context),
    isOneDay: copy.days.size === 1,
    reviewOf: ({ id }) => (id === record.review?.item ? renderReview(context) : ''),
    numberOf: (item) => numbers.get(item.id) ?? '',
    numberOfItem: (id) => (id && context.referTo(id) && numbers.get(id)) || '',
  };
  const isDetail = ({ kind }: JoinWay): boolean => kind === 'other';
  const title = record.meta.title.trim() || 'Untitled meeting';
  const parts = [
    `<!-- quorum.meeting ${MEETING_MARKDOWN_VERSION} -->\n# ${fieldText(title)}`,
    `*${stampedStatus({ ...context, status: fieldText(copy.status) })}*`,
    renderFacts(context, scene),
    record.overview ? `## Overview\n\n${renderRichMarkdown(record.overview.content, scene)}` : '',
    renderStanding(context),
    titled('## Ways to join', record.logistics.filter((way) => !isDetail(way)).map(renderWay)),
    titled('## Details', record.logistics.filter(isDetail).map(renderWay)),
    renderPeople(record, scene),
    ...record.days.map((day) => renderDayMarkdown(day, copy.days.get(day.id)?.number ?? 0, scene)),
    joinParts([
      record.proposals.length === 0 ? '' : '## Proposals',
      ...record.proposals.map((proposal) => renderProposal(proposal, record, scene)),
    ]),
    titled(
      '## Attachments',
      record.attachments.map((file) => renderAttachment(file, scene)),
    ),
    titled(
      '## Next meetings',
      record.next.map((next) => renderNext(next, title)),
    ),
    renderTimes(context),
  ];
  return `${joinParts(parts)}\n`;
}

function titled(heading: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : `${heading}\n\n${lines.join('\n')}`;
}

function renderFacts(context: Context, { isOneDay, dateOf }: Scene): string {
  const { meta, days } = context.record;
  const dates = days.flatMap((day) => dateOf(day) ?? []).sort();
  const [first = ''] = dates;
  const last = dates.at(-1) ?? '';
  const roleText = (role: RunRole): string => fieldText(textOfSpans(roleLine(role, context)));
  return fieldList([
    ['Series', fieldText(meta.series)],
    ['Subtitle', isOneDay ? fieldText(days[0]?.title ?? '') : ''],
    [isOneDay ? 'Date' : 'Dates', first === last ? first : `${first} to ${last}`],
    ...days.map((day): [string, string] => [
      isOneDay ? 'Held' : `Day ${context.days.get(day.id)?.number} held`,
      context.held.has(day.id) ? dayTimes(day, context) : '',
    ]),
    ['Chair', roleText('chair')],
    ['Minutes by', hasMinutes(context.options.what) ? roleText('note-taker') : ''],
    ['Quorum', fieldText(quorumLines(context).join('; '))],
    ...votingFields(meta),
    ['Time zone', meta.timeZone ?? ''],
    ['Language', meta.language ?? ''],
    ['Tracker', fieldText(meta.tracker ?? '')],
    ['Left out', context.passagesLeftOut > 0 ? (context.leftOut.at(-1) ?? '') : ''],
  ]);
}

const WAYS: Readonly<Record<JoinWayKind, string>> = {
  link: 'Link',
  room: 'Room system',
  phone: 'Phone',
  place: 'Place',
  slides: 'Slides',
  other: 'Other',
};

/** The parts count by position, so a missing label keeps its dash. */
function renderWay({ kind, label, value, details }: JoinWay): string {
  const parts = [label, value, details].map((part) => fieldText(part, '—'));
  while (parts.at(-1) === '') parts.pop();
  return `- ${WAYS[kind]}: ${parts.join(' — ').trim()}`.trimEnd();
}

const LISTS: readonly (readonly [kind: PersonKind | 'invited', heading: string])[] = [
  ['attendee', '### Attendees'],
  ['invited', '### Invited'],
  ['guest', '### Guests'],
  ['absent', '### Absent'],
  ['named', '### Named'],
];

function renderPeople(record: MeetingRecord, scene: Scene): string {
  const lists = LISTS.map(([kind, heading]) => {
    const lines = record.people.filter(
      (person) => (scene.isOnlyInvited(person) ? 'invited' : person.kind) === kind,
    );
    return titled(
      heading,
      lines.map((person) => renderPerson(person, record, scene)),
    );
  });
  return record.people.length === 0 ? '' : joinParts(['## People', ...lists]);
}

function renderPerson(person: Person, { meta }: MeetingRecord, scene: Scene): string {
  // An apology without a reason is a field without a value; every other empty field is none.
  const apologised = person.apology === '' ? ' · apology:' : '';
  const attended = person.kind === 'named' ? null : scene.attendanceOf(person);
  const afterAll = person.kind === 'absent' && !scene.isOldVersion ? 'yes' : '';
  const guestOf = person.guestOf.map(scene.numberOfItem).filter((number) => number !== '');
  return dotted(scene.nameOf(person.id), [
    ['short name', person.shortName ?? ''],
    ['organisation', person.organisation],
    ['role', person.role],
    ['remark', person.remark],
    ['apology', person.apology ?? ''],
    ['time zone', person.timeZone ?? ''],
    ['guest of', guestOf.join(', ')],
    ['votes', meta.voting?.nonVoting.includes(person.id) ? 'no' : ''],
    ['confidential', confidentialWord(person)],
    ['present', attended?.came ? attended.words || afterAll : attended ? 'no' : ''],
  ]).concat(apologised);
}

function renderProposal(proposal: RecordProposal, record: MeetingRecord, scene: Scene): string {
  const comments = commentsOn(record, proposal.id);
  return joinParts([
    `### ${linkedText(proposal.title, scene.tracker) || 'Untitled proposal'}`,
    fieldList([
      ['State', proposal.state],
      ['Confidential', confidentialWord(proposal)],
      ['Requested by', people(proposal.requestedBy, scene)],
      ['Request note', fieldText(proposal.requestNote)],
      ['Presenters', people(proposal.presenters, scene)],
      ['Estimate', fieldText(proposal.estimate)],
      ['Item', scene.numberOfItem(proposal.item)],
      ['Merged into', referToProposal(proposal.mergedInto, record)],
      ['Part of', referToProposal(proposal.splitFrom, record)],
      ['Reason', fieldText(proposal.reason)],
    ]),
    isEmptyText(proposal.notes) ? '' : `##### Notes\n\n${renderRichMarkdown(proposal.notes.content, scene)}`,
    titled('##### Comments', comments.map(renderComment)),
  ]);
}

/** "3 · Archive formats": which of the proposals, counted from 1; the title is for people. */
function referToProposal(id: ProposalId | null, { proposals }: MeetingRecord): string {
  const at = proposals.findIndex((proposal) => proposal.id === id);
  if (at < 0) return '';
  const title = fieldText(proposals[at]?.title ?? '');
  return title ? `${at + 1} · ${title}`.trimEnd() : String(at + 1);
}

function renderAttachment(file: Attachment, scene: Scene): string {
  return dotted(file.name, [
    ['label', file.label],
    ['author', file.author],
    ['date', file.date ?? ''],
    ['type', file.type],
    ['size', file.size === null ? '' : String(file.size)],
    ['sha256', file.sha256 ?? ''],
    ['item', scene.numberOfItem(file.item)],
    ['confidential', confidentialWord(file)],
  ]);
}

/** The one table of the file: numbers are compared down a column. */
function renderTimes(context: Context): string {
  const table = timesTable(context).find((block) => block.type === 'table');
  if (!table) return '';
  const [head = '', ...rows] = table.rows.map(({ cells }) => {
    const texts = cells.map((cell) => fieldText(textOf(cell)));
    return `| ${(texts.length === 1 ? ['', `**${texts[0]}**`, '', '', ''] : texts).join(' | ')} |`;
  });
  // The heading is part of the format: the reader skips the section by it.
  return titled('## Planned against actual', [head, '| --- | --- | ---: | ---: | ---: |', ...rows]);
}
