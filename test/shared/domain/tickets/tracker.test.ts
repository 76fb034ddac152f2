import { expect, test } from 'vitest';
import { ticketsOf } from '../../../../shared/domain/registers/tickets.ts';
import { findMentions, hrefOfTicket, withMentions } from '../../../../shared/domain/tickets/mentions.ts';
import { knowTickets } from '../../../../shared/domain/tickets/ticket-details.ts';
import { formatTracker, guessTracker, parseTracker } from '../../../../shared/domain/tickets/tracker.ts';
import { apiOf, mayCarryToken } from '../../../../shared/domain/tickets/tracker-api.ts';
import type { CalendarDate, TimeZone } from '../../../../shared/domain/time.ts';
import { instant, link, text } from '../../publish/sample-record.ts';

const JIRA = 'https://jira.example/browse/ DM RFC';
const GITHUB = 'https://code.example/lsst/afw/issues/';
const names = (words: string, line: string) =>
  findMentions(words, parseTracker(line)).map(({ name }) => name);
const api = (line: string) => apiOf(parseTracker(line) ?? expect.unreachable());

test.each([
  ['https://jira.example/browse/DM-23818?focusedId=1#c', 'https://jira.example/browse/ DM'],
  [' Jira.Example:8443/jira/browse/DM-1 ', 'https://jira.example:8443/jira/browse/ DM'],
  ['https://jira.example/projects/DM/issues/DM-7?filter=all', 'https://jira.example/browse/ DM'],
  [
    'https://jira.example/secure/RapidBoard.jspa?rapidView=1&selectedIssue=DM-7',
    'https://jira.example/browse/ DM',
  ],
  ['https://a.atlassian.net/jira/software/c/projects/DM/boards/1', 'https://a.atlassian.net/browse/ DM'],
  ['https://jira.example', 'https://jira.example/browse/'],
  ['https://linear.example/team/issue/ENG-12/a-title', 'https://linear.example/team/issue/ ENG'],
  ['https://www.github.com/lsst/afw/tree/DM-1', 'https://github.com/lsst/afw/issues/'],
  ['https://code.example/lsst/afw/pull/12/files', GITHUB],
  ['https://code.example/lsst/afw', GITHUB],
])('%s is the tracker %s', (pasted, line) => {
  expect(formatTracker(guessTracker(pasted) ?? expect.unreachable())).toBe(line);
});

test('only a plain web address without credentials is a tracker, pasted or stored', () => {
  const addresses = [
    'javascript:alert(1)//browse/',
    'file:///browse/',
    'https://a:b@jira.example/browse/',
    'DM-1',
    '',
  ];
  for (const address of addresses)
    expect([guessTracker(address), parseTracker(`${address} DM`)], address).toEqual([null, null]);
  const lines = [
    'https://jira.example/browse/',
    'https://jira.example DM',
    'https://jira.example/?a=/ DM',
    `${JIRA} .*`,
  ];
  for (const line of [...lines, 'https://jira.example/a/../ DM', JIRA + ' AB'.repeat(50), 7, {}])
    expect(parseTracker(line), String(line)).toBeNull();
});

test('only the keys of the chosen projects are tickets', () => {
  const none =
    'UTF-8 COVID-19 DMTN-107 LDM-148 DM-DAX-12 x-DM-1 DM-1a DM-1.2 DM-1.pdf dm-1 #1 https://a.example/DM-9';
  expect(names(none, JIRA)).toEqual([]);
  expect(names('(DM-23818), DM-1/RFC-662. 見てDM-2を', JIRA)).toEqual([
    'DM-23818',
    'DM-1',
    'RFC-662',
    'DM-2',
  ]);
});

test('numbers are tickets of the repository, or of the one that they name', () => {
  expect(names('a#1 &#39; #0 #1a ##2 DM-1 https://a.example/b/c#3 a.example/b/c#4 a/..#5', GITHUB)).toEqual(
    [],
  );
  expect(findMentions('#12, lsst/daf.x#3.', parseTracker(GITHUB)).map(({ href }) => href)).toEqual([
    `${GITHUB}12`,
    'https://code.example/lsst/daf.x/issues/3',
  ]);
  expect([hrefOfTicket('12', parseTracker(GITHUB)), hrefOfTicket('12', parseTracker(JIRA))]).toEqual([
    `${GITHUB}12`,
    null,
  ]);
});

test('code and links stay as they are, and a key may change its style midway', () => {
  const [code, linked] = [text('DM-1', { type: 'code' }), text('DM-2', link('https://a.example'))];
  const ticket = 'https://jira.example/browse/DM-345';
  expect(
    withMentions([code, linked, text(' DM-3'), text('45.', { type: 'bold' })], parseTracker(JIRA)),
  ).toEqual([
    ...[code, linked, text(' '), { ...text('DM-3'), ticket }],
    ...[{ ...text('45', { type: 'bold' }), ticket }, text('.', { type: 'bold' })],
  ]);
});

test('each vendor has its API, and a token needs HTTPS or this computer', () => {
  expect(api('https://github.com/a/b/issues/')?.root).toBe('https://api.github.com/');
  expect(api('https://x.ghe.com/a/b/issues/')?.root).toBe('https://api.x.ghe.com/');
  expect(api(GITHUB)?.root).toBe('https://code.example/api/v3/');
  expect(api('https://linear.example/issue/ ENG')).toBeNull();
  const hosts = [
    'https://a.example',
    'http://localhost:1',
    'http://[::1]',
    'http://a.example',
    'http://127.0.0.1.a.example',
  ];
  const allowed = hosts.map((host) => mayCarryToken(api(`${host}/browse/ DM`) ?? expect.unreachable()));
  expect(allowed).toEqual([true, true, true, false, false]);
});

test('a task shows what was fetched or what was noted, whichever is later', () => {
  const href = 'https://jira.example/browse/DM-1';
  const fetched = { href, title: 'Fetched', status: 'Done', at: instant('2026-03-09T12:00:00Z') };
  const known = knowTickets(
    JIRA,
    [fetched, { ...fetched, title: 'Old', at: instant('2026-01-01') }],
    'UTC' as TimeZone,
  );
  const shown = (date: string) => {
    const progress = [{ date: date as CalendarDate, by: null, text: 'DM-1: Noted (Open)' }];
    return ticketsOf({ text: 'DM-1 and LDM-148', links: [], progress }, () => null, known);
  };
  expect(shown('2026-03-08')).toEqual([
    { name: 'DM-1', href, title: 'Fetched', state: 'Done', asOf: '2026-03-09' },
  ]);
  expect(shown('2026-03-10')).toEqual([
    { name: 'DM-1', href, title: 'Noted', state: 'Open', asOf: '2026-03-10' },
  ]);
});
