import type * as Y from 'yjs';
import type { ProposalId } from '../../domain/ids.ts';
import type { Person, RecordProposal } from '../../domain/meeting.ts';
import { plainText } from '../../domain/registers/registers.ts';
import { editEntity } from '../change.ts';
import { command } from '../entity.ts';
import { proposalNotes, writeRichText } from '../texts.ts';
import { addPerson } from './people.ts';
import { addProposal } from './proposals.ts';

export interface AddedProposals {
  readonly people: readonly Person[];
  readonly proposals: readonly RecordProposal[];
}

/** Adds people and proposals, which keep their ids, at the end of the list as one act. */
export function addProposals(doc: Y.Doc, added: AddedProposals): readonly ProposalId[] {
  return command(doc, () => {
    for (const { id, guestOf: _, ...fields } of added.people) addPerson(doc, () => id, fields);
    return added.proposals.map(({ id, title, estimate, requestNote, requestedBy, notes, ...rest }) => {
      addProposal(doc, () => id, { title, estimate, requestNote, requestedBy });
      const { state, reason, item } = rest;
      editEntity(doc, 'proposals', id, { state, reason, item });
      const text = proposalNotes(doc, id);
      if (text && plainText(notes.content) !== '') writeRichText(text, notes);
      return id;
    });
  });
}
