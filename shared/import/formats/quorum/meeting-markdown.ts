// Reads back the Markdown that Quorum writes (docs/formats.md). Exact where the file is as written; what somebody
// added by hand and has no place is reported, not dropped.

import { isTimeZone, wallTime } from '../../../domain/calendar/zones.ts';
import { BLANK_RECORD } from '../../../domain/fields/tables.ts';
import type {
  AttachmentId,
  DecisionId,
  ItemId,
  JoinWayId,
  NewId,
  NextMeetingId,
} from '../../../domain/ids.ts';
import { isLanguage } from '../../../domain/language.ts';
import type {
  Attachment,
  JoinWay,
  JoinWayKind,
  MeetingRecord,
  NextMeeting,
} from '../../../domain/meeting.ts';
import { asOverview } from '../../../domain/overview.ts';
import { trackerLine } from '../../../domain/tickets/tracker.ts';
import type { CalendarDate, TimeZone } from '../../../domain/time.ts';
import { message } from '../../../i18n/message.ts';
import { isCalendarDate } from '../../../text/rich-text-attrs.ts';
import { ENGLISH_TITLES } from '../../default-titles.ts';
import type { ImportOptions } from '../../recognise/read-record.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { oneLine } from '../../tree/html-text.ts';
import { dayHeading, type MarkdownDayContext, readMarkdownDay } from './meeting-markdown-days.ts';
import {
  blockText,
  confidentialMark,
  dottedFields,
  type Fields,
  field,
  fieldsOf,
  type Lost,
  listLines,
  type MarkdownSection,
  sectionsOf,
} from './meeting-markdown-fields.ts';
import { readVotingFields } from './meeting-markdown-motion.ts';
import { readMarkdownPeople } from './meeting-markdown-people.ts';
import { readMarkdownProposals } from './meeting-markdown-proposals.ts';
import { hasWrittenReview, isMinutes } from './meeting-markdown-review.ts';
import { decisionNumber, markdownText } from './meeting-markdown-text.ts';
import { type MarkdownBlock, parseMarkdownTree, unmask } from './meeting-markdown-tree.ts';

/** The first line of such a file; its number is the version of the form. */
export const MEETING_MARKDOWN = /^\s*<!--\s*quorum\.meeting\s+(\d{1,6})\s*-->/;

export function readMeetingMarkdown(
  text: string,
  report: ReportDraft,
  options: ImportOptions,
): MeetingRecord {
  const { newId } = options;
  const tree = parseMarkdownTree(text);
  const { intro, sections } = sectionsOf(tree, 2);
  const lost = (line: number, words: string): void => {
    if (words.trim() !== '')
      report.find('leftover', line, unmask(words), message('import.finding.unrecognised'));
  };
  const named = (heading: string): MarkdownSection[] =>
    sections.filter((section) => section.heading === heading);
  const people = readMarkdownPeople(named('People'), newId, lost);
  const { title, fields } = readHead(intro, lost);
  const context: MarkdownDayContext = {
    isReviewWritten: hasWrittenReview(tree, fields),
    isMinutes: isMinutes(tree, fields),
    newId,
    person: people.named,
    decision: decisionIds(tree, newId),
    lost,
    items: new Map<string, ItemId>(),
    files: new Map<string, AttachmentId>(),
  };
  const zone = field(fields, 'time zone');
  const language = field(fields, 'language');
  const tracker = trackerLine(field(fields, 'tracker'));
  if (!tracker) lost(1, field(fields, 'tracker'));
  const voting = readVotingFields(
    (name) => field(fields, name),
    people.nonVoting,
    (words) => lost(1, words),
  );
  // A one-day meeting has its date at the top, and no heading for its day.
  const date = field(fields, 'date');
  const undated = { date: wallTime(options.now, 'UTC' as TimeZone).date, undated: true };
  const when = isCalendarDate(date) ? { date: date as CalendarDate } : date === '' && undated;
  const onlyDay = when ? { ...when, title: field(fields, 'subtitle') } : null;
  const dayOf = ({ heading }: MarkdownSection) =>
    heading === 'Agenda' ? onlyDay : dayHeading(heading, undated);
  const days = sections.flatMap((section) => {
    const head = dayOf(section);
    return head === null || !isCalendarDate(head.date) ? [] : [readMarkdownDay(head, section, context)];
  });
  const linesIn = (heading: string): string[] =>
    named(heading).flatMap(({ blocks }) => listLines(blocks, lost));
  for (const section of sections) {
    if (!KNOWN.includes(section.heading) && dayOf(section) === null) {
      lost(section.line, section.heading);
      for (const block of section.blocks) lost(block.line, blockText(block));
    }
  }
  const overview = markdownText(
    named('Overview').flatMap(({ blocks }) => blocks),
    context,
  );
  const proposals = readMarkdownProposals(named('Proposals'), context);
  const attachments = linesIn('Attachments').map((line) => readAttachment(line, context));
  return {
    ...BLANK_RECORD,
    meta: {
      ...BLANK_RECORD.meta,
      title: title === '' ? (options.titles ?? ENGLISH_TITLES).meeting : title,
      series: field(fields, 'series'),
      timeZone: options.timeZone ?? (isTimeZone(zone) ? (zone as TimeZone) : null),
      createdAt: options.now,
      importedAs: context.isMinutes ? 'minutes' : 'agenda',
      ...(isLanguage(language) && { language }),
      ...(tracker && { tracker }),
      ...voting,
    },
    ...asOverview(overview),
    logistics: ['Ways to join', 'Details'].flatMap(linesIn).map((line) => readWay(line, newId)),
    people: people.finish(context.items),
    days,
    ...proposals,
    ...(context.isReviewWritten && { isReviewWritten: true }),
    attachments,
    next: linesIn('Next meetings').map((line): NextMeeting => readNext(line, title, newId)),
  };
}

