// A pasted checklist arrives as action items. One that ticks off people or their agenda points is made text again.

import type { Node } from '@tiptap/pm/model';
import { TextSelection, type Transaction } from '@tiptap/pm/state';
import { statesTask } from '../../../shared/grammar/check-box.ts';
import type { Writing } from '../../../shared/grammar/writing.ts';
import { lineAt } from '../line-nodes.ts';
import { readOwnWords, wordsOf } from '../typed/read-lines.ts';

/** The action items among `lines` that state no task, in each run of them that names people and has few tasks. */
export function findNonTasks(lines: readonly (Node | undefined)[], writing: Writing): ReadonlySet<Node> {
  const runs: Node[][] = [[]];
  for (const line of lines) {
    if (line?.type.name === 'actionItem') runs.at(-1)?.push(line);
    else runs.push([]);
  }
  return new Set(
    runs.flatMap((run) => {
      const others = run.filter((line) => !isTask(line, writing));
      return others.length * 3 > run.length * 2 && others.some((line) => namesPerson(line, writing))
        ? others
        : [];
    }),
  );
}

function isTask(line: Node, writing: Writing): boolean {
  const hasDetails = line.attrs.assignees.length > 0 || line.attrs.due || line.childCount > 1;
  return Boolean(hasDetails) || statesTask(wordsOf(line.child(0)), readOwnWords(line, writing));
}

function namesPerson(line: Node, writing: Writing): boolean {
  const [name = ''] = wordsOf(line.child(0)).split(/ \(|,| [–—-]/, 1);
  return writing.isKnown(name) || readOwnWords(line, writing).assignees.length > 0;
}

/** Makes the action item at the caret a paragraph that begins with its check box. */
export function boxAsText(tr: Transaction): void {
  const line = lineAt(tr.selection.$from);
  if (!line) return;
  const { node, pos } = line;
  const { schema } = node.type;
  const box = schema.text(node.attrs.status === 'done' ? '☑ ' : '☐ ');
  const paragraph = schema.node('paragraph', null, [box, ...node.child(0).children]);
  tr.replaceWith(pos, pos + node.nodeSize, paragraph);
  tr.setSelection(TextSelection.create(tr.doc, pos + paragraph.nodeSize - 1));
}
