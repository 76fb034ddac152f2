// Lists and quotations, and what typed at the start of a line begins one. Typing never changes a number or drops a sign.

import { type AnyExtension, Extension, getNodeType, InputRule, wrappingInputRule } from '@tiptap/core';
import { Blockquote } from '@tiptap/extension-blockquote';
import { BulletList, OrderedList } from '@tiptap/extension-list';
import type { NodeType, ResolvedPos } from '@tiptap/pm/model';
import { TextSelection } from '@tiptap/pm/state';
import { isFigures, isTerm } from '../../../shared/text/list-lines.ts';
import { isDayBefore } from '../../../shared/text/list-numbers.ts';
import { isList } from '../keyboard/take-out.ts';
import { nextNumber, renumber } from './renumber.ts';

/** Not "+": in "+ 3 guests" it says something. */
export const Bullets: AnyExtension = BulletList.extend({
  addKeyboardShortcuts() {
    // Word's key. Where no list can begin it does nothing, since the desktop app would take it for Home.
    return { ...this.parent?.(), 'Mod-Shift-l': () => this.editor.commands.toggleBulletList() || true };
  },
  addInputRules() {
    const find = /^\s*[-*•]\s$/;
    return [
      new InputRule({ find, handler: changeKind(this.type) }),
      wrappingInputRule({ find, type: this.type }),
    ];
  },
  addExtensions: () => [Minus],
});

/** The dash of "- 500" is a sign: at once in a cell or below a term of a sum, and elsewhere if the line ends without a word. */
const Minus = Extension.create({
  name: 'minus',
  // Before the Enter of a list.
  priority: 150,
  addInputRules() {
    const type = getNodeType('bulletList', this.editor.schema);
    /** Where the words begin after the last bullet, if that was typed as a dash. */
    let afterDash = -1;
    const note: InputRule['handler'] = ({ range, match }) => {
      afterDash = match[0].startsWith('-') ? range.from + 2 : -1;
      return null;
    };
    const sign = ($at: ResolvedPos, isSign: boolean) => (isSign && $at.start() === afterDash ? '- ' : null);
    return [
      new InputRule({ find: /^[-*•]\s$/, handler: note }),
      unwrapRule(type, /^[\d\p{Sc}]$/u, ($at) => {
        const above = $at.node(-3).maybeChild($at.index(-3) - 1);
        return sign(
          $at,
          above ? above.isTextblock && isTerm(above.textContent) : $at.node(-3).type.name === 'tableCell',
        );
      }),
      unwrapRule(type, /^.+\n$/, ($at, typed) => sign($at, isFigures(typed))),
    ];
  },
});

export const Numbers: AnyExtension = OrderedList.extend({
  addAttributes: () => ({
    start: {
      default: 1,
      parseHTML: (element) => Math.max(0, Number.parseInt(element.getAttribute('start') ?? '1', 10) || 0),
    },
  }),
  renderHTML: ({ HTMLAttributes }) => ['ol', HTMLAttributes.start === 1 ? {} : HTMLAttributes, 0],
  // Without Tiptap's own paste handler, which renumbers plain text.
  addProseMirrorPlugins: () => [renumber()],
  addInputRules() {
    const { find, handler } = wrappingInputRule({
      find: /^([1-9]\d{0,8})[.)]\s$/,
      type: this.type,
      getAttributes: ([, number]) => ({ start: Number(number) }),
      joinPredicate: ([, number], list) => list.attrs.start + list.childCount === Number(number),
    });
    /** Whether the last "1. " was typed in a bullet, which a date gets back. */
    let wasBullet = false;
    // Any other number than 1, or the next of a list above, may be a date or a year.
    const begin = new InputRule({
      find,
      handler: (props) => {
        const $at = props.state.doc.resolve(props.range.from);
        const number = Number(props.match[1]);
        wasBullet = number === 1 && changeKind(this.type)(props) !== null;
        if (wasBullet) return undefined;
        return number === 1 || number === nextNumber($at.node(-1), $at.index(-1)) ? handler(props) : null;
      },
    });
    return [
      begin,
      unwrapRule(
        this.type,
        /^\p{L}+\.? $/u,
        ($at, typed) => {
          const { start } = $at.node(-2).attrs;
          return isDayBefore(start, typed) ? `${start}. ` : null;
        },
        () => wasBullet,
      ),
    ];
  },
});

// Each line runs the way of its own words, and its bar stands where they begin.
export const Quote: AnyExtension = Blockquote.extend({
  addInputRules() {
    return [...(this.parent?.() ?? []), unwrapRule(this.type, /^[\d\p{Sc}]$/u, () => '> ')];
  },
}).configure({ HTMLAttributes: { dir: 'auto' } });

/** The marker of another kind of list makes an empty point one of that kind. The other points stay what they are. */
function changeKind(type: NodeType): InputRule['handler'] {
  return ({ state: { doc, tr }, range }) => {
    const $at = doc.resolve(range.to);
    const list = $at.depth > 2 && $at.index(-1) === 0 && $at.pos === $at.end() && $at.node(-2);
    if (!list || !isList(list) || list.type === type) return null;
    if ($at.indexAfter(-2) < list.childCount) tr.split($at.after(-1));
    if ($at.index(-2) > 0) tr.split($at.before(-1));
    tr.setNodeMarkup(tr.selection.$from.before(-2), type, {});
    tr.delete(tr.selection.$from.start(), tr.selection.$from.end());
    return undefined;
  };
}

/** Takes back a list or quotation of one line when its first word shows that it was none: "1. März", "> 50", "- 500". */
function unwrapRule(
  type: NodeType,
  find: RegExp,
  prefixOf: ($at: ResolvedPos, typed: string) => string | null,
  wasBullet = () => false,
): InputRule {
  return new InputRule({
    find,
    handler: ({ state: { doc, tr }, range, match: [typed] }) => {
      const $at = doc.resolve(range.to);
      const depth = $at.depth - (type.name === 'blockquote' ? 1 : 2);
      const node = depth > 0 ? $at.node(depth) : null;
      const isOneLine = node?.nodeSize === range.to - range.from + 2 * ($at.depth - depth + 1);
      const prefix = node?.type === type && isOneLine ? prefixOf($at, typed) : null;
      if (prefix === null) return null;
      const [from, text] = [$at.before(depth), prefix + typed.replace('\n', '')];
      if (wasBullet()) {
        tr.insertText(text, range.from, range.to).setNodeMarkup(from, type.schema.nodes.bulletList);
        return undefined;
      }
      tr.replaceWith(
        from,
        $at.after(depth),
        $at.parent.type.create($at.parent.attrs, type.schema.text(text)),
      );
      tr.setSelection(TextSelection.create(tr.doc, from + 1 + text.length));
      if (typed.endsWith('\n')) tr.split(tr.selection.from);
      return undefined;
    },
  });
}
