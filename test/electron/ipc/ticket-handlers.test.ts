import type { WebContents } from 'electron';
import { expect, test } from 'vitest';
import { ticketHandlers } from '../../../electron/ipc/ticket-handlers.ts';
import { NO_SETTINGS, type SettingsFile } from '../../../electron/services/settings-file.ts';
import { ok } from '../../../shared/base/result.ts';
import { BASIC, startTracker, TOKEN } from '../support/tracker-server.ts';

const PAGE = {} as WebContents;
const mask = (bytes: Buffer) => Buffer.from(bytes.map((byte) => byte ^ 42));

async function setUp(kind: 'jira' | 'github', timeout = 10_000) {
  const server = await startTracker();
  const clock = { now: 1_000_000 };
  let current = NO_SETTINGS;
  const settings: SettingsFile = {
    get current() {
      return current;
    },
    change: async (change) => {
      current = { ...current, ...change };
      return ok(null);
    },
  };
  const keychain = {
    isEncryptionAvailable: () => true,
    getSelectedStorageBackend: () => 'gnome_libsecret' as const,
    encryptString: (text: string) => mask(Buffer.from(text)),
    decryptString: (bytes: Buffer) => mask(bytes).toString(),
  };
  const handlers = ticketHandlers({
    ...{ settings, keychain, timeout, now: () => clock.now },
    get: (url, headers, signal) => fetch(url, { headers, signal, redirect: 'manual' }),
  });
  const lineOf = (site: string) => (kind === 'jira' ? `${site}/browse/ DM` : `${site}/lsst/afw/issues/`);
  const href = (number: number, site = server.url) => lineOf(site).replace(' DM', 'DM-') + number;
  const ask = async (tickets: string[], site = server.url) => {
    const answer = await handlers['tickets:fetch']({ tracker: lineOf(site), tickets }, PAGE);
    return answer.ok ? answer.value : expect.unreachable();
  };
  return {
    ...{ server, clock, settings, keychain, handlers, href, ask },
    read: (...numbers: number[]) => ask(numbers.map((number) => href(number))),
    connect: async (token = TOKEN, email = '', site = server.url) =>
      handlers['tickets:connect']({ tracker: lineOf(site), email, token }, PAGE),
  };
}

test.each([
  ['jira', 'ana@example.org', BASIC, 'In Review'],
  ['jira', '', `Bearer ${TOKEN}`, 'In Review'],
  ['github', '', `Bearer ${TOKEN}`, 'Open'],
] as const)(
  '%s with email "%s": titles, 404 and a wrong token',
  async (kind, email, authorization, status) => {
    const { server, connect, read, href } = await setUp(kind);
    expect((await read(12)).problem).toBe('disconnected');
    await connect(TOKEN, email);
    expect(await read(404, 12)).toEqual({
      found: [{ href: href(12), title: 'Title 12', status }],
      missing: [href(404)],
      problem: null,
    });
    expect(server.requests.map((each) => each.authorization)).toEqual([authorization, authorization]);
    await connect('wrong', email);
    expect(await read(12, 13)).toEqual({ found: [], missing: [], problem: 'unauthorized' });
    expect(server.requests).toHaveLength(3);
  },
);

test('public tickets need no token, and no keychain', async () => {
  const { server, connect, read, href, keychain, settings } = await setUp('jira');
  keychain.isEncryptionAvailable = () => false;
  expect(await connect()).toMatchObject({ error: { message: expect.stringContaining('no keychain') } });
  expect(settings.current.trackers).toBeUndefined();
  await connect('');
  expect(await read(12, 1)).toMatchObject({
    found: [{ title: 'Title 1' }],
    missing: [href(12)],
    problem: null,
  });
  expect((await read(12)).problem).toBe('unauthorized');
  expect(server.requests.filter((each) => each.authorization)).toEqual([]);
});

