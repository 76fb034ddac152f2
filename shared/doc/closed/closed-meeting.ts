// The document of a closed session: one day with the closed item, and the open meeting's people under their ids.

import type * as Y from 'yjs';
import type { Founding } from '../../domain/closed/entries.ts';
import { BLANK_BLOCK, BLANK_DAY, BLANK_RECORD, BLANK_RECORD_ITEM } from '../../domain/fields/tables.ts';
import type { BlockId, DayId, ItemId } from '../../domain/ids.ts';
import type { Meeting, MeetingRecord, RecordItem } from '../../domain/meeting.ts';
import type { Claims } from '../../domain/people/claim.ts';
import { findItem } from '../../domain/plan/find-item.ts';
import { type LineNumber, NUMBERS_PER_SESSION } from '../../domain/registers/line-numbers.ts';
import { namesOfLines, numbersOfLines } from '../../domain/registers/registers.ts';
import type { Instant } from '../../domain/time.ts';
import { mapItems } from '../../domain/versions/said.ts';
import { EMPTY_RICH_DOC } from '../../text/rich-text.ts';
import { PURGE } from '../origins.ts';
import { claimsOf, readClaims } from '../people/read-claims.ts';
import { readRecord } from '../record.ts';
import { ENTITY_ROOTS, type Entity, entityOf, metaOf, rootOf } from '../schema.ts';
import { seedRecord } from '../seed-record.ts';
import { fixNumbers } from '../sent-numbers.ts';
import { fieldOf, setField } from '../values.ts';

const [DAY, BLOCK] = ['day' as DayId, 'block' as BlockId];

/** What a closed meeting takes from its open one. It has none of the item's words. */
export interface Frame {
  readonly record: MeetingRecord;
  readonly claims: Claims;
  /** The numbers under which the item's lines were sent before it was closed. */
  readonly sent: ReadonlyMap<string, LineNumber>;
}

/** `sessions` are all that the open meeting has had. */
export function frameOf(
  doc: Y.Doc,
  meeting: Meeting,
  founding: Founding,
  covered: readonly ItemId[],
  sessions: readonly Founding[],
): Frame {
  const open = readRecord(doc);
  const numbers = [...numbersOfLines(open)];
  const blank = { prep: EMPTY_RICH_DOC, minutes: EMPTY_RICH_DOC };
  const own = new Set(
    namesOfLines(mapItems(open, (each) => (covered.includes(each.id) ? each : { ...each, ...blank }))),
  );
  const isEarlier = ({ at, session }: Founding): boolean =>
    session !== founding.session && (at === founding.at ? session < founding.session : at < founding.at);
  const reached = Math.floor(Math.max(0, ...numbers.map(([, { number }]) => number)) / NUMBERS_PER_SESSION);
  const numbersAfter = (reached + 1 + sessions.filter(isEarlier).length) * NUMBERS_PER_SESSION;
  const { title, timeZone, language, voting, tracker, template } = meeting.meta;
  const itemOf = (id: ItemId, slots: readonly RecordItem[]): RecordItem => {
    const { kind = 'topic' } = findItem(meeting.days, id)?.item ?? {};
    return {
      ...BLANK_RECORD_ITEM,
      id,
      kind: slots.length > 0 ? 'round' : kind,
      confidential: true,
      slots,
    };
  };
  const item = itemOf(
    founding.item,
    covered.slice(1).map((id) => itemOf(id, [])),
  );
  const date = findItem(meeting.days, founding.item)?.day.date ?? BLANK_DAY.date;
  return {
    claims: readClaims(doc),
    sent: new Map(numbers.filter(([name, { fixedOn }]) => own.has(name) && fixedOn !== undefined)),
    record: {
      ...BLANK_RECORD,
      meta: {
        ...{ ...BLANK_RECORD.meta, title, timeZone, template, createdAt: founding.at as Instant },
        ...{ kind: 'closed', closedIn: founding.open, numbersAfter },
        ...{ ...(language && { language }), ...(voting && { voting }), ...(tracker && { tracker }) },
      },
      people: meeting.people.map(({ id, kind, name, shortName, email, organisation, role }) => ({
        ...{ id, kind, name, email, organisation, role, ...(shortName && { shortName }) },
        ...{ remark: '', apology: null, timeZone: null, guestOf: [] },
      })),
      days: [
        {
          ...BLANK_DAY,
          id: DAY,
          date,
          confidential: true,
          blocks: [{ ...BLANK_BLOCK, id: BLOCK, items: [item] }],
        },
      ],
    },
  };
}

/** Creates the closed meeting, or brings it up to date. Readers who do so apart get one meeting. */
export function writeFrame(doc: Y.Doc, { record, claims, sent }: Frame): void {
  const [day] = record.days;
  const item = day?.blocks[0]?.items[0];
  if (!day || !item) return;
  const present = new Set(ENTITY_ROOTS.flatMap((root) => [...rootOf(doc, root).keys()]));
  if ([item, ...item.slots, ...record.people].some(({ id }) => !present.has(id))) seedRecord(doc, record);
  const follow = (entity: Entity | null, source: object, names: readonly string[]): void => {
    for (const name of names) {
      const value: unknown = Object(source)[name];
      const isSame = JSON.stringify(fieldOf(entity, name) || null) === JSON.stringify(value || null);
      if (entity && !isSame) setField(entity, name, value);
    }
  };
  doc.transact(() => {
    follow(metaOf(doc), record.meta, ['title', 'timeZone', 'language', 'voting', 'tracker', 'numbersAfter']);
    follow(entityOf(doc, 'days', DAY), day, ['date']);
    if (item.kind === 'round') follow(entityOf(doc, 'items', item.id), item, ['kind']);
    for (const person of record.people)
      follow(entityOf(doc, 'people', person.id), person, ['name', 'shortName', 'kind']);
    fixNumbers(doc, sent, day.date, record.meta.createdAt);
    const known = readClaims(doc);
    for (const [user, claim] of Object.entries(claims))
      if (claim.revision > (known[user]?.revision ?? -1)) claimsOf(doc).set(user, claim);
  }, PURGE);
}
