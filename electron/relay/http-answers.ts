// What the relay says over plain HTTP: the built app, where it serves one, and whether it is well.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { sep } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { repairRequest } from '../../shared/invite/encoded-link.ts';
import { TOKEN_META } from '../../shared/invite/relay-address.ts';
import { answerForApp, newNonce, refuse } from '../security/app-answer.ts';
import { findAppFile, readAppFile } from '../security/app-files.ts';

const compress = promisify(gzip);
const WORTH_COMPRESSING = /^(?:text\/|application\/json|image\/svg|font\/ttf)/;
const SMALL = 1_024;

export interface Answerer {
  answer(request: IncomingMessage, response: ServerResponse): Promise<void>;
}

/** `app`: folder of the built page, or `null`. `health`: counts, and nothing that names anybody. `readiness`: of the store. */
export function createAnswerer(
  app: string | null,
  health: () => Readonly<Record<string, number>>,
  readiness: () => { readonly ready: boolean },
  hasToken: boolean,
): Answerer {
  /**
   * Hashed files stay in memory once asked for: a thousand guests who take one slowly share the same bytes. They are as
   * many as the build has.
   */
  const kept = new Map<string, Promise<Uint8Array<ArrayBuffer> | null>>();
  const compressed = new WeakMap<Uint8Array, Promise<Uint8Array>>();

  const read = (path: string): Promise<Uint8Array<ArrayBuffer> | null> => {
    if (hasToken && path.endsWith(`${sep}index.html`)) return readAppFile(path).then(withTokenMeta);
    if (!path.includes(`${sep}assets${sep}`)) return readAppFile(path);
    const reading = kept.get(path) ?? readAppFile(path);
    kept.set(path, reading);
    const forget = () => kept.delete(path);
    reading.then((bytes) => bytes ?? forget(), forget);
    return reading;
  };

  /** Brotli where the build has left a copy. Browsers accept it only over HTTPS and on localhost, so gzip is made here. */
  const encode = async (request: IncomingMessage, pathname: string, body: Uint8Array) => {
    const file = app && accepts(request, 'br') && findAppFile(app, pathname);
    const brotli = file && (await read(`${file.path}.br`));
    if (brotli) return { coding: 'br', bytes: brotli };
    if (!accepts(request, 'gzip')) return null;
    const gzipped = compressed.get(body) ?? compress(body);
    compressed.set(body, gzipped);
    return { coding: 'gzip', bytes: await gzipped };
  };

  return {
    answer: async (request, response) => {
      const pathname = (request.url ?? '').split(/[?#]/, 1)[0] ?? '';
      if (pathname === '/health' || pathname === '/ready') {
        const report = pathname === '/ready' ? readiness() : health();
        response.writeHead(report.ready === false ? 503 : 200, {
          'Content-Type': 'application/json',
          'Cache-Control': 'no-store',
        });
        response.end(`${JSON.stringify(report)}\n`);
        return;
      }
      // HAProxy checks health this way by default.
      if (request.method === 'OPTIONS') {
        response.writeHead(204, { Allow: 'GET, HEAD, OPTIONS' });
        response.end();
        return;
      }
      // Before anything that can fail, because an error's text may quote the address, and with it an invite's key.
      const repaired = app && repairRequest(request.url ?? '');
      if (repaired) {
        response.writeHead(302, {
          Location: repaired,
          'Cache-Control': 'no-store',
          'Referrer-Policy': 'no-referrer',
        });
        response.end();
        return;
      }
      const nonce = newNonce();
      const {
        status,
        headers: all,
        body,
      } = app ? await answerForApp(request.method ?? '', pathname, app, nonce, read) : refuse(404, nonce);
      const headers: Readonly<Record<string, string>> = {
        ...(isTrustworthy(request) ? all : withoutOpener(all)),
        ...(isPinnedPage(request.url ?? '', body) && {
          'Cache-Control': 'private, max-age=86400, no-transform',
        }),
      };
      const isCompressible =
        body.length > SMALL &&
        // Compressing the PDF engine takes longer than sending it to this same computer.
        (WORTH_COMPRESSING.test(headers['Content-Type'] ?? '') ||
          (pathname.endsWith('.wasm') && !/^(?:localhost|127\.)/.test(request.headers.host ?? '')));
      const encoded = isCompressible ? await encode(request, pathname, body) : null;
      const sent = encoded?.bytes ?? body;
      response.writeHead(status, {
        ...headers,
        ...(isCompressible && { Vary: 'Accept-Encoding' }),
        ...(encoded && { 'Content-Encoding': encoded.coding }),
        'Content-Length': sent.length,
      });
      response.end(request.method === 'HEAD' ? undefined : sent);
    },
  };
}

function withTokenMeta(page: Uint8Array | null): Uint8Array<ArrayBuffer> | null {
  const html =
    page && new TextDecoder().decode(page).replace('</head>', `<meta name="${TOKEN_META}"></head>`);
  return html === null ? null : new TextEncoder().encode(html);
}

function accepts({ headers }: IncomingMessage, coding: string): boolean {
  return String(headers['accept-encoding'] ?? '')
    .split(',')
    .map((entry) => entry.toLowerCase().replaceAll(' ', '').split(';q='))
    .some(([name, weight = '1']) => name === coding && Number(weight) > 0);
}

/**
 * The page, asked for by the name of its entry script. It may be cached, because another build has another name; that is how
 * a guest without a service worker opens the timer window after the host has left.
 */
function isPinnedPage(url: string, page: Uint8Array): boolean {
  const script = /^\/\?build=(assets\/[\w-]+\.js)$/.exec(url)?.[1];
  return script !== undefined && new TextDecoder().decode(page).includes(script);
}

/**
 * As a browser sees it (W3C Secure Contexts): over TLS, here or in front of a proxy, or on this computer. Anybody may claim
 * the proxy's header; it decides on nothing but one line in that one's own console.
 */
function isTrustworthy({ socket, headers }: IncomingMessage): boolean {
  const host = (headers.host ?? '').replace(/:\d+$/, '');
  return (
    'encrypted' in socket ||
    headers['x-forwarded-proto'] === 'https' ||
    /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])$/.test(host)
  );
}

/** Elsewhere Chromium ignores this header, and says so as an error in the console of each guest. */
function withoutOpener(headers: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const { 'Cross-Origin-Opener-Policy': _, ...others } = headers;
  return others;
}
