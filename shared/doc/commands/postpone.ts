// What becomes of an agenda item that its day has no time for.

import type * as Y from 'yjs';
import { pick } from '../../domain/fields/field.ts';
import { ITEM } from '../../domain/fields/tables.ts';
import type { DayId, ItemId, NewId, ProposalId } from '../../domain/ids.ts';
import type { AgendaItem } from '../../domain/meeting.ts';
import { confidentialItems, marked } from '../../domain/plan/confidential.ts';
import { proposalsOf } from '../../domain/plan/proposal-lineage.ts';
import { isBareLength } from '../../domain/versions/passages.ts';
import { editEntity } from '../change.ts';
import { addLines, addText } from '../copy-text.ts';
import { command } from '../entity.ts';
import { findDay, findItem } from '../locate.ts';
import { readMeeting } from '../read-meeting.ts';
import { itemText, proposalNotes } from '../texts.ts';
import { addBlock } from './blocks.ts';
import { editItem, moveItem, removeItem } from './items.ts';
import { addProposal, type ProposalFields } from './proposals.ts';

/** Moves the item to the end of another day, before its close; a pinned start was meant for the day it leaves. */
export function postponeItem(doc: Y.Doc, newId: NewId, item: ItemId, to: DayId): boolean {
  const day = findDay(readMeeting(doc), to);
  if (!day) return false;
  return command(doc, () => {
    const last = day.blocks.at(-1);
    const block = last?.id ?? addBlock(doc, newId, to, {});
    if (block === null) return false;
    const index = (last?.items ?? []).findLastIndex(({ id, kind }) => kind !== 'close' && id !== item) + 1;
    return moveItem(doc, item, { block, index }) && editItem(doc, item, { start: null });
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
    return proposal;
  });
}

/** The texts in the item's fields that the proposal's fields lack. */
function textsBeyond(item: AgendaItem, { title, estimate, requestNote }: ProposalFields): string[] {
  return Object.entries(pick(ITEM, item, ({ typed, carried }) => typed && carried))
    .flatMap(([name, value]) => (isBareLength(name, value) ? [] : [value].flat().join(', ')))
    .filter((text) => !['', title, estimate, requestNote].includes(text));
}
