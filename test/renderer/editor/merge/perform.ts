import type { Transaction } from '@tiptap/pm/state';
import { expect } from 'vitest';
import type { Pick } from '../at-random/hands.ts';
import { type Command, WORD } from './commands.ts';
import { type Edit, viewOf } from './intent.ts';
import type { Peer } from './peer.ts';

/** Runs a command at the caret, and records what the person saw. */
export function perform(peer: Peer, command: Command, newWord: () => string, pick: Pick): Edit {
  const { editor } = peer;
  const look = () => viewOf(editor.state.doc.toJSON());
  const views = [look()];
  const at = editor.state.selection.$head.parent.textContent.match(WORD) ?? [];
  const record = ({ transaction }: { transaction: Transaction }) =>
    transaction.docChanged && !command.inline && views.push(look());
  editor.on('transaction', record);
  command.run(peer, newWord, pick);
  editor.off('transaction', record);
  return { who: peer.doc.clientID, command, at, views: [...views, look()] };
}

export function expectShown(peer: Peer) {
  const { doc, schema } = peer.editor.state;
  if (!doc.eq(schema.nodeFromJSON(peer.content)))
    expect(doc.toJSON(), `the editor shows ${doc}`).toEqual(peer.content);
}
