// Brings the changes of a calendar event to its meeting, until that begins. It is a three-way merge: the device keeps the
// event's details as it last saw them, so whatever somebody changed in the meeting is told apart, and stays.

import type * as Y from 'yjs';
import { addItem, editItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { addJoinWay, editJoinWay, removeJoinWay } from '../../../shared/doc/commands/join-ways.ts';
import { addPerson, editPerson, removePerson } from '../../../shared/doc/commands/people.ts';
import { command } from '../../../shared/doc/entity.ts';
import { readClaims } from '../../../shared/doc/people/read-claims.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import type { MeetingId, NewId } from '../../../shared/domain/ids.ts';
import type { AgendaItem, JoinWay, MeetingRecord, Person } from '../../../shared/domain/meeting.ts';
import { findByName } from '../../../shared/domain/people/person-search.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { wasStarted } from '../../../shared/domain/run/run-log.ts';
import { derivedIds } from '../../../shared/domain/series/next-id.ts';
import { decodeInvite } from '../../../shared/invite/find-invite.ts';
import type { FeedEvent } from '../../../shared/ipc/calendar.ts';
import { sameValue } from '../../../shared/text/flatten.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { editStored } from '../library/edit-stored.ts';
import { isLinkTo } from './event-links.ts';
import { eventRecord } from './event-record.ts';
import type { SeriesServices } from './series-services.ts';

/** By the hash of a way to join, a person or an item: the way's kind, the person's kind, or the item's length. */
type Details = Readonly<Record<string, string>>;

interface Change {
  readonly doc: Y.Doc;
  readonly newId: NewId;
  readonly meeting: MeetingRecord;
  readonly event: MeetingRecord;
  readonly before: Details;
  readonly after: Details;
  /** Whether nothing else in the meeting refers to this id. */
  readonly isUnused: (id: string) => boolean;
}

const WAYS: readonly string[] = ['link', 'phone', 'room', 'place'] satisfies JoinWay['kind'][];
/** Marks a way to join that the event no longer has. A standing agenda may still have it. */
const FORMER = 'former ';

const hash = (...parts: string[]): string => derivedIds(JSON.stringify(parts))();
const wayKey = ({ kind, value, details }: JoinWay): string => hash(kind, value, details);
const personKey = ({ name, email }: Person): string => hash('person', email.toLowerCase() || name);
const itemKey = ({ title }: AgendaItem): string => hash('item', title);
/** An invite's keys must not be written into the meeting, where viewers and exports would get them. */
const hasNoInvite = (part: object): boolean => !decodeInvite(Object.values(part).join(' , ')).ok;
const hasContent = (line: RichBlock): boolean => line.type !== 'paragraph' || Boolean(line.content?.length);
const waysOf = ({ logistics }: MeetingRecord): JoinWay[] =>
  logistics.filter((way) => WAYS.includes(way.kind) && hasNoInvite(way));
const itemsOf = ({ days }: MeetingRecord): AgendaItem[] =>
  (days[0]?.blocks ?? []).flatMap(({ items }) => items).filter(hasNoInvite);
const wayEntries = (details: Details): [string, string][] =>
  Object.entries(details)
    .map(([key, kind]): [string, string] => [key, kind.replace(FORMER, '')])
    .filter(([, kind]) => WAYS.includes(kind));

let last: Promise<void> = Promise.resolve();

/** Updates the meetings that these events have. It never rejects: a meeting that fails is tried at the next call. */
export function followEvents(services: SeriesServices, events: readonly FeedEvent[]): Promise<void> {
  const run = last.then(async () => {
    for (const [id, link] of Object.entries(await services.library.settings.get('calendar.links'))) {
      const event = events.find((each) => isLinkTo(link, each) && !each.isCancelled);
      if (event) await followEvent(services, id as MeetingId, event).catch(console.warn);
    }
  });
  last = run.catch(console.warn);
  return last;
}

async function followEvent(services: SeriesServices, id: MeetingId, source: FeedEvent): Promise<void> {
  const { settings } = services.library;
  const [links, known, event] = await Promise.all([
    settings.get('calendar.links'),
    settings.get('calendar.details'),
    eventRecord(services, source, id),
  ]);
  const current: Details = Object.fromEntries([
    ...waysOf(event).map((way) => [wayKey(way), way.kind]),
    ...event.people.map((person) => [personKey(person), person.kind]),
    ...itemsOf(event).map((item) => [itemKey(item), item.duration]),
  ]);
  // A meeting that is new here may have come from a standing agenda, with the call link of the event's other dates.
  const others = Object.entries(known).filter(([other]) => source.uids.includes(links[other]?.uid ?? ''));
  const before = known[id] ?? {
    ...current,
    ...Object.fromEntries(others.flatMap(([, details]) => wayEntries(details))),
  };
  const after = {
    ...Object.fromEntries(wayEntries(before).map(([key, kind]) => [key, FORMER + kind])),
    ...current,
  };
  if (sameValue(known[id], after)) return;
  const act = (doc: Y.Doc): boolean => {
    const meeting = readRecord(doc);
    if (wasStarted(meeting.run)) return false;
    const whole = JSON.stringify([meeting, readClaims(doc)]);
    const isUnused = (entity: string): boolean => whole.split(`"${entity}"`).length === 2;
    const change = { doc, newId: services.newId, meeting, event, before, after, isUnused };
    command(doc, () => {
      for (const kind of WAYS) followWays(change, kind);
      followPeople(change);
      followAgenda(change);
    });
    return true;
  };
  if (sameValue(before, after) || (await editStored(services)(id, act)).ok)
    await settings.update('calendar.details', (all) => ({ ...all, [id]: after }));
}

function followWays({ doc, newId, meeting, event, before, after }: Change, kind: string): void {
  const held = meeting.logistics.filter((way) => way.kind === kind);
  const fromEvent = held.filter((way) => before[wayKey(way)] === kind);
  const wasReplaced = fromEvent.length === 0 && (held.length > 0 || Object.values(before).includes(kind));
  if (wasReplaced) return;
  const gone = fromEvent.filter((way) => after[wayKey(way)] !== kind);
  for (const way of waysOf(event)) {
    const { id: _, ...fields } = way;
    if (way.kind !== kind || held.some((each) => wayKey(each) === wayKey(way))) continue;
    const old = gone.shift();
    if (old) editJoinWay(doc, old.id, fields);
    else if (before[wayKey(way)] !== kind) addJoinWay(doc, newId, fields);
  }
  for (const { id } of gone) removeJoinWay(doc, id);
}

function followPeople({ doc, newId, meeting, event, before, after, isUnused }: Change): void {
  // Outlook often publishes an event without its attendees.
  for (const person of event.people.length > 0 ? meeting.people : []) {
    const key = personKey(person);
    if (before[key] !== person.kind || after[key] === person.kind) continue;
    const now = event.people.find((each) => personKey(each) === key);
    const isBare = !(person.role || person.organisation || person.shortName || person.apology);
    if (now) editPerson(doc, person.id, { kind: now.kind, apology: person.apology || now.apology });
    else if (isBare && isUnused(person.id)) removePerson(doc, person.id);
  }
  const { people } = readMeeting(doc);
  for (const person of event.people) {
    const { name, email, kind, apology, remark } = person;
    const isListed = people.some((each) => personKey(each) === personKey(person)) || findByName(people, name);
    if (!(personKey(person) in before || isListed))
      addPerson(doc, newId, { name, email, kind, apology, remark });
  }
}

function followAgenda({ doc, newId, meeting, event, before, after, isUnused }: Change): void {
  const [wanted, blocks] = [itemsOf(event), () => readMeeting(doc).days[0]?.blocks ?? []];
  const [first] = agendaItems(meeting.days);
  let previous: string | undefined;
  for (const item of wanted) {
    const key = itemKey(item);
    const same = agendaItems(meeting.days).find((each) => itemKey(each) === key);
    // The length of an only item is the event's, which changes with "Use new time".
    if (same && wanted.length > 1 && same.duration === before[key] && same.duration !== item.duration)
      editItem(doc, same.id, { duration: item.duration });
    if (same || key in before) {
      previous = same?.id ?? previous;
      continue;
    }
    const block = blocks().find(({ items }) => items.some(({ id }) => id === previous)) ?? blocks()[0];
    const index = (block?.items.findIndex(({ id }) => id === previous) ?? -1) + 1;
    const { kind, title, duration } = item;
    previous = (block && addItem(doc, newId, block.id, { kind, title, duration }, index)) ?? previous;
  }
  for (const item of wanted.length > 0 ? agendaItems(meeting.days) : []) {
    const isBare =
      ![...item.prep.content, ...item.minutes.content].some(hasContent) &&
      item.presenters.length + item.tickets.length + item.slots.length === 0;
    const isDropped = before[itemKey(item)] === item.duration && !(itemKey(item) in after);
    if (isDropped && isBare && !item.confidential && isUnused(item.id)) removeItem(doc, item.id);
  }
  // The first item holds the meeting's start.
  const [opening] = agendaItems(readMeeting(doc).days);
  if (!first || !opening || first.id === opening.id || first.start === null) return;
  editItem(doc, opening.id, { start: first.start });
  editItem(doc, first.id, { start: null });
}
