// @vitest-environment happy-dom
// Tickets on the screens of a real meeting. The desktop shell is a stand-in, so nothing leaves the test.

import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { LineText } from '../../../../renderer/features/actions/details/task-tickets.tsx';
import { EditCell } from '../../../../renderer/features/plan/edit-cell.tsx';
import { PlanView } from '../../../../renderer/features/plan/plan-view.tsx';
import { Fetching } from '../../../../renderer/features/tickets/fetching.tsx';
import { MeetingTickets } from '../../../../renderer/features/tickets/meeting-tickets.tsx';
import { createTicketFetcher } from '../../../../renderer/features/tickets/ticket-fetcher.ts';
import type { TicketSource } from '../../../../renderer/features/tickets/ticket-source.ts';
import { MeetingProvider } from '../../../../renderer/session/meeting/meeting-context.tsx';
import { ServicesProvider } from '../../../../renderer/session/services.tsx';
import { ToastProvider } from '../../../../renderer/ui/overlays/toast.tsx';
import { TicketText } from '../../../../renderer/ui/text/tickets.tsx';
import { addBlock } from '../../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../../shared/doc/commands/days.ts';
import { addItem } from '../../../../shared/doc/commands/items.ts';
import { createMeeting, editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { addProposal } from '../../../../shared/doc/commands/proposals.ts';
import { cacheTickets } from '../../../../shared/doc/commands/tickets.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { parseTracker } from '../../../../shared/domain/tickets/tracker.ts';
import type { Fetched } from '../../../../shared/ipc/tickets.ts';
import { present } from '../../../shared/doc/peers.ts';
import { speak } from '../../editor/speak.ts';
import { date, startDesk } from '../../session/series/desk.ts';

const JIRA = 'https://jira.example/browse/ DM';
const CLOUD = 'https://site.atlassian.net/browse/ DM';
const GITHUB = 'https://code.example/lsst/afw/issues/';
const SOON = { interval: 10 };

const find = (selector: string) => vi.waitUntil(() => document.querySelector<HTMLElement>(selector), SOON);
const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];

async function start(tracker: string) {
  const desk = await startDesk('2026-10-27');
  const { newId, now } = desk.services;
  const id = await desk.library.create((doc) => {
    createMeeting(doc, { title: 'Weekly', timeZone: null, createdAt: now() });
    editMeta(doc, { tracker });
    const day = addDay(doc, newId, { date: date('2026-10-27'), title: 'All about DM-5' });
    const block = present(addBlock(doc, newId, day, { title: 'Epic DM-4' }));
    addItem(doc, newId, block, { title: 'DM-1, DM-2, UTF-8 and DM-1' });
    addProposal(doc, newId, { title: 'Close DM-3' });
  });
  const open = await desk.open(id);
  const openExternal = vi.fn();
  const show = (view: ReactNode, host: object = {}): void => {
    const root = createRoot(document.body.appendChild(document.createElement('div')));
    onTestFinished(() => root.unmount());
    root.render(
      <ServicesProvider
        services={{
          ...desk.services,
          suggests: false,
          zoneChoice: 'own',
          chooseZone: () => {},
          chooseName: () => {},
          host: { ...desk.services.host, openExternal, ...host },
        }}
      >
        <ToastProvider>
          <MeetingProvider open={open}>
            <MeetingTickets>{view}</MeetingTickets>
          </MeetingProvider>
        </ToastProvider>
      </ServicesProvider>,
    );
  };
  return { open, now, show, openExternal };
}

test.each([
  ['DM-1, DM-2, UTF-8 and DM-1', ['DM-1', 'DM-2']],
  ['Close DM-3', ['DM-3']],
  ['Epic DM-4', ['DM-4']],
  ['Tue', ['DM-5']],
])('in Plan, the menu of "%s" opens the tickets in its title', async (name, keys) => {
  const { show, openExternal } = await start(JIRA);
  show(<PlanView />);
  (await find(`[aria-label^="Options for ${name}"]`)).click();
  await find('[role="menuitem"]');
  const entries = all('[role="menuitem"]').filter(({ textContent }) => textContent.startsWith('Open ticket'));
  expect(entries.map(({ textContent }) => textContent)).toEqual(keys.map((key) => `Open ticket ${key}`));
  entries.at(-1)?.click();
  expect(openExternal.mock.calls).toEqual([[`https://jira.example/browse/${keys.at(-1)}`]]);
});

