// A pasted checklist arrives as action items. One that ticks off people or their agenda points is made text again.

import type { Node } from '@tiptap/pm/model';
import { TextSelection, type Transaction } from '@tiptap/pm/state';
import { statesTask } from '../../../shared/grammar/check-box.ts';
import type { Writing } from '../../../shared/grammar/writing.ts';
import { markConverted } from '../line-guard.ts';
import { lineAt } from '../line-nodes.ts';
import { readOwnWords, wordsOf } from '../typed/read-lines.ts';

const NO_TASKS =
  /^(?:agenda|present|attendees|attendance|tagesordnung|anwesend|ordre du jour|présents|orden del día|asistentes) ?:?$/i;

/** The action items among `lines` that are none: those under a title such as "Agenda", or in a run that names people and has few tasks. */
export function findNonTasks(lines: readonly (Node | undefined)[], writing: Writing): ReadonlySet<Node> {
  const runs: { readonly title: string; readonly boxes: Node[] }[] = [{ title: '', boxes: [] }];
  for (const line of lines) {
    if (line?.type.name === 'actionItem') runs.at(-1)?.boxes.push(line);
    else runs.push({ title: line?.textContent.trim() ?? '', boxes: [] });
  }
  return new Set(
    runs.flatMap(({ title, boxes }) => {
      const bare = boxes.filter(
        ({ attrs, childCount }) => attrs.assignees.length === 0 && !attrs.due && childCount === 1,
      );
      const others = bare.filter((line) => !statesTask(wordsOf(line.child(0)), readOwnWords(line, writing)));
      const isAboutPeople =
        others.length * 3 > boxes.length * 2 && others.some((line) => namesPerson(line, writing));
      return NO_TASKS.test(title) || isAboutPeople ? bare : [];
    }),
  );
}

function namesPerson(line: Node, writing: Writing): boolean {
  const [name = ''] = wordsOf(line.child(0)).split(/ \(|,| [–—-]/, 1);
  return name.startsWith('@') || writing.isKnown(name) || readOwnWords(line, writing).assignees.length > 0;
}

/** Makes the action item at the caret a paragraph that begins with its check box. */
export function boxAsText(tr: Transaction): void {
  const line = lineAt(tr.selection.$from);
  if (!line) return;
  const { node, pos } = line;
  const { schema } = node.type;
  const box = schema.text(node.attrs.status === 'done' ? '☑ ' : '☐ ');
  const paragraph = schema.node('paragraph', null, [box, ...node.child(0).children]);
  markConverted(tr, node).replaceWith(pos, pos + node.nodeSize, paragraph);
  tr.setSelection(TextSelection.create(tr.doc, pos + paragraph.nodeSize - 1));
}
