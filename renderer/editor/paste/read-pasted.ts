// Whole lines that are pasted from another app are read as if they had been typed, in an undo step of their own.

import { type Editor, Extension } from '@tiptap/core';
import { Selection, TextSelection, type Transaction } from '@tiptap/pm/state';
import type { NewId } from '../../../shared/domain/ids.ts';
import type { Writing } from '../../../shared/grammar/writing.ts';
import { REWORDING } from '../binding/sync-state.ts';
import { lineAt } from '../line-nodes.ts';
import type { VotingHost } from '../motions/motions.ts';
import { applyVote } from '../motions/typed-votes.ts';
import { undoableByBackspace } from '../typed/auto-convert.ts';
import { findPrefix } from '../typed/line-prefix.ts';
import { applyReading } from '../typed/read-lines.ts';
import { boxAsText, findNonTasks } from './checklists.ts';
import { pastedAsTyped } from './markdown-parser.ts';

interface Host extends VotingHost {
  readonly writing: () => Writing;
  readonly newId: NewId;
}

export const ReadPasted = Extension.create<{ readonly host: Host | null }>({
  name: 'readPasted',
  priority: 110,
  addOptions: () => ({ host: null }),
  onTransaction({ transaction, appendedTransactions }) {
    const { host } = this.options;
    if (host && transaction.getMeta('paste') && pastedAsTyped.get(this.editor.view))
      readPasted(this.editor, host, [transaction, ...appendedTransactions]);
  },
});

function readPasted(editor: Editor, host: Host, pasted: readonly Transaction[]): void {
  const { tr, selection, doc } = editor.state;
  const range = pasted[0]?.changedRange();
  if (!range) return;
  const from = pasted.slice(1).reduce((pos, { mapping }) => mapping.map(pos, -1), range.from);
  // Lines move as they leave their lists, so they are counted.
  const lines: { readonly start: number; readonly isWhole: boolean }[] = [];
  doc.nodesBetween(Math.min(from, selection.to), selection.to, (node, pos) => {
    if (node.isTextblock)
      lines.push({ start: pos + 1, isWhole: pos + 1 >= from && pos + node.nodeSize - 1 <= selection.to });
  });
  const reader = { writing: host.writing(), newId: host.newId };
  const nodes = lines.map(({ start, isWhole }) =>
    isWhole ? (lineAt(doc.resolve(start))?.node ?? doc.resolve(start).parent) : undefined,
  );
  const nonTasks = findNonTasks(nodes, reader.writing);
  for (const [index, { start, isWhole }] of lines.entries()) {
    const $next =
      index === 0
        ? doc.resolve(start)
        : Selection.findFrom(tr.doc.resolve(tr.selection.$from.after()), 1, true)?.$from;
    if (!$next) break;
    tr.setSelection(
      TextSelection.create(
        tr.doc,
        isWhole ? $next.end() : $next.pos + Math.min(selection.to - start, $next.parent.content.size),
      ),
    );
    if (!isWhole) continue;
    if (nodes[index] && nonTasks.has(nodes[index])) {
      boxAsText(tr);
      continue;
    }
    applyAmendment(tr, host.newId);
    applyReading(tr, reader);
    applyVote(tr, host, reader.writing, true);
  }
  if (tr.docChanged) undoableByBackspace(editor, () => editor.view.dispatch(tr.setMeta(REWORDING, true)));
}

/** "Amendment: …" below a motion. Typing converts it at the colon. */
function applyAmendment(tr: Transaction, newId: NewId): void {
  const { $from } = tr.selection;
  const label = /^[^:]{1,30}: (?=\S)/.exec($from.parent.textContent)?.[0] ?? '';
  const attrs = $from.depth === 1 && findPrefix(tr.doc.resolve($from.start()), label)?.amendment;
  if (!attrs) return;
  tr.delete($from.start(), $from.start() + label.length);
  tr.setNodeMarkup($from.before(), tr.doc.type.schema.nodes.motion, { ...attrs, id: newId() });
}