test('a title that cannot be edited has its tickets as links', async () => {
  const { show } = await start(JIRA);
  show(
    <EditCell
      cell="block"
      label=""
      spoken="Section Epic DM-4"
      value="Epic DM-4"
      onCommit={() => null}
      readOnly
    >
      Epic DM-4
    </EditCell>,
  );
  await find('span');
  expect(all('a').map((link) => [link.getAttribute('href'), link.closest('[aria-hidden]')])).toEqual([
    ['https://jira.example/browse/DM-4', null],
  ]);
});

test.each([
  ['de', GITHUB, '#', ['Offen', 'Geschlossen', 'Zusammengeführt']],
  ['fr', GITHUB, '#', ['Ouvert', 'Fermé', 'Fusionné']],
  ['es', GITHUB, '#', ['Abierto', 'Cerrado', 'Fusionado']],
  // A Jira status is named by the team.
  ['de', JIRA, 'DM-', ['Open', 'Closed', 'Merged']],
] as const)('in %s, the states from %s', async (language, tracker, key, expected) => {
  await speak(language);
  const { open, now, show } = await start(tracker);
  const fetched = ['Open', 'Closed', 'Merged'].map((status, index) => {
    const href = `${parseTracker(tracker)?.prefix}${key.replace('#', '')}${index + 1}`;
    return { href, title: '', status, at: now() };
  });
  cacheTickets(open.doc, fetched, []);
  show(<TicketText text={`${key}1 ${key}2 ${key}3`} />);
  await find('a');
  expect(all('a').map(({ dataset }) => dataset.details)).toEqual(expected);
});

test('so is the state in a task of another meeting', async () => {
  await speak('de');
  const { now, show } = await start('');
  const ticketCache = [{ href: `${GITHUB}1`, title: '', status: 'Closed', at: now() }];
  show(<LineText of={{ tracker: GITHUB, ticketCache } as unknown as MeetingRegister} text="#1" />);
  expect((await find('a')).dataset.details).toBe('Geschlossen');
});

/** The dialog's section after the tracker has answered a request with a stored token. */
async function afterAnswer(line: string, answer: (href: string) => Partial<Fetched>) {
  const { now, show } = await start(line);
  const tracker = present(parseTracker(line));
  const href = `${tracker.prefix}DM-1`;
  const trackers = {
    connections: async () => [{ root: tracker.prefix.replace('browse', 'rest/api/2'), hasToken: true }],
    fetch: async () => ({ found: [], missing: [], problem: null, ...answer(href) }),
  };
  const cache = { named: () => [href], read: () => [], write: async () => {} };
  const fetcher = createTicketFetcher(trackers, line, cache, now);
  await fetcher.update();
  const source = { line, mayCache: true, cached: [] } as unknown as TicketSource;
  show(<Fetching source={source} tracker={tracker} optIn="on" fetcher={fetcher} />, { trackers });
  await vi.waitUntil(() => document.body.textContent.includes('Remove token'), SOON);
  const field = document.querySelector('[type="password"]')?.getAttribute('aria-describedby') ?? '';
  return [all('[role="status"]')[0], document.getElementById(field.split(' ')[0] ?? '')].map((each) =>
    each?.textContent.includes('without scopes'),
  );
}

test('after a 401, Jira Cloud’s error and token field ask for a token without scopes', async () => {
  expect(await afterAnswer(CLOUD, () => ({ problem: 'unauthorized' }))).toEqual([true, true]);
});

test('so do they when Jira Cloud finds no ticket, as it answers some tokens with scopes', async () => {
  expect(await afterAnswer(CLOUD, (href) => ({ missing: [href] }))).toEqual([true, true]);
});

test('and Jira at another address, which may be Cloud under a custom domain', async () => {
  expect(await afterAnswer(JIRA, () => ({ problem: 'unauthorized' }))).toEqual([true, true]);
});
