// Asks whether a relay is where an address says: connects, and has one message answered. Joins no room and tells nothing.

import { t } from '../../shared/i18n/translate.ts';
import { isProxyProblem, type ProxyProblem } from '../../shared/relay/probe.ts';
import type { Host } from './host.ts';
import { maySleep, WAKE_MS } from './relay-places.ts';

export type RelayCheck =
  | { readonly state: 'answers'; readonly ms: number }
  /**
   * `no-word`: it lets in only addresses that end with its `?token=`, which this one does not. `blocked`: a page over https
   * may not open plain `ws:` addresses.
   */
  | { readonly state: 'unreachable' | 'silent' | 'no-word' | 'blocked' | ProxyProblem };

const PATIENCE = 5_000;

const RETRY_MS = 3_000;

export interface Wait {
  readonly signal: AbortSignal;
  /** The first attempt has failed. A browser cannot tell a wrong address from a server that is starting. */
  onWaiting(): void;
}

/** Checks again and again while the server may be waking up. */
export async function awaitRelay(
  url: string,
  { signal, onWaiting }: Wait,
  probe?: Host['probeRelay'],
): Promise<RelayCheck> {
  const end = performance.now() + (maySleep(url) ? WAKE_MS : 0);
  let check = await diagnoseRelay(url, signal, probe);
  while (check.state === 'unreachable' && !signal.aborted && performance.now() < end) {
    onWaiting();
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    if (!signal.aborted) check = await diagnoseRelay(url, signal, probe);
  }
  return check;
}

/** Checks once, and names a proxy that is in the way. */
export async function diagnoseRelay(
  url: string,
  signal: AbortSignal,
  probe: Host['probeRelay'],
): Promise<RelayCheck> {
  const check = await checkRelay(url, signal);
  if (check.state !== 'unreachable' || signal.aborted) return check;
  const answer = await probe?.(url);
  if (answer !== 'relay') return isProxyProblem(answer) ? { state: answer } : check;
  // The relay may have started only just now.
  const again = await checkRelay(url, signal);
  return again.state === 'unreachable' ? { state: 'no-websocket' } : again;
}

export function proxyWords(problem: ProxyProblem): string {
  return `${t(`share.unreachable.${problem}`)} ${t(`share.nextStep.${problem}`)}`;
}

export function checkRelay(url: string, signal?: AbortSignal): Promise<RelayCheck> {
  return new Promise((resolve) => {
    let socket: WebSocket;
    const begun = performance.now();
    try {
      socket = new WebSocket(url);
    } catch {
      // The only throw for a well-formed address: the browser's policy forbids it.
      resolve({ state: 'blocked' });
      return;
    }
    let opened = false;
    const end = (check: RelayCheck) => {
      clearTimeout(timer);
      socket.onopen = socket.onmessage = socket.onerror = socket.onclose = null;
      socket.close();
      resolve(check);
    };
    const giveUp = () => end({ state: opened ? 'silent' : 'unreachable' });
    const timer = setTimeout(giveUp, PATIENCE);
    signal?.addEventListener('abort', giveUp);
    socket.onopen = () => {
      opened = true;
      socket.send(JSON.stringify({ type: 'ping' }));
    };
    socket.onmessage = ({ data }) => {
      const { type, reason } = readAnswer(data);
      if (type === 'pong') end({ state: 'answers', ms: Math.round(performance.now() - begun) });
      else if (type === 'refused' && reason === 'token') end({ state: 'no-word' });
    };
    socket.onerror = giveUp;
    socket.onclose = giveUp;
  });
}

function readAnswer(data: unknown): { readonly type?: unknown; readonly reason?: unknown } {
  try {
    return Object(JSON.parse(String(data)));
  } catch {
    return {};
  }
}
