// What becomes of an agenda item that its day has no time for.

import type * as Y from 'yjs';
import { entriesOf } from '../../crdt/internals.ts';
import { pick } from '../../domain/fields/field.ts';
import { ITEM } from '../../domain/fields/tables.ts';
import type { DayId, ItemId, NewId, ProposalId } from '../../domain/ids.ts';
import type { AgendaItem } from '../../domain/meeting.ts';
import { confidentialItems, isConfidentialSection, marked } from '../../domain/plan/confidential.ts';
import { freePlace } from '../../domain/plan/free-time.ts';
import { proposalsOf } from '../../domain/plan/proposal-lineage.ts';
import { isBareLength } from '../../domain/versions/passages.ts';
import type { CharId } from '../../text/crdt/char-ids.ts';
import { layoutOf } from '../../text/crdt/read/text-index.ts';
import { removeLines } from '../../text/crdt/write/edit-lines.ts';
import { nextId } from '../../text/crdt/write/strands.ts';
import { editEntity } from '../change.ts';
import { addLines, addText } from '../copy-text.ts';
import { command } from '../entity.ts';
import { findDay, findEntity, findItem } from '../locate.ts';
import { readMeeting } from '../read-meeting.ts';
import { itemText, proposalNotes } from '../texts.ts';
import { addBlock } from './blocks.ts';
import { editItem, moveItem, removeItem } from './items.ts';
import { addProposal, type ProposalFields, removeProposal } from './proposals.ts';

/** Moves the item to another day: into free time, or else before its close. A pinned start was meant for the day it leaves. */
export function postponeItem(doc: Y.Doc, newId: NewId, item: ItemId, to: DayId): boolean {
  const meeting = readMeeting(doc);
  const [day, moved] = [findDay(meeting, to), findItem(meeting, item)];
  if (!day || !moved) return false;
  const free = freePlace(meeting, day, moved, {
    isAllowed: (block) => moved.confidential || !isConfidentialSection(block),
  });
  return command(doc, () => {
    const last = day.blocks.at(-1);
    const block = last?.id ?? addBlock(doc, newId, to, {});
    if (block === null) return false;
    const index = (last?.items ?? []).findLastIndex(({ id, kind }) => kind !== 'close' && id !== item) + 1;
    return moveItem(doc, item, free ?? { block, index }) && editItem(doc, item, { start: null });
  });
}

/**
 * Puts the item back among the proposals: the one it was made of is open again (D40), or there is a new one. The
 * item's texts and those of its slots go along, below the proposal's notes.
 */
export function returnToProposals(doc: Y.Doc, newId: NewId, id: ItemId): ProposalId | null {
  const meeting = readMeeting(doc);
  const item = findItem(meeting, id);
  if (!item) return null;
  return command(doc, () => {
    const origin = proposalsOf(meeting.proposals, id).find(({ state }) => state === 'scheduled');
    const { title, duration, presenterNote, presenters } = item;
    const fields = { title, estimate: duration, requestNote: presenterNote, requestedBy: presenters };
    const proposal =
      origin?.id ??
      addProposal(doc, newId, marked<ProposalFields>(fields, confidentialItems(meeting.days).has(id)));
    if (item.slots.some(({ confidential }) => confidential))
      editEntity(doc, 'proposals', proposal, { confidential: true });
    const notes = proposalNotes(doc, proposal);
    const old = new Set(notes ? layoutOf(notes).lineOf.keys() : []);
    const addTexts = (from: ItemId): void => {
      for (const text of [itemText(doc, from, 'prep'), itemText(doc, from, 'minutes')])
        if (text && notes) addText(text, notes, newId);
    };
    addTexts(id);
    if (notes) addLines(textsBeyond(item, origin ?? fields), notes, newId);
    for (const slot of item.slots) {
      if (notes) addLines(textsBeyond(slot, {}), notes, newId);
      addTexts(slot.id);
    }
    removeItem(doc, id);
    const lines = notes ? [...layoutOf(notes).lineOf.keys()].filter((line) => !old.has(line)) : [];
    returnsOf(doc).set(id, { proposal, isNew: !origin, lines, ...nextId({ doc }) });
    return proposal;
  });
}

/**
 * Removes what `returnToProposals` made of an item that is back on the agenda: the new proposal, or the notes that an old
 * one got. What somebody has worked on since stays.
 */
export function takeBackReturn(doc: Y.Doc, item: ItemId): void {
  const { proposal, isNew, lines, client, clock } = Object(returnsOf(doc).get(item));
  if (typeof proposal !== 'string' || !Array.isArray(lines)) return;
  const id = proposal as ProposalId;
  const [entity, notes] = [findEntity(doc, 'proposals', id), proposalNotes(doc, id)];
  if (!entity || !notes) return;
  const isAsMade = (part: CharId): boolean => part.client === client && part.clock < clock;
  const shown = layoutOf(notes).lines;
  const copied = shown.filter(({ spans }) => spans.every(isAsMade));
  const meeting = readMeeting(doc);
  const isUntouched =
    copied.length === shown.length &&
    [...entriesOf(entity).values()].every((field) => isAsMade(field.id)) &&
    meeting.proposals.some((each) => each.id === id && each.state === 'open') &&
    !meeting.comments.some((comment) => comment.proposal === id);
  const added = copied.flatMap(({ segments: [first] }) =>
    first && lines.includes(first.id) ? first.id : [],
  );
  command(doc, () => {
    if (isNew && isUntouched) removeProposal(doc, id);
    else if (!isNew && added.length > 0) removeLines(notes, new Set(added));
  });
}

/** By item, what its last return to the proposals wrote, and the writer's client and clock after that. */
function returnsOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('returns');
}

/** The texts in the item's fields that the proposal's fields lack. */
function textsBeyond(item: AgendaItem, { title, estimate, requestNote }: ProposalFields): string[] {
  return Object.entries(pick(ITEM, item, ({ typed, carried }) => typed && carried))
    .flatMap(([name, value]) => (isBareLength(name, value) ? [] : [value].flat().join(', ')))
    .filter((text) => !['', title, estimate, requestNote].includes(text));
}
