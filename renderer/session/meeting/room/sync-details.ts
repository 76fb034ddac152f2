import type { SyncDetails } from '../../sync-types.ts';
import type { Connection } from './connection.ts';

/** Diagnostics for the Connection panel. */
export function detailsOf(connection: Connection | null): SyncDetails {
  if (!connection) return { digest: '', relays: [], counters: {}, dropped: [] };
  const { relays, dropped, digest, peers, forwarded } = connection.transport.state.getState();
  const { refused, ...counters } = connection.mesh?.counters() ?? { refused: {} };
  const directLinks = peers.filter(({ link, path }) => link === 'open' && path !== 'server').length;
  const refusals = Object.entries(refused).map(([what, times]) => [`refused: ${what}`, times]);
  return {
    digest,
    relays,
    counters: { directLinks, serverLink: Number(forwarded), ...counters, ...Object.fromEntries(refusals) },
    dropped,
  };
}
