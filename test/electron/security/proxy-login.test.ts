import { expect, test } from 'vitest';
import type { SystemKeychain } from '../../../electron/security/keychain.ts';
import { createProxyLogin } from '../../../electron/security/proxy-login.ts';
import { NO_SETTINGS, type Settings } from '../../../electron/services/settings-file.ts';
import { ok } from '../../../shared/base/result.ts';
import { fakeSafeStorage } from '../../doubles/keychain.ts';

const PROXY = { isProxy: true, host: 'proxy.test', port: 3128 };
const address = 'proxy.test:3128';
const ANA = { address, username: 'ana', password: 'secret' };
const [SIGNAL, SYNC] = ['wss://relay.test/signal', 'wss://relay.test/sync'];

function start(keychain: SystemKeychain = fakeSafeStorage(1), stored: Settings = NO_SETTINGS) {
  const settings = {
    current: stored,
    change: async (change: Partial<Settings>) => {
      settings.current = { ...settings.current, ...change };
      return ok(null);
    },
  };
  const clock = { now: 0 };
  const login = createProxyLogin({
    settings,
    keychain,
    now: () => clock.now,
    clearAuthCache: async () => {},
    onChange: () => {},
  });
  return { login, settings, clock };
}

async function signedIn(keychain?: SystemKeychain, remember = true) {
  const started = start(keychain);
  expect(await started.login.challenge(SIGNAL, PROXY)).toBeNull();
  await started.login.answer({ action: 'sign-in', ...ANA, remember });
  return started;
}

test('only the proxy that it was typed for gets the password', async () => {
  const { login } = await signedIn();
  expect(await login.challenge(SIGNAL, { ...PROXY, isProxy: false })).toBeNull();
  expect(await login.challenge(SIGNAL, { ...PROXY, host: 'other.test' })).toBeNull();
  expect(await login.challenge(SIGNAL, PROXY)).toEqual(ANA);
});

test('a refused password is forgotten, and not tried again', async () => {
  const { login, settings } = await signedIn();
  expect(await Promise.all([SIGNAL, SYNC, SIGNAL, SYNC].map((url) => login.challenge(url, PROXY)))).toEqual([
    ANA,
    ANA,
    null,
    null,
  ]);
  expect(login.status()).toEqual({ address, phase: 'refused' });
  expect(settings.current.proxyLogin).toBeNull();
});

test('a challenge much later is no refusal', async () => {
  const { login, clock } = await signedIn();
  await login.challenge(SIGNAL, PROXY);
  clock.now += 3_600_000;
  expect(await login.challenge(SIGNAL, PROXY)).toEqual(ANA);
});

test('after signing out, reconnecting does not ask again', async () => {
  const { login, settings } = await signedIn();
  await login.answer({ action: 'sign-out', address });
  expect(await login.challenge(SIGNAL, PROXY)).toBeNull();
  expect(login.status()?.phase).toBe('signed-out');
  expect(settings.current.proxyLogin).toBeNull();
});

test('the same keychain brings it back; with another, the user is asked', async () => {
  const stored = (await signedIn()).settings.current;
  expect(JSON.stringify(stored)).not.toContain('secret');
  expect(await start(fakeSafeStorage(1), stored).login.challenge(SIGNAL, PROXY)).toEqual(ANA);
  const other = start(fakeSafeStorage(2), stored);
  expect(await other.login.challenge(SIGNAL, PROXY)).toBeNull();
  expect(other.login.status()?.phase).toBe('asking');
  expect(other.settings.current).toEqual(stored);
});

test.for([
  ['without a keychain', fakeSafeStorage(null), true],
  ['unless the user wants it', fakeSafeStorage(1), false],
] as const)('nothing is stored %s', async ([, keychain, remember]) => {
  const { login, settings } = await signedIn(keychain, remember);
  expect(await login.challenge(SIGNAL, PROXY)).toEqual(ANA);
  expect(settings.current).toEqual(NO_SETTINGS);
});

test('signing out while the keychain is asked stores nothing', async () => {
  const { login, settings } = await signedIn(undefined, false);
  await Promise.all([
    login.answer({ action: 'sign-in', ...ANA, remember: true }),
    login.answer({ action: 'sign-out', address }),
  ]);
  expect(settings.current).toEqual(NO_SETTINGS);
});
