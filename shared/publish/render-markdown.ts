// A meeting as Markdown to read, to keep in a wiki, and to import again; the flavour is described in meeting-json.md.

import type { ItemId, ProposalId } from '../domain/ids.ts';
import type {
  Attachment,
  Comment,
  Day,
  JoinWay,
  JoinWayKind,
  MeetingRecord,
  NextMeeting,
  Person,
  PersonKind,
  RecordProposal,
} from '../domain/meeting.ts';
import { itemNumbers } from '../domain/registers/registers.ts';
import { type BuildContext, createBuildContext } from './build-context.ts';
import { stampWords } from './build-printable.ts';
import { buildTimes, TIMES_TITLE } from './build-times.ts';
import { cutRecord, isEmptyText } from './cut-record.ts';
import { fieldList, joinParts, type MarkdownScene, people, renderDayMarkdown } from './markdown-days.ts';
import { renderRichMarkdown } from './markdown-rich.ts';
import { escapeLineStart, fieldText } from './markdown-text.ts';
import type { PrintTimes } from './printable.ts';
import type { PublishOptions } from './publish-options.ts';
import { statusWords } from './published.ts';
import { withoutConfidential } from './without-confidential.ts';

export const MARKDOWN_MARK = '<!-- quorum.meeting 1 -->';

interface Scene extends MarkdownScene {
  readonly numberOfItem: (id: ItemId | null) => string;
  readonly attendanceOf: BuildContext['attendanceOf'];
}

export function renderMarkdown(known: MeetingRecord, options: PublishOptions): string {
  const whole = options.confidential ? known : withoutConfidential(known);
  const { record } = cutRecord(whole, options);
  const context = createBuildContext(whole, record, options);
  const numbers = itemNumbers(whole);
  const scene: Scene = {
    nameOf: context.nameOf,
    zone: record.meta.timeZone,
    attendanceOf: context.attendanceOf,
    decisionNumber: context.decisionNumber,
    decisionNumberOf: context.decisionNumberOf,
    remarkNumber: context.remarkNumber,
    fileNameOf: context.fileNameOf,
    numberOf: (item) => numbers.get(item.id) ?? '',
    numberOfItem: (id) => (id === null ? '' : (context.referTo(id)?.number ?? '')),
  };
  const dayNumbers = new Map(whole.days.map((day, index) => [day.id, index + 1]));
  const numberOfDay = (day: Pick<Day, 'id'>) => dayNumbers.get(day.id) ?? 0;
  const parts = [
    `${MARKDOWN_MARK}\n# ${fieldText(record.meta.title) || 'Untitled meeting'}`,
    `*${fieldText(options.status ?? statusWords(known, options.what))}, ${stampWords(options.now, context.zone)}*`,
    renderFacts(record),
    titled('## Ways to join', record.logistics.map(renderWay)),
    renderPeople(record, scene),
    ...record.days.map((day) => renderDayMarkdown(day, numberOfDay(day), scene)),
    joinParts([
      record.proposals.length === 0 ? '' : '## Proposals',
      ...record.proposals.map((proposal) => renderProposal(proposal, record, scene)),
    ]),
    titled(
      '## Attachments',
      record.attachments.map((file) => renderAttachment(file, scene)),
    ),
    titled('## Next meetings', record.next.map(renderNext)),
    renderTimes(buildTimes(record, context, numberOfDay)),
  ];
  return `${joinParts(parts)}\n`;
}

function titled(heading: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : `${heading}\n\n${lines.join('\n')}`;
}

