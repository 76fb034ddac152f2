// Inside y-webrtc, and nowhere else, replaces simple-peer and lib0's WebSocket client with adapters to our own connections.
// The package itself is not edited.
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const ROOT = fileURLToPath(new URL('..', import.meta.url));

export const REPLACED: readonly string[] = ['simple-peer/simplepeer.min.js', 'lib0/websocket'];
export const ADAPTERS = 'renderer/sync/direct/y-webrtc-adapters.ts';

/** The version whose internals the adapters are written for. */
export const Y_WEBRTC_VERSION = '10.3.0';

export function yWebrtcTransport(): Plugin {
  return {
    name: 'quorum:y-webrtc-transport',
    enforce: 'pre',
    resolveId(source, importer) {
      return REPLACED.includes(source) &&
        importer &&
        /\/y-webrtc\/(?:src|dist)\//.test(normalizePath(importer))
        ? normalizePath(ROOT + ADAPTERS)
        : null;
    },
  };
}
