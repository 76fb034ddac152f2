// What people do to a text, each with what may be gone after it: whatever else goes is a fault.

import type { Editor } from '@tiptap/core';
import { findHits } from '../../../../renderer/editor/find/hits.ts';
import { replaceHits } from '../../../../renderer/editor/find/replace-hits.ts';
import { deleteLines, duplicateLines } from '../../../../renderer/editor/move/line-acts.ts';
import { putLines, selectedBranch } from '../../../../renderer/editor/move/move-lines.ts';
import { type Block, isItem, isList, rootOf } from '../../../../renderer/editor/move/tree.ts';
import { clearFormatting } from '../../../../renderer/editor/nodes/marks.ts';
import { toggleNumbering } from '../../../../renderer/editor/nodes/renumber.ts';
import { TABLE_ACTS } from '../../../../renderer/editor/table/tables.ts';
import { LINE_FORMS } from '../../../../renderer/editor/typed/line-forms.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import type { ActionId, PersonId } from '../../../../shared/domain/ids.ts';
import { createFinder } from '../../../../shared/domain/search/find-words.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { type Aim, type Pick, press, send, type } from './hands.ts';
import type { Person } from './person.ts';

export interface Act {
  readonly weight: number;
  readonly aim: Aim;
  /**
   * Which action items, decisions and remarks may be gone: none; those without a word; those that the selection touches;
   * also those beside it; those of the table around it; those of the branch (with what is nested below); those that one
   * made or moved oneself.
   */
  readonly takes: 'nothing' | 'empty' | 'touched' | 'beside' | 'table' | 'branch' | 'own';
  /** Not a letter comes or goes. */
  readonly keepsWords?: boolean;
  readonly run: (editor: Editor, pick: Pick, person: Person) => void;
}

const WORDS = ['so', 'engine', 'Lyon', 'we pay', 'x', 'one', 'and ', ' the', '.'];
const MARKS = ['a: ', 'd: ', 'q: ', 'i: ', 't: ', '- ', '1. ', '# ', '> ', '[x] ', '``` '];
const STATES = ['open', 'in-progress', 'done', 'cancelled'] as const;
const of = <T>(list: readonly T[], pick: Pick): T => list[pick(list.length)] as T;
const key = (keys: string) => (editor: Editor) => press(editor, keys);

