// Reads entities of the document one by one into rows: their own fields as plain data, references still unresolved.
// arrange.ts makes a Meeting of the rows. Texts are not looked at.

import type * as Y from 'yjs';
import type { AnyTable } from '../domain/fields/field.ts';
import { TABLES } from '../domain/fields/tables.ts';
import type {
  AgendaItem,
  Attachment,
  AttendanceSpan,
  Block,
  Comment,
  Day,
  JoinWay,
  MeetingMeta,
  NextMeeting,
  Person,
  Proposal,
  Publication,
} from '../domain/meeting.ts';
import { isLineName } from '../domain/registers/line-numbers.ts';
import type { RunEvent } from '../domain/run/run-event.ts';
import type { CalendarDate, Instant } from '../domain/time.ts';
import { readComment } from './comments/read-comment.ts';
import { membersOf } from './entity.ts';
import * as read from './read-fields.ts';
import { readRun } from './read-run.ts';
import { readTable } from './read-table.ts';
import { isRemoved } from './removal.ts';
import { ENTITY_ROOTS, type Entity, type EntityRoot, entityOf, metaOf, rootOf, runOf } from './schema.ts';
import { fieldOf } from './values.ts';
import { readVersionFields } from './versions/read-version.ts';

/** One entity as it stands in the document. `value` is ready to be shown, but for references and what is inside. */
export interface Row<T = unknown> {
  readonly id: string;
  readonly removed: boolean;
  readonly order: string;
  readonly value: T;
  /** On an entity that may have been added twice (duplicates/). */
  readonly addition?: { readonly addedAs: string; readonly distinctFrom: readonly string[] };
}

export type DayRow = Row<Omit<Day, 'date' | 'blocks'> & { readonly date: CalendarDate | null }>;
export type BlockRow = Row<Block> & { readonly day: string };
/** What decides where an item is shown. */
export interface ItemPlace extends Row<Pick<AgendaItem, 'kind'>> {
  readonly block: string;
  readonly parent: string;
}
export type ItemRow = ItemPlace & Row<AgendaItem>;

export interface RowOf {
  readonly logistics: Row<JoinWay>;
  readonly people: Row<Person> & { readonly mergedInto?: string };
  readonly days: DayRow;
  readonly blocks: BlockRow;
  readonly items: ItemRow;
  readonly proposals: Row<Proposal>;
  readonly comments: Row<Comment>;
  readonly attendance: Row<AttendanceSpan>;
  readonly attachments: Row<Attachment>;
  readonly next: Row<NextMeeting>;
  readonly publications: Row<Publication>;
}

export type Rows = { readonly [R in EntityRoot]: Map<string, RowOf[R]> } & {
  meta: MeetingMeta;
  run: readonly RunEvent[];
};

type Reader = (get: (field: string) => unknown, entity: Entity) => object;

/** What a row's value has besides the fields of its table. arrange.ts fills the lists. */
const EXTRAS: Partial<Record<EntityRoot, Reader>> = {
  days: (get) => ({ date: read.calendarDate(get('date')) }),
  blocks: () => ({ items: [] }),
  items: (_, item) => ({ slots: [], confidential: isConfidential(item) }),
  comments: readComment,
  publications: (get, entity) => ({
    at: read.instant(get('at')) ?? (0 as Instant),
    by: read.text(get('by')),
    seal: read.text(get('seal')),
    lines: membersOf(entity, 'lines').filter(isLineName),
    hidden: membersOf(entity, 'hidden').filter(isLineName),
    ...readVersionFields(get),
  }),
};

/** A closed session is, and so is everything in its own document. */
function isConfidential(item: Entity): boolean {
  const { doc } = item;
  const isClosed = fieldOf(item, 'readers') === 'ticked' || (doc && metaOf(doc).get('kind') === 'closed');
  return isClosed || fieldOf(item, 'confidential') === true;
}

/** Removed items included. It reads far less than `readRows`. */
export function hasConfidentialItem(doc: Y.Doc): boolean {
  return [...rootOf(doc, 'items').keys()].some((id) => {
    const item = entityOf(doc, 'items', id);
    return !!item && isConfidential(item);
  });
}

export function readRow<R extends EntityRoot>(doc: Y.Doc, root: R, id: string): RowOf[R] | null {
  const entity = entityOf(doc, root, id);
  if (!entity) return null;
  const get = (field: string) => fieldOf(entity, field);
  const value = { id, ...readTable<AnyTable>(TABLES[root], entity), ...EXTRAS[root]?.(get, entity) };
  return { ...readPosition(id, entity), value, ...readPlace(root, get) } as unknown as RowOf[R];
}

/** What an entity says of its place. */
function readPlace(root: EntityRoot, get: (field: string) => unknown): object {
  if (root === 'people') return read.text(get('mergedInto')) ? { mergedInto: get('mergedInto') } : {};
  if (root === 'blocks') return { day: read.text(get('day')) };
  return root === 'items' ? { block: read.text(get('block')), parent: read.text(get('parent')) } : {};
}

function readPosition(id: string, entity: Entity): Omit<Row, 'value'> {
  const position = { id, removed: isRemoved(entity), order: readOrder(entity) };
  const addedAs = read.text(entity.get('addedAs'));
  if (addedAs === '') return position;
  const distinctFrom = read.text(entity.get('distinctFrom')).split(' ').filter(Boolean);
  return { ...position, addition: { addedAs, distinctFrom } };
}

export function readOrder(entity: Entity): string {
  const order = fieldOf(entity, 'order');
  return typeof order === 'string' ? order : '~';
}

export function readMeta(doc: Y.Doc): MeetingMeta {
  return readTable(TABLES.meta, metaOf(doc));
}

export function readRows(doc: Y.Doc): Rows {
  const rows = Object.fromEntries(ENTITY_ROOTS.map((root) => [root, readRoot(doc, root)]));
  return { ...rows, meta: readMeta(doc), run: readRun(runOf(doc)) } as Rows;
}

function readRoot<R extends EntityRoot>(doc: Y.Doc, root: R): Map<string, RowOf[R]> {
  const rows = new Map<string, RowOf[R]>();
  for (const id of rootOf(doc, root).keys()) {
    const row = readRow(doc, root, id);
    if (row) rows.set(id, row);
  }
  return rows;
}
