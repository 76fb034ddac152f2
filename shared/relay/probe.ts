// A browser does not say why a WebSocket failed. What answers the relay's `/health` over HTTP tells the causes apart.

/** `sign-in`: a proxy answers in the relay's place. `crowded`: the relay turns connections away. `none`: no answer, or one that explains nothing. */
export type ProbeAnswer = 'relay' | 'sign-in' | 'crowded' | 'none';
export type ProxyProblem = 'sign-in' | 'no-websocket' | 'crowded';

export const PROBE_TIMEOUT_MS = 5_000;
export const PROBE_HEADERS: Readonly<Record<string, string>> = { accept: 'application/json' };

/** A browser reports a redirect that it did not follow as status 0. */
const SIGN_IN_STATUSES: readonly number[] = [0, 302, 303, 307, 401, 407, 511];

export function isProxyProblem(reason: unknown): reason is ProxyProblem {
  return reason === 'sign-in' || reason === 'no-websocket' || reason === 'crowded';
}

/** The address has no token, which `/health` does not need. */
export function healthAddressOf(relay: string): string {
  return relay.replace(/^ws/i, 'http').replace(/(?:\/signal)?(?:\?.*)?$/, '/health');
}

export function readProbe(response: {
  readonly status: number;
  readonly headers: { get(name: string): string | null };
}): ProbeAnswer {
  const { status, headers } = response;
  const type = headers.get('content-type') ?? '';
  if (SIGN_IN_STATUSES.includes(status)) return 'sign-in';
  if ((status === 200 || status === 403) && /html/i.test(type)) return 'sign-in';
  if (status !== 200 || !/json/i.test(type)) return 'none';
  return headers.get('retry-after') ? 'crowded' : 'relay';
}
