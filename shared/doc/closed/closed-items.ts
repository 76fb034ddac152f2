// What an open meeting's document says about its closed items.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type * as Y from 'yjs';
import { closedIn, type Session, type Signed, twinsOf } from '../../domain/closed/entries.ts';
import type { ItemId, MeetingId } from '../../domain/ids.ts';
import type { AgendaItem, Meeting } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { isMeetingOver } from '../../domain/run/meeting-over.ts';
import { deriveRun } from '../../domain/run/run-state.ts';
import { PURGE } from '../origins.ts';
import { entityOf, rootOf } from '../schema.ts';
import { fieldOf, isOwnValue, setField } from '../values.ts';

const MAX_ENTRIES = 2_000;

/** The field of a slot that names the round with which it was closed. It holds when the slot is moved out. */
export const CLOSED_WITH = 'closedWith';

/** The entries' JSON by their signatures (domain/closed/entries.ts). */
export const closedEntriesOf = (doc: Y.Doc): Y.Map<unknown> => doc.getMap('closedSessions');

/** Notes on words that were moved, under the keys below. None of them holds a word. */
export const closedNotesOf = (doc: Y.Doc): Y.Map<unknown> => doc.getMap('closedNotes');

export const digestOf = (value: unknown): string => bytesToHex(sha256(utf8ToBytes(JSON.stringify(value))));

export const NOTE = {
  /** `ERASING`, or the digest of what the last move had to leave. */
  moved: (item: ItemId): string => `moved ${item}`,
  /** A part of the meeting that a move has blanked, and has yet to erase. */
  blanked: (part: string): string => `blanked ${part}`,
  /** The session began with minutes, after which its readers go on writing. */
  begun: (session: MeetingId): string => `begun ${session}`,
  /** In a closed meeting: its words have gone back to the open one. */
  returned: 'returned',
  /** In a closed meeting: which characters of the open one a move has copied, named after the first copy. */
  copied: (char: string): string => `copied ${char}`,
  /** In a closed meeting: the item under which a moved line was written. */
  from: (segment: string): string => `from ${segment}`,
  /** The user wrote in the item after it was closed. */
  exposed: (item: ItemId, user: string): string => `exposed ${item} ${user}`,
  /** The file is to be deleted from relays. */
  file: (hash: string): string => `file ${digestOf(hash)}`,
} as const;

export const ERASING = 'erasing';

export function readSigned(doc: Y.Doc): readonly Signed[] {
  return [...closedEntriesOf(doc)]
    .flatMap(([signature, json]): Signed[] => (typeof json === 'string' ? [[signature, json]] : []))
    .slice(0, MAX_ENTRIES);
}

/** Whether a closed meeting was reopened, so that its open one no longer shows it. */
export function wasReopened(closed: Y.Doc): boolean {
  return closedNotesOf(closed).has(NOTE.returned);
}

/** The item under which a line of a closed meeting was written, if a move has brought it from there. */
export function originOf(closed: Y.Doc, segment: string): ItemId | null {
  const item = closedNotesOf(closed).get(NOTE.from(segment));
  return typeof item === 'string' ? (item as ItemId) : null;
}

export function forgetOrigin(closed: Y.Doc, segment: string): void {
  closed.transact(() => closedNotesOf(closed).delete(NOTE.from(segment)), PURGE);
}

export function isMovedFile(doc: Y.Doc, hash: string): boolean {
  return closedNotesOf(doc).size > 0 && closedNotesOf(doc).has(NOTE.file(hash));
}

/** The items that are marked as closed, and their slots. Nothing may be written in them. */
export function closedItems({ days }: Pick<Meeting, 'days'>): readonly ItemId[] {
  return agendaItems(days)
    .flatMap((item) => (item.readers === 'ticked' ? [item, ...item.slots] : []))
    .map(({ id }) => id);
}

/** Whether a device has to look after the document's closed items. */
export function hasClosedItems(doc: Y.Doc, { days }: Pick<Meeting, 'days'>): boolean {
  return closedEntriesOf(doc).size > 0 || closedItems({ days }).length > 0;
}

