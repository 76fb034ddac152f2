// The editing commands of the merge tests. Each starts with the caret before a word, or at the end of a line.

import { setLink } from '../../../../renderer/editor/links/set-link.ts';
import { recordResult } from '../../../../renderer/editor/motions/motions.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { clearFormatting } from '../../../../renderer/editor/nodes/marks.ts';
import { toggleNumbering } from '../../../../renderer/editor/nodes/renumber.ts';
import { TABLE_ACTS } from '../../../../renderer/editor/table/tables.ts';
import { LINE_FORMS } from '../../../../renderer/editor/typed/line-forms.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { UNKNOWN_FLOOR } from '../../../../shared/domain/voting/quorum.ts';
import { type Pick, send } from '../at-random/hands.ts';
import type { Peer } from './peer.ts';

export interface Command {
  readonly weight: number;
  /** It may remove words. */
  readonly deletes?: boolean;
  /** It changes words only, never what a line is. */
  readonly inline?: boolean;
  /** Before the first word of a line, it may move that word to a new line. */
  readonly leavesStart?: boolean;
  readonly run: (peer: Peer, newWord: () => string, pick: Pick) => unknown;
}

/** Every word is unique, and ends in its space. */
export const WORD = /w\d+ /g;

const caret = (peer: Peer) => peer.editor.state.selection.$head;
const toStart = (peer: Peer) => peer.selectRange(caret(peer).start());
const toEnd = (peer: Peer) => peer.selectRange(caret(peer).end());
const selectLine = (peer: Peer) => peer.selectRange(caret(peer).start(), caret(peer).end());
const key = (weight: number, keys: string): Command => ({ weight, run: (peer) => peer.press(keys) });

function selectWord(peer: Peer): Peer | undefined {
  const { parent, parentOffset, pos } = caret(peer);
  const word = /^w\d+ /.exec(parent.textBetween(parentOffset, parent.content.size, '', '\n'))?.[0];
  return word ? peer.selectRange(pos, pos + word.length) : undefined;
}

export function placesOf(peer: Peer): number[] {
  const places: number[] = [];
  peer.editor.state.doc.descendants((node, pos) => {
    if (!node.isTextblock) return;
    for (const { index } of node.textBetween(0, node.content.size, '', '\n').matchAll(WORD))
      places.push(pos + 1 + index);
    places.push(pos + 1 + node.content.size);
  });
  return places;
}

export function goAnywhere(peer: Peer, pick: Pick): Peer {
  const places = placesOf(peer);
  return peer.selectRange(places[pick(places.length)] ?? 0);
}

function step(peer: Peer, act: () => unknown): Peer | undefined {
  const { state } = peer.editor;
  asOneStep(state, act);
  return peer.editor.state.doc.eq(state.doc) ? undefined : peer;
}

function setOnAction(peer: Peer, name: string, value: unknown) {
  const $head = caret(peer);
  if ($head.node(-1).type.name === 'actionItem')
    peer.editor.view.dispatch(peer.editor.state.tr.setNodeAttribute($head.before(-1), name, value));
}

