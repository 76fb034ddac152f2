// People, and the sets of people that other entities hold. Removing a person hides every reference to them and takes
// none out, so that undoing the removal brings all of them back.

import type * as Y from 'yjs';
import { pick, storedDefaults, valueIn } from '../../domain/fields/field.ts';
import { PERSON } from '../../domain/fields/tables.ts';
import type { ItemId, NewId, PersonId } from '../../domain/ids.ts';
import type { Person } from '../../domain/meeting.ts';
import { findPerson, idsOf, type MergedPerson } from '../../domain/people/aliases.ts';
import { findByName, foldName } from '../../domain/people/person-search.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { addListed, change, editEntity, removeEntity } from '../change.ts';
import { additionFields, aliasesOf, editCopies } from '../duplicates/copies.ts';
import { command, membersOf, patchEntity, setMembers } from '../entity.ts';
import { findEntity } from '../locate.ts';
import { readMeeting } from '../read-meeting.ts';
import { readRecord } from '../record.ts';
import { isMarked, keepSeeded, markShown } from '../removal.ts';
import { readRow } from '../rows.ts';
import { type EntityRoot, entityOf } from '../schema.ts';
import { fieldOf } from '../values.ts';

export type PersonFields = Partial<Omit<Person, 'id' | 'guestOf'>>;

export function addPerson(
  doc: Y.Doc,
  newId: NewId,
  fields: PersonFields & { readonly name: string },
): PersonId {
  const id = newId() as PersonId;
  addListed(doc, 'people', id, {
    ...storedDefaults(PERSON),
    kind: 'attendee',
    ...fields,
    ...additionFields(doc, 'people', foldName(fields.name)),
  });
  return id;
}

export function editPerson(doc: Y.Doc, id: PersonId, patch: PersonFields): boolean {
  return editEntity(doc, 'people', id, patch);
}

/** Whether a line of the meeting's texts, or its review, names the person: as an assignee or a mover, say. */
export function isNamedInTexts(doc: Y.Doc, id: PersonId): boolean {
  const { days, updates = [] } = readRecord(doc);
  const person = findPerson(readMeeting(doc).people, id);
  const texts = JSON.stringify(agendaItems(days).map(({ prep, minutes }) => [prep, minutes]));
  const isAssigned = (each: string): boolean =>
    updates.some((update) => update.field === 'person' && update.to && update.person === each);
  return Boolean(person && idsOf(person).some((each) => texts.includes(`"${each}"`) || isAssigned(each)));
}

/** Removes a person and the entries merged into them. Somebody whom the texts name stays as mentioned, without attendance. */
export function removePerson(doc: Y.Doc, id: PersonId): boolean {
  const { people, attendance } = readMeeting(doc);
  const person = findPerson(people, id);
  if (!person) return false;
  const stays = isNamedInTexts(doc, id);
  command(doc, () => {
    if (stays) {
      editPerson(doc, person.id, { kind: 'named', apology: null });
      setGuestOf(doc, person.id, []);
      for (const span of attendance) if (span.person === person.id) removeEntity(doc, 'attendance', span.id);
    } else for (const each of idsOf(person)) removeEntity(doc, 'people', each);
  });
  return true;
}

/** Makes two entries one. `into` keeps its name, and takes the details that it lacks. */
export function mergePeople(doc: Y.Doc, id: PersonId, into: PersonId): boolean {
  const { people, attendance } = readMeeting(doc);
  const [from, to] = [findPerson(people, id), findPerson(people, into)];
  if (!from || !to || from === to) return false;
  // A full name that is added later is an attendee only by default, which must not give a guest a vote.
  const isCompletion = to.kind === 'attendee' && people.indexOf(from) < people.indexOf(to);
  const isAway = from.kind === 'absent' && !attendance.some(({ person }) => person === to.id);
  const takesPart = to.kind === 'named' || (isCompletion && (from.kind === 'guest' || isAway));
  return command(doc, () => {
    const { name: _, apology: __, ...details } = pick(PERSON, from, () => true);
    const lacking = Object.entries(details).filter(([field, value]) => value && !valueIn(to, field));
    editPerson(doc, to.id, {
      ...Object.fromEntries(lacking),
      ...(takesPart && { kind: from.kind, apology: from.apology }),
    });
    setGuestOf(doc, to.id, [...to.guestOf, ...from.guestOf]);
    return editEntity(doc, 'people', from.id, { mergedInto: to.id });
  });
}

/** Names an entry such as "Me". If somebody is listed under that name, the entry is that person. */
export function nameEntry(doc: Y.Doc, id: PersonId, name: string): boolean {
  const listed = findByName(readMeeting(doc).people, name);
  return listed ? mergePeople(doc, id, listed.id) : editPerson(doc, id, { name });
}

/** The entries that were merged into a person, under the names they had. */
export function mergedEntries(doc: Y.Doc, person: MergedPerson): readonly Person[] {
  const copies = aliasesOf(doc, 'people');
  return (person.aliases ?? []).flatMap((id) =>
    copies.has(id) ? [] : (readRow(doc, 'people', id)?.value ?? []),
  );
}

/** Takes back the merge of the entry `id` into another. */
export function separatePerson(doc: Y.Doc, id: PersonId): boolean {
  const person = findPerson(readMeeting(doc).people, id);
  if (!person || !fieldOf(entityOf(doc, 'people', id), 'mergedInto')) return false;
  command(doc, () =>
    editCopies(doc, 'people', id, (entity) => {
      patchEntity(entity, { mergedInto: null });
      if (isMarked(entity)) markShown(entity);
    }),
  );
  return true;
}

export function setGuestOf(doc: Y.Doc, id: PersonId, items: readonly ItemId[]): boolean {
  return change(doc, 'people', id, (person) => {
    setMembers(person, 'guestOf', items, (item) => findEntity(doc, 'items', item) === null);
  });
}

export function setModerators(doc: Y.Doc, block: string, people: readonly PersonId[]): boolean {
  return setPeople(doc, 'blocks', block, 'moderators', people);
}

export function setPresenters(doc: Y.Doc, item: ItemId, people: readonly PersonId[]): boolean {
  return setPeople(doc, 'items', item, 'presenters', people);
}

export function setRequesters(doc: Y.Doc, proposal: string, people: readonly PersonId[]): boolean {
  return setPeople(doc, 'proposals', proposal, 'requestedBy', people);
}

export function setProposalPresenters(doc: Y.Doc, proposal: string, people: readonly PersonId[]): boolean {
  return setPeople(doc, 'proposals', proposal, 'presenters', people);
}

function setPeople(
  doc: Y.Doc,
  root: EntityRoot,
  id: string,
  field: string,
  people: readonly PersonId[],
): boolean {
  return change(doc, root, id, (entity) => {
    const known = membersOf(entity, field);
    for (const person of people) if (!known.includes(person)) keepSeeded(entityOf(doc, 'people', person));
    setMembers(entity, field, people, (person) => findEntity(doc, 'people', person) === null);
  });
}