export const ACTS: Readonly<Record<string, Act>> = {
  type: { weight: 16, aim: 'caret', takes: 'nothing', run: (editor, pick) => type(editor, of(WORDS, pick)) },
  typeOver: {
    weight: 2,
    aim: 'words',
    takes: 'touched',
    run: (editor, pick) => type(editor, of(WORDS, pick)),
  },
  begin: { weight: 6, aim: 'caret', takes: 'touched', run: (editor, pick) => type(editor, of(MARKS, pick)) },
  correct: {
    weight: 1,
    aim: 'caret',
    takes: 'touched',
    run: (editor, pick) => {
      press(editor, 'Enter');
      type(editor, `s/${of(WORDS, pick).trim()}/${of(WORDS, pick).trim()}`);
      press(editor, 'Enter');
    },
  },
  enter: { weight: 8, aim: 'caret', takes: 'touched', run: key('Enter') },
  breakLine: { weight: 1, aim: 'caret', takes: 'nothing', run: key('Shift-Enter') },
  backspace: { weight: 6, aim: 'caret', takes: 'beside', run: key('Backspace') },
  delete: { weight: 4, aim: 'caret', takes: 'beside', run: key('Delete') },
  deleteWords: { weight: 2, aim: 'words', takes: 'touched', run: key('Backspace') },
  indent: { weight: 6, aim: 'caret', takes: 'nothing', keepsWords: true, run: key('Tab') },
  outdent: { weight: 4, aim: 'caret', takes: 'nothing', keepsWords: true, run: key('Shift-Tab') },
  up: { weight: 4, aim: 'caret', takes: 'nothing', keepsWords: true, run: key('Alt-Shift-ArrowUp') },
  down: { weight: 4, aim: 'lines', takes: 'nothing', keepsWords: true, run: key('Alt-Shift-ArrowDown') },
  drag: { weight: 4, aim: 'lines', takes: 'nothing', keepsWords: true, run: drag },
  makeAction: { weight: 3, aim: 'caret', takes: 'touched', keepsWords: true, run: key('Ctrl-Shift-a') },
  makeDecision: { weight: 2, aim: 'caret', takes: 'touched', keepsWords: true, run: key('Ctrl-Shift-d') },
  form: {
    weight: 5,
    aim: 'caret',
    takes: 'touched',
    keepsWords: true,
    run: (editor, pick) => of(LINE_FORMS, pick).make(editor.chain()).run(),
  },
  tick: {
    weight: 2,
    aim: 'caret',
    takes: 'nothing',
    keepsWords: true,
    run: ({ view }, pick) =>
      of([...view.dom.querySelectorAll<HTMLElement>('[role=checkbox]')], pick)?.click(),
  },
  edit: { weight: 4, aim: 'caret', takes: 'nothing', keepsWords: true, run: edit },
  bold: { weight: 2, aim: 'words', takes: 'nothing', keepsWords: true, run: key('Ctrl-b') },
  clear: { weight: 1, aim: 'words', takes: 'nothing', keepsWords: true, run: clearFormatting },
  numbering: {
    weight: 1,
    aim: 'caret',
    takes: 'nothing',
    keepsWords: true,
    run: (editor) => editor.commands.command(toggleNumbering),
  },
  link: {
    weight: 1,
    aim: 'words',
    takes: 'nothing',
    keepsWords: true,
    run: (editor, pick) => editor.commands.toggleLink({ href: `https://example.org/${pick(9)}` }),
  },
  cut: {
    weight: 7,
    aim: 'lines',
    takes: 'touched',
    run: (editor, _, own) => send(editor, 'cut', own.clipboard),
  },
  copy: {
    weight: 3,
    aim: 'lines',
    takes: 'nothing',
    keepsWords: true,
    run: (editor, _, own) => send(editor, 'copy', own.clipboard),
  },
  paste: {
    weight: 9,
    aim: 'caret',
    takes: 'empty',
    run: (editor, _, own) => send(editor, 'paste', own.clipboard),
  },
  pasteOver: {
    weight: 1,
    aim: 'words',
    takes: 'touched',
    run: (editor, _, own) => send(editor, 'paste', own.clipboard),
  },
  duplicate: {
    weight: 1,
    aim: 'caret',
    takes: 'nothing',
    run: (editor, _, own) => duplicateLines(editor, own.newId),
  },
  remove: { weight: 3, aim: 'caret', takes: 'branch', run: (editor) => deleteLines(editor) },
  table: {
    weight: 1,
    aim: 'caret',
    takes: 'nothing',
    keepsWords: true,
    run: (editor) => editor.commands.insertTable(),
  },
  changeTable: {
    weight: 3,
    aim: 'cell',
    takes: 'table',
    run: (editor, pick) => of(TABLE_ACTS, pick).run(editor),
  },
  cell: { weight: 2, aim: 'cell', takes: 'nothing', keepsWords: true, run: key('Tab') },
  replace: { weight: 2, aim: 'caret', takes: 'nothing', run: replace },
  undo: { weight: 9, aim: 'caret', takes: 'own', run: key('Ctrl-z') },
  redo: { weight: 5, aim: 'caret', takes: 'own', run: key('Ctrl-y') },
};

/** Lines are put beside others, as their handle does it. */
function drag(editor: Editor, pick: Pick): void {
  const branch = selectedBranch(editor);
  const [first] = branch;
  if (!first) return;
  const root = rootOf(first);
  const outside = (block: Block): Block[] =>
    branch.includes(block) ? [] : [block, ...block.children.flatMap(outside)];
  const anchors = outside(root).filter((block) =>
    isItem(block) ? isItem(first) || block.parent?.parent === root : block.parent === root && !isList(block),
  );
  const anchor = of(anchors, pick);
  if (anchor) putLines(editor, branch, { anchor, side: pick(2) === 0 ? -1 : 1 });
}

/** Who, when and state of an action item: beside it in the text, or in the table of all. */
function edit(editor: Editor, pick: Pick, { doc, item }: Person): void {
  const patch = [
    { status: of(STATES, pick) },
    { assignees: [`p${pick(3)}`] as PersonId[] },
    { due: `2026-12-2${pick(9)}` as CalendarDate },
  ][pick(3)];
  const actions: { readonly pos: number; readonly id: ActionId }[] = [];
  editor.state.doc.descendants(({ type, attrs }, pos) => {
    if (type.name === 'actionItem') actions.push({ pos, id: attrs.id });
  });
  const action = of(actions, pick);
  if (!action || !patch) return;
  if (pick(2) === 0) {
    editAction(doc, item, action.id, patch);
    return;
  }
  const { tr } = editor.state;
  for (const [name, value] of Object.entries(patch)) tr.setNodeAttribute(action.pos, name, value);
  editor.view.dispatch(tr);
}

function replace({ view }: Editor, pick: Pick): void {
  const words = of(WORDS, pick).trim();
  const find = createFinder({ words, matchCase: false, wholeWord: pick(2) === 0, matchAccents: false });
  const hits = find && view.dom.parentElement ? findHits(view.dom.parentElement, find) : [];
  if (find) replaceHits(hits.slice(0, 1 + pick(4)), find, ['', 'car', 'Zürich'][pick(3)] ?? '');
}
