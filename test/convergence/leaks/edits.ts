// What people do to a meeting that has confidential items. Every word that they write is new, and looks like `ww12x`.

import type * as Y from 'yjs';
import { addAttachment, removeAttachment } from '../../../shared/doc/commands/attachments.ts';
import { addBlock, removeBlock } from '../../../shared/doc/commands/blocks.ts';
import { addComment, removeComment } from '../../../shared/doc/commands/comments.ts';
import { duplicateItem } from '../../../shared/doc/commands/duplicate-item.ts';
import * as items from '../../../shared/doc/commands/items.ts';
import { addPerson, removePerson, setGuestOf } from '../../../shared/doc/commands/people.ts';
import { returnToProposals } from '../../../shared/doc/commands/postpone.ts';
import * as proposals from '../../../shared/doc/commands/proposals.ts';
import { itemText, proposalNotes } from '../../../shared/doc/texts.ts';
import type { NewId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { action, para, remark } from '../../shared/publish/sample-record.ts';
import { addBlocks, splice, wordsOf } from '../../shared/text/edit.ts';

export interface Scope {
  readonly doc: Y.Doc;
  readonly meeting: Meeting;
  readonly newId: NewId;
  readonly word: () => string;
  /** A number below `n`. */
  readonly pick: (n: number) => number;
}
type Edit = (scope: Scope) => unknown;

const any = <T extends { id: unknown }>({ pick }: Scope, list: readonly T[]): T['id'] =>
  list[pick(list.length)]?.id ?? 'none';
const item = (s: Scope) => any(s, agendaItems(s.meeting.days));
const round = (s: Scope) =>
  any(
    s,
    agendaItems(s.meeting.days).filter(({ kind }) => kind === 'round'),
  );
const block = (s: Scope) =>
  any(
    s,
    s.meeting.days.flatMap(({ blocks }) => blocks),
  );
const proposal = (s: Scope) => any(s, s.meeting.proposals);
const anyText = (s: Scope) =>
  s.pick(4) === 0
    ? proposalNotes(s.doc, proposal(s))
    : itemText(s.doc, item(s), s.pick(3) ? 'minutes' : 'prep');

const write =
  (make: (s: Scope) => RichBlock): Edit =>
  (s) => {
    const text = anyText(s);
    if (text) addBlocks(text, make(s));
  };

/** Puts something in place of one word of a line, or of all of it. */
const overwrite =
  (make: (s: Scope) => string): Edit =>
  (s) => {
    const text = anyText(s);
    const lines = text ? wordsOf(text) : [];
    const line = s.pick(lines.length);
    const words = [...(lines[line] ?? '').matchAll(/\S+/g)];
    const word = words[s.pick(words.length + 1)];
    if (text && words.length > 0) splice(text, line, word?.index ?? 0, word?.[0].length ?? Infinity, make(s));
  };

const link = (s: Scope) => [{ type: 'link', attrs: { href: `https://example.org/${s.word()}` } }] as const;

export const MARK_LATE: Edit = (s) => items.editItem(s.doc, item(s), { confidential: true });

/** Also done by the colleague, who is offline. */
export const COMMON: Readonly<Record<string, Edit>> = {
  type: write((s) => para(`${s.word()} ${s.word()} ${s.word()}`)),
  correct: overwrite((s) => s.word()),
  'delete words': overwrite(() => ''),
  rename: (s) => items.editItem(s.doc, item(s), { title: s.word(), tickets: [s.word()] }),
  'mark late': MARK_LATE,
  'delete item': (s) => items.removeItem(s.doc, item(s)),
};

/** These may open a closed session to the public, and with it its title. */
export const PLACING: Readonly<Record<string, Edit>> = {
  'add item': (s) => items.addItem(s.doc, s.newId, block(s), { title: s.word() }),
  'add round': (s) => items.addItem(s.doc, s.newId, block(s), { title: s.word(), kind: 'round' }),
  move: (s) => items.moveItem(s.doc, item(s), { block: block(s) }),
  'move into round': (s) => items.moveItem(s.doc, item(s), { round: round(s) }),
  schedule: (s) => proposals.scheduleProposal(s.doc, s.newId, proposal(s), block(s)),
};

export const EDITS: Readonly<Record<string, Edit>> = {
  ...COMMON,
  ...PLACING,
  link: write((s) => ({ type: 'paragraph', content: [{ type: 'text', text: s.word(), marks: link(s) }] })),
  park: write((s) => remark(s.newId(), 'topic', s.word())),
  assign: write((s) => {
    const assignees = [addPerson(s.doc, s.newId, { name: s.word(), kind: 'named' })];
    return action(s.newId(), s.word(), { assignees, status: 'deferred', deferredTo: s.word() });
  }),
  'paste picture': (s) => {
    const text = proposalNotes(s.doc, proposal(s));
    const file = text && addAttachment(s.doc, s.newId, { name: `${s.word()}.png` });
    if (text) addBlocks(text, { type: 'image', attrs: { file, alt: s.word(), width: null } });
  },
  'add session': (s) => {
    const added = addBlock(s.doc, s.newId, any(s, s.meeting.days), { title: s.word() });
    if (added) items.addItem(s.doc, s.newId, added, { title: s.word(), confidential: s.pick(2) === 0 });
  },
  'add slot': (s) => items.addSlot(s.doc, s.newId, round(s), { title: s.word() }),
  'make topic': (s) => items.editItem(s.doc, round(s), { kind: 'topic' }),
  duplicate: (s) => duplicateItem(s.doc, s.newId, item(s)),
  'back to proposals': (s) => returnToProposals(s.doc, s.newId, item(s)),
  attach: (s) =>
    addAttachment(s.doc, s.newId, { name: `${s.word()}.pdf`, sha256: 'a'.repeat(64), item: item(s) }),
  invite: (s) => setGuestOf(s.doc, addPerson(s.doc, s.newId, { name: s.word(), kind: 'guest' }), [item(s)]),
  propose: (s) => proposals.addProposal(s.doc, s.newId, { title: s.word() }),
  comment: (s) => addComment(s.doc, s.newId, proposal(s), { by: 'Ana', at: 1 as never, text: s.word() }),
  'merge into item': (s) => proposals.mergeProposal(s.doc, proposal(s), item(s)),
  'merge into proposal': (s) => proposals.mergeIntoProposal(s.doc, proposal(s), proposal(s)),
  split: (s) => proposals.splitProposal(s.doc, s.newId, proposal(s), { title: s.word() }),
  decline: (s) => proposals.declineProposal(s.doc, proposal(s), s.word()),
  reopen: (s) => proposals.reopenProposal(s.doc, proposal(s)),
  'delete something': (s) =>
    [
      () => proposals.removeProposal(s.doc, proposal(s)),
      () => removeComment(s.doc, any(s, s.meeting.comments)),
      () => removeAttachment(s.doc, any(s, s.meeting.attachments)),
      () => removePerson(s.doc, any(s, s.meeting.people)),
      () =>
        removeBlock(
          s.doc,
          any(
            s,
            s.meeting.days.flatMap(({ blocks }) => blocks.slice(1)),
          ),
        ),
    ][s.pick(5)]?.(),
};