function renderFacts({ meta, days }: MeetingRecord): string {
  const dates = days.map((day) => day.date).sort();
  const [first = ''] = dates;
  const last = dates.at(-1) ?? '';
  return fieldList([
    ['Series', fieldText(meta.series)],
    ['Dates', first === last ? first : `${first} to ${last}`],
    ['Time zone', meta.timeZone ?? ''],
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

function renderWay({ kind, label, value, details }: JoinWay): string {
  const parts = [label, value, details].map((part) => fieldText(part, '—'));
  while (parts.at(-1) === '') parts.pop();
  return `- ${WAYS[kind]}: ${parts.join(' — ').trim()}`.trimEnd();
}

const LISTS: readonly (readonly [kind: PersonKind, heading: string])[] = [
  ['attendee', '### Attendees'],
  ['guest', '### Guests'],
  ['absent', '### Absent'],
  ['named', '### Named'],
];

function renderPeople(record: MeetingRecord, scene: Scene): string {
  const lists = LISTS.map(([kind, heading]) => {
    const lines = record.people.filter((person) => person.kind === kind);
    return titled(
      heading,
      lines.map((person) => renderPerson(person, scene)),
    );
  });
  return record.people.length === 0 ? '' : joinParts(['## People', ...lists]);
}

function renderPerson(person: Person, scene: Scene): string {
  // An apology without a reason is a field without a value; every other empty field is none.
  const apologised = person.apology === '' ? ' · apology:' : '';
  const attended = person.kind === 'named' ? null : scene.attendanceOf(person);
  const guestOf = person.guestOf.map(scene.numberOfItem).filter((number) => number !== '');
  return dotted(person.name, [
    ['email', person.email],
    ['organisation', person.organisation],
    ['role', person.role],
    ['remark', person.remark],
    ['apology', person.apology ?? ''],
    ['time zone', person.timeZone ?? ''],
    ['guest of', guestOf.join(', ')],
    ['present', attended === null || attended.came ? (attended?.words ?? '') : 'no'],
  ]).concat(apologised);
}

/** `- Name · key: value · key: value`. */
function dotted(name: string, fields: readonly (readonly [key: string, value: string])[]): string {
  const parts = fields.flatMap(([key, value]) =>
    value === '' ? [] : [`${key}: ${fieldText(value, '·')}`.trimEnd()],
  );
  return `- ${[escapeLineStart(fieldText(name, '·')), ...parts].join(' · ')}`;
}

function renderProposal(proposal: RecordProposal, record: MeetingRecord, scene: Scene): string {
  const comments = record.comments.filter((comment) => comment.proposal === proposal.id);
  return joinParts([
    `### ${fieldText(proposal.title) || 'Untitled proposal'}`,
    fieldList([
      ['State', proposal.state],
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
  return at < 0 ? '' : `${at + 1} · ${fieldText(proposals[at]?.title ?? '')}`.trimEnd();
}

/** `- Name · at: moment · text: words`; lines are kept apart. */
function renderComment({ by, at, text }: Comment): string {
  const lines = text.split('\n').map((line) => fieldText(line));
  return `${dotted(by, [['at', new Date(at).toISOString()]])} · text: ${lines.join('<br>')}`.trimEnd();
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
  ]);
}

function renderNext({ title, dates, mode, note }: NextMeeting): string {
  return dotted(title, [
    ['dates', dates],
    ['mode', mode],
    ['note', note],
  ]);
}

/** The one table of the file: numbers are compared down a column. */
function renderTimes(days: readonly PrintTimes[]): string {
  const line = (...cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  const parts = days.map(({ heading, times, rows, sums }) => [
    `### ${fieldText(heading)}`,
    times,
    [
      line('Started', 'Item', 'Planned min', 'Actual min', 'Over'),
      line('---', '---', '---:', '---:', '---:'),
      ...rows.map(({ item, start, planned, actual, over }) =>
        line(start, `${item.number} ${fieldText(item.title)}`.trim(), planned, actual, over),
      ),
      ...sums.map(({ title, planned, actual, over }) => line('', title, planned, actual, over)),
    ].join('\n'),
  ]);
  return joinParts([days.length === 0 ? '' : `## ${TIMES_TITLE}`, ...parts.flat()]);
}
