// Editing the address that a link shows edits the link: it covers that address, also what is typed on at its end.

import { combineTransactionSteps, getChangedRanges, getMarkRange } from '@tiptap/core';
import type { MarkType, Node } from '@tiptap/pm/model';
import { Plugin, type Transaction } from '@tiptap/pm/state';
import { hrefShownBy, readAddress, showsAddress } from '../../../shared/text/link-address.ts';

/** What can be typed on. Punctuation at its end belongs to the sentence. */
const TAIL = /^[\w/?#=&%~+@.:-]*[\w/#=]/;
/** What Tiptap does not link, because it lacks a scheme or stands in punctuation. */
const BARE =
  /(?<=^|[\s("'\p{Pi}\p{Pf}„])((?:https?:\/\/|www\.|\w[\w.+-]*@)[\w-]+\.\S*(?:[\p{L}\w/]|(?<=\w\([^\s()]*)\)))[.,;:!?)"'\p{Pi}\p{Pf}]*$/u;
const REACH = 200;

export function followText(type: MarkType): Plugin {
  return new Plugin({
    appendTransaction: (edits, { doc }, { tr }) => {
      // Tiptap's link commands set this.
      if (edits.some((edit) => edit.getMeta('preventAutolink'))) return null;
      const change = combineTransactionSteps(doc, [...edits]);
      const ranges = getChangedRanges(change);
      for (const { oldRange } of ranges)
        for (const edge of new Set([oldRange.from, oldRange.to])) {
          const link = addressAt(doc, edge, type);
          if (link)
            relink(tr, type, change.mapping.map(link.from), change.mapping.map(link.to, -1), link.href);
        }
      for (const { newRange } of ranges) if (newRange.from < newRange.to) linkBare(tr, type, newRange.from);
      for (const { newRange } of ranges) leadThere(tr, type, newRange.from, newRange.to);
      return tr.docChanged ? tr : null;
    },
  });
}

/** The link that shows an address in the word at `pos`. */
function addressAt(doc: Node, pos: number, type: MarkType) {
  const $pos = doc.resolve(Math.max(0, Math.min(pos, doc.content.size)));
  if (!$pos.parent.isTextblock) return null;
  const before = textOf(doc, Math.max($pos.start(), pos - REACH), pos);
  const untyped = /[?&%~+@.:-]*$/.exec(before)?.[0].length ?? 0;
  const range = getMarkRange($pos, type) ?? getMarkRange(doc.resolve(pos - untyped), type);
  const href = range && type.isInSet(doc.nodeAt(range.from)?.marks ?? [])?.attrs.href;
  return range && showsAddress(textOf(doc, range.from, range.to), href) ? { ...range, href } : null;
}

function relink(tr: Transaction, type: MarkType, from: number, to: number, old: string): void {
  const { doc } = tr;
  if (from >= to || !doc.rangeHasMark(from, from + 1, type)) return;
  const lineEnd = doc.resolve(from).end();
  const [kept = ''] = textOf(doc, from, Math.min(to, lineEnd)).split(/\s/);
  const end = from + kept.length;
  const [tail = ''] = TAIL.exec(textOf(doc, end, Math.min(lineEnd, end + REACH))) ?? [];
  // "example.org-Seite" is a word of two parts.
  const text = tail.startsWith('-') && !/\w\/./.test(kept) ? kept : kept + tail;
  // On the way to another address it may be none.
  const href = hrefShownBy(text, old) ?? (showsAddress(text, old) ? old : null);
  if (href) tr.addMark(from, from + text.length, type.create({ href }));
  tr.removeMark(href ? Math.min(to, from + text.length) : from, to, type);
}

/** For links whose words were pasted, or have only now become an address. */
function leadThere(tr: Transaction, type: MarkType, from: number, to: number): void {
  const { doc } = tr;
  doc.nodesBetween(Math.max(0, from - 1), Math.min(to + 1, doc.content.size), (node, pos) => {
    const link = type.isInSet(node.marks) && addressAt(doc, pos, type);
    const href = link && hrefShownBy(textOf(doc, link.from, link.to), link.href);
    if (href) tr.addMark(link.from, link.to, type.create({ href }));
  });
}

/** Links "www.example.org" or a mail address, when a space, Enter or Tab ends it at `pos`. */
export function linkBare(tr: Transaction, type: MarkType, pos: number): void {
  const { doc } = tr;
  const $pos = doc.resolve(Math.max(0, Math.min(pos, doc.content.size)));
  if (!$pos.parent.isTextblock || (pos < $pos.end() && textOf(doc, pos, pos + 1).trim() !== '')) return;
  const found = BARE.exec(textOf(doc, Math.max($pos.start(), pos - REACH), pos));
  const href = found && readAddress(found[1] ?? '');
  if (!href) return;
  const from = pos - found[0].length;
  const isTaken = doc.nodeAt(from)?.marks.some((mark) => mark.type === type || mark.type.spec.code);
  if (!isTaken) tr.addMark(from, from + (found[1]?.length ?? 0), type.create({ href }));
}

const textOf = (doc: Node, from: number, to: number): string => doc.textBetween(from, to, '\n', '\n');
