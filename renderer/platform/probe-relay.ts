import {
  healthAddressOf,
  PROBE_HEADERS,
  PROBE_TIMEOUT_MS,
  type ProbeAnswer,
  readProbe,
} from '../../shared/relay/probe.ts';
import { secured } from './relay-token.ts';

/** Asks over HTTP who answers at a relay's address. Never rejects. */
export async function probeRelay(relay: string): Promise<ProbeAnswer> {
  try {
    const response = await fetch(healthAddressOf(relay), {
      headers: PROBE_HEADERS,
      cache: 'no-store',
      redirect: 'manual',
      signal: AbortSignal.timeout(PROBE_TIMEOUT_MS),
    });
    // A static host may answer every address with the app's own page.
    return (await response.text()).includes('./browser-check.js') ? 'none' : readProbe(response);
  } catch {
    return 'none';
  }
}

/** A page's content policy allows HTTP requests to its own server only. */
export async function probeOwnRelay(address: string): Promise<ProbeAnswer> {
  const relay = secured(address);
  return healthAddressOf(relay).startsWith(`${location.origin}/`) ? probeRelay(relay) : 'none';
}
