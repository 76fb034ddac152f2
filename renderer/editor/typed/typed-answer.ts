// Typing an answer right below a question ticks that question.

import type { ResolvedPos } from '@tiptap/pm/model';
import { Plugin } from '@tiptap/pm/state';
import { isAnswerLine } from '../../../shared/grammar/answer.ts';
import { findDue } from '../../../shared/grammar/due.ts';
import type { Writing } from '../../../shared/grammar/writing.ts';
import { isFromDocument } from '../binding/sync-state.ts';
import { isForeign } from '../carets/caret-positions.ts';
import { type Line, lineAt } from '../line-nodes.ts';
import { lineAbove } from './line-prefix.ts';
import { wordsOf } from './read-lines.ts';

/** Only the key that makes a line an answer counts, so a stored question, or one that was unticked, stays as it is. */
export function typedAnswer(writing: () => Writing): Plugin {
  /** The id of the question that this line has ticked. It opens again if the line goes on to say "TBD". */
  let ticked: unknown = null;
  return new Plugin({
    appendTransaction: (transactions, before, state) => {
      const isEdit = transactions.some(({ docChanged }) => docChanged);
      if (!isEdit || isForeign(state) || transactions.some(isFromDocument)) return null;
      const isAnswer = endsInAnswer(state.selection.$from, writing);
      if (isAnswer === endsInAnswer(before.selection.$from, writing)) return null;
      const question = questionFor(state.selection.$from);
      if (!question || question.node.attrs.settled === isAnswer) return null;
      const { id } = question.node.attrs;
      // Enter leaves an answer without changing it.
      const isSameLine =
        transactions.reduce((pos, { mapping }) => mapping.map(pos, -1), before.selection.$from.start()) ===
        state.selection.$from.start();
      if (!isAnswer && (id !== ticked || !isSameLine)) return null;
      ticked = isAnswer ? id : null;
      return state.tr.setNodeAttribute(question.pos, 'settled', isAnswer);
    },
  });
}

/** After Shift Enter, the answer is a later line of the question itself. */
function endsInAnswer($at: ResolvedPos, writing: () => Writing): boolean {
  if (!$at.parent.isTextblock) return false;
  const [first = '', ...later] = wordsOf($at.parent).split('\n');
  const kind = lineAt($at)?.kind;
  if (kind !== undefined) return kind === 'question' && later.some(isAnswerLine);
  // With a deadline, "a:" may have been meant as an action item.
  return isAnswerLine(first) && !(first.startsWith('a:') && findDue(first, 0, writing()));
}

function questionFor($at: ResolvedPos): Line | null {
  const $above = $at.parent.isTextblock && !lineAt($at) ? lineAbove($at) : $at;
  const line = $above && lineAt($above);
  return line?.kind === 'question' ? line : null;
}