export const COMMANDS: Readonly<Record<string, Command>> = {
  type: { weight: 14, inline: true, run: (peer, word) => peer.type(word()) },
  typeAtEnd: { weight: 6, inline: true, run: (peer, word) => toEnd(peer).type(word()) },
  typeAtStart: { weight: 3, inline: true, run: (peer, word) => toStart(peer).type(word()) },
  typo: {
    weight: 2,
    inline: true,
    run: (peer, word) => peer.type('xy').press('Backspace', 'Backspace').type(word()),
  },
  deleteWord: { weight: 6, inline: true, deletes: true, run: (peer) => selectWord(peer)?.press('Backspace') },
  replaceWord: {
    weight: 4,
    inline: true,
    deletes: true,
    run: (peer, word) => selectWord(peer)?.type(word()),
  },
  bold: { weight: 2, inline: true, run: (peer) => selectWord(peer)?.editor.commands.toggleBold() },
  clearFormatting: { weight: 1, inline: true, run: (peer) => clearFormatting(selectLine(peer).editor) },
  link: {
    weight: 1,
    inline: true,
    run: (peer, _, pick) => selectWord(peer) && setLink(peer.editor, `example.org/${pick(3)}`),
  },
  tick: { weight: 3, inline: true, run: (peer) => setOnAction(peer, 'status', 'done') },
  due: { weight: 3, inline: true, run: (peer, _, pick) => setOnAction(peer, 'due', `2027-01-1${pick(9)}`) },
  vote: {
    weight: 4,
    inline: true,
    run: (peer, _, pick) => {
      const { state, view } = peer.editor;
      const count = { yes: pick(3), no: 1, abstain: 0 };
      if (caret(peer).parent.type.name !== 'motion') return;
      const at = caret(peer).before();
      const [name, value] =
        [['result'], ['result'], ['mover', `p${count.yes}`], ['amendment', true]][pick(4)] ?? [];
      view.dispatch(
        name === 'result'
          ? recordResult(state.tr, at, { count }, UNKNOWN_FLOOR)
          : state.tr.setNodeAttribute(at, String(name), value),
      );
    },
  },
  clearLine: {
    weight: 1,
    deletes: true,
    run: (peer) => caret(peer).parent.content.size > 0 && selectLine(peer).press('Backspace'),
  },
  deleteLine: { weight: 2, deletes: true, run: (peer) => deleteLines(peer.editor) },
  split: { ...key(6, 'Enter'), leavesStart: true },
  lineBreak: key(1, 'Shift-Enter'),
  newLine: { weight: 5, run: (peer, word) => toEnd(peer).press('Enter').type(word()) },
  backspaceAtStart: { weight: 4, run: (peer) => toStart(peer).press('Backspace') },
  joinNext: { weight: 4, run: (peer) => toEnd(peer).press('Delete') },
  leaveList: { weight: 2, run: (peer, word) => toEnd(peer).press('Enter', 'Enter').type(word()) },
  restartNumbers: { weight: 2, run: (peer) => peer.editor.commands.command(toggleNumbering) },
  pasteLines: {
    weight: 1,
    run: (peer, word) => {
      const lines = new DataTransfer();
      const first = word();
      lines.setData(
        'text/html',
        `<p data-quorum-copy data-pm-slice="1 1 []">${first}</p><p>${first.trim()}0000 </p>`,
      );
      send(toEnd(peer).editor, 'paste', lines);
    },
  },
  indent: key(5, 'Tab'),
  outdent: key(3, 'Shift-Tab'),
  moveUp: key(3, 'Alt-Shift-ArrowUp'),
  moveDown: key(3, 'Alt-Shift-ArrowDown'),
  moveWord: {
    weight: 2,
    run: (peer, _, pick) => selectWord(peer)?.clip('cut') && goAnywhere(peer, pick).clip('paste'),
  },
  moveText: {
    weight: 2,
    run: (peer, _, pick) =>
      /^(?:w\d+ )+$/.test(caret(peer).parent.textBetween(0, caret(peer).parent.content.size, '', '\n')) &&
      toEnd(goAnywhere(selectLine(peer).clip('cut'), pick))
        .press('Enter')
        .clip('paste'),
  },
  undoDelete: {
    weight: 2,
    run: (peer) => step(peer, () => deleteLines(peer.editor))?.editor.commands.undo(),
  },
  undoSplit: { weight: 1, run: (peer) => step(peer, () => peer.press('Enter'))?.editor.commands.undo() },
  redoTyping: {
    weight: 1,
    inline: true,
    run: (peer, word) =>
      step(peer, () => peer.type(word()))?.editor.commands.undo() && peer.editor.commands.redo(),
  },
  ...Object.fromEntries(
    LINE_FORMS.map(({ id, make }) => [
      id,
      { weight: 1, run: (peer: Peer) => make(peer.editor.chain()).run() },
    ]),
  ),
  changeTable: {
    weight: 3,
    deletes: true,
    run: (peer, _, pick) => TABLE_ACTS[pick(TABLE_ACTS.length)]?.run(peer.editor),
  },
};
