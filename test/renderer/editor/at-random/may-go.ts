// Which action items, decisions and remarks an act may take away.
import type { Editor } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { linesAt } from '../../../../renderer/editor/move/chosen-lines.ts';
import { cellAt } from '../../../../renderer/editor/table/place.ts';
import type { Act } from './acts.ts';

export function mayGo(takes: Act['takes'], editor: Editor): ReadonlySet<string> {
  const { doc, selection } = editor.state;
  const { $from, $to, ranges } = selection;
  const [from, to] = [ranges[0]?.$from.pos ?? 0, ranges.at(-1)?.$to.pos ?? 0];
  const within = (start: number, end: number) => {
    const ids = new Set<string>();
    doc.nodesBetween(start, Math.min(end, doc.content.size), ({ attrs }) => {
      if ('id' in attrs) ids.add(String(attrs.id));
    });
    return ids;
  };
  switch (takes) {
    case 'nothing':
      return new Set();
    case 'empty': {
      const ids = new Set<string>();
      doc.descendants(({ attrs, textContent }) => {
        if ('id' in attrs && textContent === '') ids.add(String(attrs.id));
      });
      return ids;
    }
    case 'touched':
      return within(from, to);
    case 'beside':
      return within(edge(doc, from, -1), edge(doc, to, 1));
    case 'branch': {
      const lines = linesAt($from, $to);
      return within(lines?.from ?? from, lines?.to ?? to);
    }
    case 'table': {
      const place = cellAt(selection.$head);
      return place ? within(place.pos, place.pos + place.table.nodeSize) : new Set();
    }
    case 'own':
      return within(0, doc.content.size);
  }
}

/** The far end of the line before or after the one around `pos`. */
function edge(doc: Node, pos: number, side: -1 | 1): number {
  const places: number[] = [];
  doc.descendants((node, start) => {
    if (node.isTextblock || (node.isBlock && node.isLeaf))
      places.push(side < 0 ? start : start + node.nodeSize);
  });
  const index = side < 0 ? places.findLastIndex((at) => at < pos) : places.findIndex((at) => at >= pos);
  return places[Math.max(0, index + side)] ?? (side < 0 ? 0 : doc.content.size);
}
