// Every field of a meeting's entities, described once. field.ts explains the columns, and docs/contributing.md how to add a
// row. JSON and History list the fields in this order. Rich texts and nested entities have no rows.

import { EMPTY_RICH_DOC } from '../../text/rich-text.ts';
import type { PersonId } from '../ids.ts';
import { LANGUAGES } from '../language.ts';
import type * as Entity from '../meeting.ts';
import type { CalendarDate, Instant } from '../time.ts';
import { type AnyTable, defaultsOf, ONCE, type Table, TEXT, VALUE } from './field.ts';

const NAME = { ...TEXT, compared: 'name' } as const;
const LENGTH = { ...TEXT, type: 'length', searched: false, compared: 'history.field.duration' } as const;
const PEOPLE = { ...VALUE, type: 'people', default: [] } as const;
const ZONE = { ...VALUE, type: 'zone', default: null, compared: 'history.field.timeZone' } as const;
const KIND = { ...VALUE, type: 'choice', compared: 'history.field.type' } as const;
const ITEM_ID = { ...VALUE, type: 'item', default: null, compared: 'history.field.item' } as const;
const OPTIONAL = { ...VALUE, default: undefined, compared: false } as const;
const MARK = { ...OPTIONAL, type: 'mark' } as const;
const INSTANT = { ...VALUE, ...ONCE, type: 'instant', default: 0 as Instant, compared: false } as const;

export const MEETING: Table<Entity.MeetingMeta> = {
  title: { ...TEXT, compared: 'common.title' },
  series: { ...TEXT, compared: 'common.series' },
  timeZone: ZONE,
  template: { ...MARK, ...ONCE, default: false },
  createdAt: INSTANT,
  importedAs: { ...OPTIONAL, ...ONCE, type: 'choice', options: ['minutes', 'agenda', 'invitation'] },
  importedSize: { ...OPTIONAL, ...ONCE, type: 'size' },
  importedHash: { ...OPTIONAL, ...ONCE, type: 'hash' },
  // A published version stores the detected language, which would show as a change.
  language: { ...OPTIONAL, type: 'choice', options: LANGUAGES },
  repeat: { ...OPTIONAL, ...ONCE, type: 'recurrence' },
  tracker: { ...OPTIONAL, type: 'tracker' },
  // compare-records.ts reports changed voting rules, without their values.
  voting: { ...OPTIONAL, type: 'voting' },
  membersPresent: { ...OPTIONAL, ...ONCE, type: 'headcount', compared: 'voting.headcount.membersPresent' },
  proxies: { ...OPTIONAL, ...ONCE, type: 'headcount', compared: 'voting.headcount.proxies' },
  seriesId: { ...OPTIONAL, ...ONCE, type: 'id', internal: true },
  seriesLanguage: { ...OPTIONAL, ...ONCE, type: 'choice', options: LANGUAGES, internal: true },
  occurrence: { ...OPTIONAL, ...ONCE, type: 'date', internal: true },
  kind: { ...OPTIONAL, ...ONCE, type: 'choice', options: ['series', 'tasks', 'closed'], internal: true },
  closedIn: { ...OPTIONAL, ...ONCE, type: 'id', internal: true },
  numbersAfter: { ...OPTIONAL, ...ONCE, type: 'size', internal: true },
};

export const JOIN_WAY: Table<Entity.JoinWay> = {
  kind: { ...KIND, default: 'other', options: ['link', 'room', 'phone', 'place', 'slides', 'other'] },
  label: NAME,
  value: { ...TEXT, compared: 'history.field.address' },
  details: { ...TEXT, compared: 'history.field.details' },
};

const PERSON_KINDS = ['attendee', 'guest', 'absent', 'named'] as const;
export const PERSON: Table<Entity.Person> = {
  kind: { ...KIND, default: 'named', options: PERSON_KINDS, compared: 'history.field.listedAs' },
  name: NAME,
  shortName: { ...TEXT, default: undefined, compared: 'common.shortName' },
  email: { ...TEXT, searched: false, compared: 'history.field.email' },
  organisation: { ...TEXT, compared: 'history.field.organisation' },
  role: { ...TEXT, compared: 'history.field.role' },
  remark: { ...TEXT, ...ONCE, compared: 'history.field.note' },
  apology: { ...TEXT, ...ONCE, default: null, compared: 'history.field.apology' },
  timeZone: ZONE,
  invited: { ...MARK, ...ONCE },
  guestOf: { ...VALUE, type: 'items', default: [], compared: 'history.field.guestFor' },
  confidential: MARK,
};

export const DAY: Table<Omit<Entity.Day, 'blocks'>> = {
  date: { ...VALUE, ...ONCE, type: 'date', default: '' as CalendarDate, compared: 'name' },
  title: { ...TEXT, compared: 'common.title' },
  confidential: MARK,
  undated: { ...MARK, ...ONCE },
  unplannedStart: { ...OPTIONAL, ...ONCE, type: 'time' },
};

