// Answers a proxy that asks for a password. The page shows the dialog, and never gets a password back.
import type { AuthInfo } from 'electron';
import * as v from 'valibot';
import type { ProxyAnswer, ProxyStatus } from '../../shared/ipc/shell.ts';
import type { SettingsFile } from '../services/settings-file.ts';
import { decrypt, encrypt, type SystemKeychain } from './keychain.ts';

const CREDENTIALS = v.object({ address: v.string(), username: v.string(), password: v.string() });
const CREDENTIALS_JSON = v.pipe(v.string(), v.parseJson(), CREDENTIALS);
export type Credentials = v.InferOutput<typeof CREDENTIALS>;

/**
 * Electron does not say whether a challenge is the first of its request. Chromium caches a password that worked, so another
 * challenge for the same URL this soon means that it was refused.
 */
const REFUSAL_MS = 30_000;

export interface ProxyLoginParts {
  readonly settings: SettingsFile;
  readonly keychain: SystemKeychain;
  readonly now: () => number;
  clearAuthCache(): Promise<void>;
  onChange(): void;
}

export interface ProxyLogin {
  status(): ProxyStatus | null;
  /** `null` fails the request. None waits for the user: the page's sockets time out, and connect again. */
  challenge(url: string, by: Pick<AuthInfo, 'isProxy' | 'host' | 'port'>): Promise<Credentials | null>;
  answer(answer: ProxyAnswer): Promise<void>;
}

export function createProxyLogin(parts: ProxyLoginParts): ProxyLogin {
  const { settings, keychain } = parts;
  const remembered = settings.current.proxyLogin;
  let status: ProxyStatus | null = remembered ? { address: remembered.address, phase: 'signed-in' } : null;
  let entered: Credentials | null = null;
  const answeredAt = new Map<string, number>();

  function show(address: string, phase: ProxyStatus['phase']): void {
    if (status?.address === address && status.phase === phase) return;
    status = { address, phase };
    parts.onChange();
  }

  async function rememberedFor(address: string): Promise<Credentials | null> {
    const stored = settings.current.proxyLogin;
    if (stored?.address !== address) return null;
    const read = v.safeParse(CREDENTIALS_JSON, await decrypt(keychain, stored.encrypted));
    return read.success ? read.output : null;
  }

  async function remember(credentials: Credentials): Promise<void> {
    const encrypted = await encrypt(keychain, JSON.stringify(credentials));
    // The user may have signed out while the keychain was asked.
    if (encrypted && entered === credentials)
      await settings.change({ proxyLogin: { address: credentials.address, encrypted } });
  }

  async function forget(address: string): Promise<void> {
    entered = null;
    answeredAt.clear();
    if (settings.current.proxyLogin?.address === address) await settings.change({ proxyLogin: null });
  }

  return {
    status: () => status,
    async challenge(url, { isProxy, host, port }) {
      // A sync server has no password, and must not get the proxy's.
      if (!isProxy) return null;
      const address = `${host}:${port}`;
      const stored = await rememberedFor(address);
      if (status?.address === address && status.phase !== 'signed-in') return null;
      const credentials = [entered, stored].find((each) => each?.address === address);
      const isRefused = parts.now() - (answeredAt.get(url) ?? -Infinity) < REFUSAL_MS;
      if (credentials && !isRefused) {
        answeredAt.set(url, parts.now());
        show(address, 'signed-in');
        return credentials;
      }
      // Trying it again could lock the account.
      if (credentials) void forget(address);
      show(address, credentials ? 'refused' : 'asking');
      return null;
    },
    async answer(answer) {
      if (status === null || answer.address !== status.address) return;
      const { address } = status;
      const writes = [forget(address), parts.clearAuthCache()];
      if (answer.action === 'sign-in') {
        entered = { address, username: answer.username, password: answer.password };
        if (answer.remember) writes.push(remember(entered));
      }
      show(address, PHASE_AFTER[answer.action]);
      await Promise.all(writes);
    },
  };
}

const PHASE_AFTER = { 'sign-in': 'signed-in', 'sign-out': 'signed-out', ask: 'asking' } as const;
