// Shows tickets as links, by decorations: nothing is written into the text. An edit looks again only at the lines it changed.

import { type Editor, Extension, getChangedRanges } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { Plugin, PluginKey } from '@tiptap/pm/state';
import { Decoration, DecorationSet } from '@tiptap/pm/view';
import { useEffect } from 'react';
import { findMentions } from '../../../shared/domain/tickets/mentions.ts';
import { type KnownTickets, NO_TICKETS } from '../../../shared/domain/tickets/ticket-details.ts';
import { ticketAttributes, useTickets } from '../../ui/text/tickets.tsx';

interface State {
  readonly tickets: KnownTickets;
  readonly links: DecorationSet;
}

export const ticketsKey = new PluginKey<State>('tickets');

export const TicketLinks = Extension.create({
  name: 'ticketLinks',
  addProseMirrorPlugins: () => [ticketLinks()],
});

/** A hook of its own: a closure over `editor` in the component would keep every editor that was left in memory. */
export function useShownTickets(editor: Editor | null): void {
  const tickets = useTickets();
  useEffect(() => {
    if (editor) showTickets(editor, tickets);
  }, [editor, tickets]);
}

function showTickets(editor: Editor, tickets: KnownTickets): void {
  if (!editor.isDestroyed && ticketsKey.getState(editor.state)?.tickets !== tickets)
    editor.view.dispatch(editor.state.tr.setMeta(ticketsKey, tickets));
}

export function ticketLinks(): Plugin<State> {
  return new Plugin<State>({
    key: ticketsKey,
    state: {
      init: () => ({ tickets: NO_TICKETS, links: DecorationSet.empty }),
      apply: (tr, before) => {
        const { doc } = tr;
        const given: KnownTickets | undefined = tr.getMeta(ticketsKey);
        if (given) return redraw({ tickets: given, links: DecorationSet.empty }, doc, 0, doc.content.size);
        if (!tr.docChanged || !before.tickets.tracker) return before;
        return getChangedRanges(tr).reduce(
          (state, { newRange }) => redraw(state, doc, newRange.from - 1, newRange.to + 1),
          { ...before, links: before.links.map(tr.mapping, doc) },
        );
      },
    },
    props: { decorations: (state) => ticketsKey.getState(state)?.links },
  });
}

function redraw({ tickets, links }: State, doc: Node, from: number, to: number): State {
  const stale: Decoration[] = [];
  const fresh: Decoration[] = [];
  doc.nodesBetween(Math.max(0, from), Math.min(doc.content.size, to), (node, pos) => {
    if (!node.isTextblock) return true;
    stale.push(...links.find(pos + 1, pos + node.nodeSize - 1));
    for (const { name, href, index } of findMentions(linkable(node), tickets.tracker)) {
      const start = pos + 1 + index;
      // No `a`: a browser may copy the element while editing, and the copy would be read as a stored link.
      fresh.push(
        Decoration.inline(start, start + name.length, { role: 'link', ...ticketAttributes(href, tickets) }),
      );
    }
    return false;
  });
  return { tickets, links: links.remove(stale).add(doc, fresh) };
}

/** The line with spaces in place of code, links and whatever is no text. */
function linkable(line: Node): string {
  if (line.type.spec.code) return '';
  return line.children
    .map(({ text, marks, nodeSize }) =>
      text && !marks.some(({ type }) => type.name === 'code' || type.name === 'link')
        ? text
        : ' '.repeat(nodeSize),
    )
    .join('');
}
