// Headings, code and lists. Applied to several lines, they change the plain ones at every level, and pass over those with a
// kind. Applied to one line with a kind, they convert it. These commands replace those of Tiptap, which keep one plain line.

import { type Command, commands, Extension, getNodeType } from '@tiptap/core';
import type { Attrs, NodeType, ResolvedPos } from '@tiptap/pm/model';
import { TextSelection, type Transaction } from '@tiptap/pm/state';
import { takeOut } from './keyboard/take-out.ts';
import { lineAt } from './line-nodes.ts';
import { convert } from './lines.ts';
import { nextNumber } from './nodes/renumber.ts';
import { changeLines, replaceLine, selectedLines } from './selected-lines.ts';

export const LineStyles = Extension.create({
  name: 'lineStyles',
  addCommands: () => ({
    setNode: (name, attrs) =>
      style(commands.setNode(name, attrs), (tr, lines) =>
        setType(tr, lines, getNodeType(name, tr.doc.type.schema), attrs),
      ),
    toggleNode: (name, plain, attrs) =>
      style(commands.toggleNode(name, plain, attrs), (tr, lines) => {
        const type = getNodeType(name, tr.doc.type.schema);
        const isSet = lines.every(({ parent }) => parent.hasMarkup(type, attrs && type.create(attrs).attrs));
        setType(tr, lines, isSet ? getNodeType(plain, type.schema) : type, isSet ? undefined : attrs);
      }),
    toggleList: (name, ...rest) =>
      style(commands.toggleList(name, ...rest), (tr, lines) =>
        toggleList(tr, lines, getNodeType(name, tr.doc.type.schema)),
      ),
  }),
});

function style(forOne: Command, forAll: (tr: Transaction, lines: readonly ResolvedPos[]) => void): Command {
  return (props) => {
    const { tr, dispatch } = props;
    const { $from, $to } = tr.selection;
    const isInOne = $from.parent.isTextblock && $from.sameParent($to);
    if (isInOne && !lineAt($from)) return forOne(props);
    const selected = selectedLines(tr.selection);
    const [first] = selected;
    if (!first || ($from.parent.type.name === 'progressNote' && selected.length === 1)) return false;
    if (!dispatch) return true;
    const isConverted = selected.length === 1 && lineAt(first) !== null;
    if (isConverted) {
      if (!isInOne) tr.setSelection(TextSelection.create(tr.doc, first.pos, first.end()));
      convert(tr, 'paragraph');
    }
    const plain = (isConverted ? selectedLines(tr.selection) : selected).filter(($at) => !lineAt($at));
    if (plain.length > 0) forAll(tr, plain);
    return true;
  };
}

function setType(tr: Transaction, lines: readonly ResolvedPos[], type: NodeType, attrs?: Attrs): void {
  changeLines(tr, lines, ($at) => {
    // A bullet is a paragraph, and can be nothing else.
    const pos = type !== $at.parent.type && takeOut($at) ? replaceLine(tr, $at, [$at.parent]) + 1 : $at.pos;
    tr.setBlockType(pos, pos, type, attrs);
  });
}

/** Makes a point of each line, and gives its list the `type`. If all are such points already, they become plain lines. */
function toggleList(tr: Transaction, lines: readonly ResolvedPos[], type: NodeType): void {
  if (lines.every(($at) => takeOut($at) && $at.node(-2).type === type)) {
    changeLines(tr, lines, ($at) => replaceLine(tr, $at, [$at.parent]));
    return;
  }
  const { steps } = tr;
  const since = steps.length;
  const find = ({ pos }: ResolvedPos): ResolvedPos => tr.doc.resolve(tr.mapping.slice(since).map(pos));
  const joinAt = (pos: number): void => {
    const { nodeBefore, nodeAfter } = tr.doc.resolve(pos);
    if (nodeBefore?.type === type && nodeAfter?.type === type) tr.join(pos);
  };
  /** The start of each node in which this command has made a list. Numbers go on there, past the lines with a kind. */
  const holders = new Set<number>();
  for (const $line of lines) {
    const isPoint = takeOut($line) !== null;
    if (isPoint && find($line).node(-2).type === type) continue;
    if (!isPoint) {
      const { pos } = find($line);
      tr.setBlockType(pos, pos, getNodeType('paragraph', type.schema));
      const range = find($line).blockRange();
      if (range) tr.wrap(range, [{ type }, { type: getNodeType('listItem', type.schema) }]);
    }
    const $at = find($line);
    const start = holders.has($at.start(-3)) ? nextNumber($at.node(-3), $at.index(-3)) : null;
    holders.add($at.start(-3));
    tr.setNodeMarkup($at.before(-2), type, { start: start ?? 1 });
    joinAt($at.after(-2));
    joinAt($at.before(-2));
  }
}
