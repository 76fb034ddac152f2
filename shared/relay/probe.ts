// A browser does not say why a WebSocket failed. What answers the relay's `/health` over HTTP tells the causes apart.

/**
 * `sign-in`: a proxy answers in the relay's place. `login`: the same, where signing in with a browser would not help this app.
 * `certificate`: it is not trusted. `crowded`: the relay turns connections away. `none`: no answer, or one that explains nothing.
 */
export type ProbeAnswer = 'relay' | 'none' | Exclude<ProxyProblem, 'no-websocket'>;
export type ProxyProblem = (typeof PROXY_PROBLEMS)[number];

const PROXY_PROBLEMS = ['sign-in', 'login', 'certificate', 'no-websocket', 'crowded'] as const;

export const PROBE_TIMEOUT_MS = 5_000;
export const PROBE_HEADERS: Readonly<Record<string, string>> = { accept: 'application/json' };

/** A browser reports a redirect that it did not follow as status 0. */
const SIGN_IN_STATUSES: readonly number[] = [0, 302, 303, 307, 401, 407, 511];

export function isProxyProblem(reason: unknown): reason is ProxyProblem {
  return PROXY_PROBLEMS.some((problem) => problem === reason);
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