test.each([
  [429, { 'retry-after': '30' }, {}, 30_000],
  [429, { 'retry-after': new Date(1_090_000).toUTCString() }, {}, 90_000],
  [429, { 'retry-after': '99999999' }, {}, 3_600_000],
  [429, {}, {}, 60_000],
  [403, { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '1600' }, {}, 600_000],
  [403, {}, { message: 'You have exceeded a secondary rate limit.' }, 60_000],
])('after %i %j nothing is asked until the time is up', async (status, headers, body, wait) => {
  const { server, connect, read, clock } = await setUp('github');
  await connect();
  server.replies.set(2, [status, headers, body]);
  const limited = { problem: 'limited', retryAt: clock.now + wait };
  expect(await read(1, 2, 3)).toMatchObject({ found: [{ title: 'Title 1' }], ...limited });
  clock.now += wait - 1;
  expect(await read(3)).toMatchObject(limited);
  expect(server.requests).toHaveLength(2);
  clock.now += 1;
  expect((await read(3)).found).toHaveLength(1);
});

test('a redirect is followed within the origin only, and not for ever', async () => {
  const { server, connect, read, href } = await setUp('github');
  const other = await startTracker();
  await connect();
  server.replies.set(1, [301, { location: '/api/v3/repositories/7/issues/50' }]);
  server.replies.set(2, [302, { location: `${other.url}/api/v3/repos/lsst/afw/issues/2` }]);
  server.replies.set(3, [307, { location: '3' }]);
  expect(await read(1, 2)).toMatchObject({
    found: [{ href: href(1), title: 'Title 50' }],
    problem: 'redirected',
  });
  expect((await read(3)).problem).toBe('redirected');
  expect(other.requests).toEqual([]);
});

test('the token is stored encrypted, is in no answer, and goes to no other tracker or owner', async () => {
  const { server, connect, ask, href, handlers, settings } = await setUp('github');
  const other = await startTracker();
  await connect();
  const root = `${server.url}/api/v3/`;
  expect(await handlers['tickets:connections'](null, PAGE)).toEqual(ok([{ root, hasToken: true }]));
  const encrypted = settings.current.trackers?.[root] ?? '';
  expect(atob(encrypted)).not.toContain(TOKEN);

  const foreign = [href(1, other.url), href(1).replace('lsst', 'else'), `${server.url}/lsst/../issues/1`];
  expect((await ask(foreign)).missing).toEqual(foreign);
  expect((await ask([href(1, other.url)], other.url)).problem).toBe('disconnected');
  await settings.change({ trackers: { [root]: encrypted, [`${other.url}/api/v3/`]: encrypted } });
  expect((await ask([href(1, other.url)], other.url)).problem).toBe('locked');
  await handlers['tickets:disconnect'](root, PAGE);
  expect((await ask([href(1)])).problem).toBe('disconnected');
  expect([...server.requests, ...other.requests]).toEqual([]);
});

test('a token is refused for plain HTTP, and where it is none', async () => {
  const { connect, settings } = await setUp('jira');
  expect(await connect(TOKEN, '', 'http://jira.invalid')).toMatchObject({
    error: { message: expect.stringContaining('https') },
  });
  expect((await connect('a\r\nb')).ok).toBe(false);
  expect(settings.current.trackers).toBeUndefined();
});

test('answers are checked and bounded', async () => {
  const { server, connect, read, href } = await setUp('github');
  await connect();
  const merged = { state: 'closed', pull_request: { merged_at: '2026-01-01T00:00:00Z' } };
  server.replies.set(1, [200, {}, { ...merged, title: `a\n\u202eb${'c'.repeat(999)}` }]);
  server.replies.set(2, [410]).set(3, [403]);
  expect(await read(1, 2, 3)).toMatchObject({
    found: [{ title: `a b${'c'.repeat(251)}…`, status: 'Merged' }],
    missing: [href(2), href(3)],
  });
  server.replies.set(4, [200, {}, '<html>Log in']).set(5, [500]);
  server.replies.set(6, [200, {}, { title: 'x'.repeat(2 ** 20), state: 'open' }]);
  for (const number of [4, 5, 6]) expect((await read(number)).problem).toBe('unexpected');
});

test('an answer that never ends is given up', async () => {
  const { server, connect, read } = await setUp('jira', 50);
  await connect();
  server.replies.set(1, null);
  expect((await read(1, 2)).problem).toBe('unreachable');
});