/** The first and the last are derived: what was planned comes back with the items. */
const KNOWN = [
  'Status',
  'Overview',
  'Ways to join',
  'Details',
  'People',
  'Proposals',
  'Attachments',
  'Next meetings',
  'Planned against actual',
];

function readHead(intro: readonly MarkdownBlock[], lost: Lost): { title: string; fields: Fields } {
  let title = '';
  let fields: Fields = new Map();
  for (const block of intro) {
    if (block.kind === 'heading' && block.level === 1 && title === '') title = unmask(blockText(block));
    else if (block.kind === 'list' && fields.size === 0) fields = fieldsOf(block);
    // The line in italics says which copy this is.
    else if (block.kind !== 'html' && !isItalic(block)) lost(block.line, blockText(block));
  }
  return { title, fields };
}

function isItalic(block: MarkdownBlock): boolean {
  if (block.kind !== 'paragraph') return false;
  return block.inline.nodes.every(
    (node) => node.type === 'text' && node.marks?.some((mark) => mark.type === 'italic'),
  );
}

/** Ids of the decisions in a file, by number, before any of them is read: one may replace a later one. */
function decisionIds(blocks: readonly MarkdownBlock[], newId: NewId): MarkdownDayContext['decision'] {
  const ids = new Map<string, DecisionId>();
  const collect = (block: MarkdownBlock): void => {
    const number = block.kind === 'paragraph' ? decisionNumber(block.inline) : null;
    if (number !== null && !ids.has(number)) ids.set(number, newId() as DecisionId);
    if (block.kind === 'list') for (const item of block.items) item.forEach(collect);
    if (block.kind === 'quote') block.blocks.forEach(collect);
  };
  blocks.forEach(collect);
  return (number) => ids.get(number) ?? null;
}

const WAYS: readonly JoinWayKind[] = ['link', 'room', 'phone', 'place', 'slides', 'other'];

/** `Link: Label — value — details` */
function readWay(text: string, newId: NewId): JoinWay {
  const at = text.indexOf(':');
  const name = text.slice(0, Math.max(at, 0)).toLowerCase();
  const kind = WAYS.find((way) => name === (way === 'room' ? 'room system' : way));
  const [label = '', value = '', ...details] = text
    .slice(kind === undefined ? 0 : at + 1)
    .split('—')
    .map((part) => oneLine(unmask(part)));
  return { id: newId() as JoinWayId, kind: kind ?? 'other', label, value, details: details.join(' — ') };
}

function readAttachment(text: string, context: MarkdownDayContext): Attachment {
  const { name, fields } = dottedFields(text);
  const date = field(fields, 'date');
  const size = field(fields, 'size');
  const sha256 = field(fields, 'sha256');
  const shown = context.files.get(name);
  context.files.delete(name);
  return {
    id: shown ?? (context.newId() as AttachmentId),
    name,
    label: field(fields, 'label'),
    author: field(fields, 'author'),
    date: isCalendarDate(date) ? (date as CalendarDate) : null,
    type: field(fields, 'type'),
    size: /^\d{1,15}$/.test(size) ? Number(size) : null,
    sha256: /^[0-9a-f]{64}$/.test(sha256) ? sha256 : null,
    item: context.items.get(field(fields, 'item')) ?? null,
    ...confidentialMark(fields),
  };
}

function readNext(text: string, meetingTitle: string, newId: NewId): NextMeeting {
  const { name, fields } = dottedFields(text);
  const [dates, mode, note] = [field(fields, 'dates'), field(fields, 'mode'), field(fields, 'note')];
  const title = fields.has('untitled') && name === meetingTitle ? '' : name;
  return { id: newId() as NextMeetingId, title, dates, mode, note };
}
