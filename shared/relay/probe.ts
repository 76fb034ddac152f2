// A browser does not say why a WebSocket failed. What answers the relay's `/health` over HTTP tells the causes apart.

/**
 * `sign-in`: a proxy answers in the relay's place. `login`: the same, where signing in with a browser would not help this app.
 * `password`: the proxy wants one, which this browser may or may not have.
 * `redirect`: to a login or a new address; a browser does not say which. `moved`: to a new address.
 * `certificate`: it is not trusted. `crowded`: the relay turns connections away. `none`: no answer, or one that explains nothing.
 */
export type ProbeAnswer = 'relay' | 'none' | Exclude<ProxyProblem, 'no-websocket'>;
export type ProxyProblem = (typeof PROXY_PROBLEMS)[number];

const PROXY_PROBLEMS = [
  'sign-in',
  'login',
  'password',
  'redirect',
  'moved',
  'certificate',
  'no-websocket',
  'crowded',
] as const;

export const PROBE_TIMEOUT_MS = 5_000;
export const PROBE_HEADERS: Readonly<Record<string, string>> = { accept: 'application/json' };

/** What a browser reports for a redirect that it did not follow. */
const HIDDEN_REDIRECT = 0;
const PERMANENT_REDIRECTS: readonly number[] = [301, 308];
const SIGN_IN_STATUSES: readonly number[] = [302, 303, 307, 401, 407, 511];

/** Opening the server's page in a browser may cure it. */
export function mayNeedSignIn(reason: unknown): reason is 'sign-in' | 'password' | 'redirect' {
  return reason === 'sign-in' || reason === 'password' || reason === 'redirect';
}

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
  if (status === HIDDEN_REDIRECT) return 'redirect';
  // A login names the address that was asked for only in its query.
  const keepsPath = /^[^?#]*\/health$/.test(headers.get('location') ?? '');
  if (PERMANENT_REDIRECTS.includes(status) || keepsPath) return 'moved';
  if (SIGN_IN_STATUSES.includes(status)) return 'sign-in';
  if ((status === 200 || status === 403) && /html/i.test(type)) return 'sign-in';
  if (status !== 200 || !/json/i.test(type)) return 'none';
  return headers.get('retry-after') ? 'crowded' : 'relay';
}
