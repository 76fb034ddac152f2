import { Schema } from '@tiptap/pm/model';
import { EditorState, type Transaction } from '@tiptap/pm/state';
import { expect, test } from 'vitest';
import { ticketLinks, ticketsKey } from '../../../../renderer/editor/links/ticket-links.ts';
import { knowTickets } from '../../../../shared/domain/tickets/ticket-details.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';

const schema = new Schema({
  nodes: {
    doc: { content: 'block+' },
    p: { group: 'block', content: 'text*' },
    pre: { group: 'block', content: 'text*', code: true },
    text: {},
  },
  marks: { code: {} },
});

test('links follow every edit, which looks only at the lines it changed', () => {
  const lines = ['See DM-1', 'and LDM-2', 'DM-3'].map((text) => schema.node('p', null, schema.text(text)));
  let state = EditorState.create({ doc: schema.node('doc', null, lines), plugins: [ticketLinks()] });
  const after = (edit: (tr: Transaction) => Transaction): string[] => {
    state = state.apply(edit(state.tr));
    const links = ticketsKey.getState(state)?.links.find() ?? [];
    return links.map(({ from, to }) => state.doc.textBetween(from, to)).sort();
  };
  const tickets = knowTickets('https://jira.example/browse/ DM', [], 'UTC' as TimeZone);
  const looked: string[] = [];
  tickets.details.get = (href) => void looked.push(href.replace(/.*\//, ''));
  expect(after((tr) => tr.setMeta(ticketsKey, tickets))).toEqual(['DM-1', 'DM-3']);
  looked.length = 0;
  expect(after((tr) => tr.insertText('0', 9))).toEqual(['DM-10', 'DM-3']);
  expect(looked).toEqual(['DM-10']);
  expect(after((tr) => tr.delete(16, 17))).toEqual(['DM-10', 'DM-2', 'DM-3']);
  expect(after((tr) => tr.split(9))).toEqual(['DM-1', 'DM-2', 'DM-3']);
  expect(after((tr) => tr.addMark(5, 9, schema.mark('code')))).toEqual(['DM-2', 'DM-3']);
  expect(after((tr) => tr.setBlockType(15, 15, schema.nodes.pre))).toEqual(['DM-3']);
  expect(after((tr) => tr.setMeta(ticketsKey, { ...tickets, tracker: null }))).toEqual([]);
});