export const BLOCK: Table<Omit<Entity.Block, 'items'>> = {
  title: NAME,
  moderators: { ...PEOPLE, compared: 'history.field.moderators' },
  confidential: MARK,
};

export const ITEM: Table<Omit<Entity.AgendaItem, 'slots'>> = {
  kind: { ...KIND, default: 'topic', options: ['topic', 'round', 'break', 'close'] },
  title: NAME,
  presenters: { ...PEOPLE, compared: 'history.field.presenters' },
  presenterNote: { ...TEXT, compared: 'history.field.presenterNote' },
  start: { ...VALUE, type: 'time', default: null, duplicated: false, compared: 'history.field.start' },
  duration: LENGTH,
  cancelled: { ...TEXT, ...ONCE, default: null, compared: 'history.field.cancelled' },
  confidential: { ...MARK, default: false, compared: 'history.field.confidential' },
  // Although it is marked `ONCE`, the standing agenda keeps this field (plan-again.ts).
  readers: { ...OPTIONAL, ...ONCE, type: 'choice', options: ['ticked', 'everybody'], internal: true },
  tickets: { ...TEXT, type: 'texts', default: [], compared: 'history.field.tickets' },
  addedAfter: { ...INSTANT, default: undefined },
};

const STATES = ['open', 'scheduled', 'merged', 'declined'] as const;
export const PROPOSAL: Table<Entity.Proposal> = {
  title: NAME,
  requestedBy: { ...PEOPLE, compared: 'history.field.requestedBy' },
  requestNote: { ...TEXT, compared: 'history.field.request' },
  presenters: { ...PEOPLE, compared: 'history.field.presenters' },
  estimate: LENGTH,
  state: { ...KIND, default: 'open', options: STATES, compared: 'history.field.status' },
  reason: { ...TEXT, ...ONCE, compared: 'history.field.reason' },
  item: ITEM_ID,
  mergedInto: { ...VALUE, type: 'id', default: null, compared: false },
  splitFrom: { ...VALUE, type: 'id', default: null, compared: false },
  confidential: { ...MARK, compared: 'history.field.confidential' },
};

/** History shows attendance as a fact about the person. */
export const ATTENDANCE: Table<Entity.AttendanceSpan> = {
  person: { ...VALUE, ...ONCE, type: 'id', default: '' as PersonId, compared: false },
  from: INSTANT,
  to: { ...INSTANT, default: null },
  note: { ...TEXT, ...ONCE, searched: false, compared: false },
  seenAt: { ...INSTANT, default: undefined },
};

export const ATTACHMENT: Table<Entity.Attachment> = {
  name: NAME,
  label: { ...TEXT, compared: 'attachments.label' },
  author: { ...TEXT, compared: 'history.field.author' },
  date: { ...VALUE, type: 'date', default: null, compared: 'common.date' },
  type: { ...VALUE, type: 'text', default: '', compared: 'history.field.type' },
  size: { ...VALUE, type: 'size', default: null, compared: 'history.field.size' },
  sha256: { ...VALUE, type: 'hash', default: null, compared: false },
  item: ITEM_ID,
  transcript: { ...OPTIONAL, type: 'flag' },
  offset: { ...OPTIONAL, type: 'integer' },
  confidential: { ...MARK, compared: 'history.field.confidential' },
};

export const NEXT_MEETING: Table<Entity.NextMeeting> = {
  title: { ...NAME, ...ONCE },
  dates: { ...TEXT, ...ONCE, compared: 'history.field.dates' },
  mode: { ...TEXT, ...ONCE, compared: 'history.field.mode' },
  note: { ...TEXT, ...ONCE, compared: 'history.field.note' },
};

/** The tables by their root in the Yjs document. Comments and publications have readers of their own. */
export const TABLES = {
  ...{ meta: MEETING, logistics: JOIN_WAY, people: PERSON, days: DAY, blocks: BLOCK, items: ITEM },
  ...{ proposals: PROPOSAL, attendance: ATTENDANCE, attachments: ATTACHMENT, next: NEXT_MEETING },
  ...{ comments: {}, publications: {} },
} as const;

/** The rows of all tables, for code that knows a field only by its name. */
export const ALL_FIELDS = Object.values<AnyTable>(TABLES).flatMap((table) => Object.entries(table));

export const BLANK_RECORD: Entity.MeetingRecord = {
  ...{ meta: defaultsOf(MEETING), logistics: [], people: [], days: [], proposals: [], comments: [] },
  ...{ run: [], attendance: [], attachments: [], next: [], publications: [] },
};
export const BLANK_DAY = defaultsOf(DAY);
export const BLANK_BLOCK = { ...defaultsOf(BLOCK), items: [] } as const;
export const BLANK_ITEM = { ...defaultsOf(ITEM), slots: [] } as const;
export const BLANK_RECORD_ITEM = { ...BLANK_ITEM, prep: EMPTY_RICH_DOC, minutes: EMPTY_RICH_DOC } as const;