/** Marks the item, and records who may read it. It is no step to undo. */
export function setReaders(doc: Y.Doc, id: ItemId, readers: AgendaItem['readers']): void {
  const item = entityOf(doc, 'items', id);
  doc.transact(() => {
    if (item && fieldOf(item, 'readers') !== readers) setField(item, 'readers', readers);
    if (item && item.get('confidential') !== true) setField(item, 'confidential', true);
  }, PURGE);
}

/** Removes the entries, notes and fields about closed sessions from a copy of a meeting, which has none of their documents. */
export function forgetClosed(doc: Y.Doc): void {
  closedEntriesOf(doc).clear();
  closedNotesOf(doc).clear();
  for (const id of rootOf(doc, 'items').keys()) {
    const item = entityOf(doc, 'items', id);
    if (item && fieldOf(item, 'readers') !== undefined) setField(item, 'readers', undefined);
    item?.delete(CLOSED_WITH);
  }
}

export interface Closing {
  readonly item: ItemId;
  /** The item and its slots. */
  readonly covered: readonly ItemId[];
  /** The item's sessions in this meeting. Where several have the same readers, only the first is listed. */
  readonly sessions: readonly Session[];
  /** The standing agenda's sessions of the item. */
  readonly standing: readonly Session[];
}

/** The closed items of the meeting `id`, by the sessions that this device has accepted for it and for its series. */
export function closingsOf(
  doc: Y.Doc,
  id: MeetingId,
  meeting: Meeting,
  known: Readonly<Record<'own' | 'series', readonly Session[]>>,
): readonly Closing[] {
  const { meta, days, publications } = meeting;
  const all = agendaItems(days);
  const distinct = (sessions: readonly Session[]): readonly Session[] => [
    ...new Set(sessions.map((each) => twinsOf(each, sessions)[0] ?? each)),
  ];
  const own = distinct(closedIn(known.own, id));
  const ofSeries = meta.seriesId === id ? [] : distinct(closedIn(known.series, meta.seriesId));
  const isComing = ({ since }: Session): boolean => {
    const first = days[0]?.date ?? '';
    const isOver = (): boolean => isMeetingOver(days, deriveRun(meeting.run));
    return publications.length === 0 && (first > since || (first === since && !isOver()));
  };
  const closed = (meta.kind === 'closed' ? [] : all).flatMap((item) => {
    const isOfItem = (session: Session): boolean => session.item === item.id;
    const sessions = own.filter(isOfItem);
    const standing = ofSeries.filter(isOfItem);
    const entity = entityOf(doc, 'items', item.id);
    const hadSession = known.own.some((session) => session.open === id && isOfItem(session));
    const isLeftOpen = item.readers === 'everybody' && entity && isOwnValue(entity, 'readers');
    const isInherited = !hadSession && !isLeftOpen && standing.some(isComing);
    const isClosed = sessions.length > 0 || item.readers === 'ticked' || isInherited;
    return isClosed ? { item, sessions, standing } : [];
  });
  const heads = new Set(closed.map(({ item }) => item.id));
  return closed.map(({ item, ...rest }) => {
    const belongs = (other: AgendaItem): boolean => {
      const round = entityOf(doc, 'items', other.id)?.get(CLOSED_WITH) as ItemId;
      return !heads.has(other.id) && (heads.has(round) ? round === item.id : item.slots.includes(other));
    };
    return { ...rest, item: item.id, covered: [item.id, ...all.filter(belongs).map((each) => each.id)] };
  });
}

/** The marked items for which nobody has said who may read them. A marked round stands for its slots. */
export function unansweredItems(
  { meta, days }: Pick<Meeting, 'meta' | 'days'>,
  isClosed: (id: ItemId) => boolean,
): readonly ItemId[] {
  const ask = (item: AgendaItem): readonly ItemId[] => {
    if (!item.confidential) return item.slots.flatMap(ask);
    return item.readers || isClosed(item.id) ? [] : [item.id];
  };
  if (meta.kind ? meta.kind !== 'series' : meta.template) return [];
  return days.flatMap(({ blocks }) => blocks.flatMap(({ items }) => items.flatMap(ask)));
}
