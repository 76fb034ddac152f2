import { expect, test } from 'vitest';
import { ticketAddresses, ticketNote, ticketsOf } from '../../../../shared/domain/registers/tickets.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';

const plain = { text: '', links: [], progress: [] };
const none = () => null;

test('keys and addresses in an action item are its tickets; standards and quarters are none', () => {
  const text = 'Close PLT-204 in Q3-2026, write UTF-8 and x-PLT-9';
  expect(ticketsOf({ ...plain, text }, none)).toEqual([
    { name: 'PLT-204', href: null, title: '', state: '', asOf: null },
  ]);
  const links = [
    'https://tickets.example/browse/PLT-7?a=1',
    'https://code.example/quorum/issues/12',
    'mailto:a@b.c',
  ];
  expect(ticketsOf({ ...plain, links }, none).map(({ name }) => name)).toEqual(['PLT-7', 'issues/12']);
});

test('one address tells where the other tickets of its project are, and no unsafe one does', () => {
  const addressOf = ticketAddresses([
    { links: ['https://tickets.example/browse/PLT-7', 'javascript:alert("OPS-1")'] },
  ]);
  expect(addressOf('PLT-204')).toBe('https://tickets.example/browse/PLT-204');
  expect(addressOf('OPS-2')).toBeNull();
});

test('title and state are those that were noted last, with the date of the note', () => {
  const ticket = { name: 'PLT-204' };
  const note = (date: string, title: string, state: string) => ({
    date: date as CalendarDate,
    by: null,
    text: ticketNote(ticket, title, state),
  });
  const progress = [
    note('2026-03-03', 'Move the map', 'open'),
    note('2026-03-09', 'Move the map (all)', 'in (late) review'),
  ];
  expect(ticketsOf({ ...plain, text: 'PLT-204', progress }, none)).toEqual([
    { name: 'PLT-204', href: null, title: 'Move the map (all)', state: 'in late review', asOf: '2026-03-09' },
  ]);
  expect(ticketNote(ticket, 'Move the map', '')).toBe('PLT-204: Move the map');
});
