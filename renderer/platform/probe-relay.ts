import {
  healthAddressOf,
  PROBE_HEADERS,
  PROBE_TIMEOUT_MS,
  type ProbeAnswer,
  readProbe,
} from '../../shared/relay/probe.ts';
import { secured } from './relay-token.ts';

/** The schemes for which a browser asks the user. */
const PROMPTS = /(?:^|,)\s*(?:basic|digest|ntlm|negotiate)\b/i;

/** Asks over HTTP who answers at a relay's address. Never rejects. */
export async function probeRelay(relay: string): Promise<ProbeAnswer> {
  try {
    // With credentials, a demand for a password would open the browser's own prompt, which takes a typist's keys.
    const anonymous = await ask(relay, 'omit');
    // A login that works with cookies may know this browser.
    return anonymous === 'sign-in' || anonymous === 'redirect' ? await ask(relay, 'same-origin') : anonymous;
  } catch {
    return 'none';
  }
}

async function ask(relay: string, credentials: RequestCredentials): Promise<ProbeAnswer> {
  const response = await fetch(healthAddressOf(relay), {
    headers: PROBE_HEADERS,
    cache: 'no-store',
    redirect: 'manual',
    credentials,
    signal: AbortSignal.timeout(PROBE_TIMEOUT_MS),
  });
  // A static host may answer every address with the app's own page.
  if ((await response.text()).includes('./browser-check.js')) return 'none';
  const challenge = response.headers.get('www-authenticate') ?? '';
  return response.status === 401 && PROMPTS.test(challenge) ? 'password' : readProbe(response);
}

/** A page's content policy allows HTTP requests to its own server only. */
export async function probeOwnRelay(address: string): Promise<ProbeAnswer> {
  const relay = secured(address);
  return healthAddressOf(relay).startsWith(`${location.origin}/`) ? probeRelay(relay) : 'none';
}
