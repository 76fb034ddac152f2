/**
 * What a page of the app may load and reach: its own files, the relays of its invites, and nothing else. The nonce is for the few style elements
 * that a library adds at run time (React Aria reads it from the page); without one, none of them is let through.
 */
export function contentSecurityPolicy(nonce?: string): string {
  const styles = nonce === undefined ? "'self'" : `'self' 'nonce-${nonce}'`;
  return [
    "default-src 'none'",
    "script-src 'self'",
    `style-src ${styles}`,
    "img-src 'self' blob: data:",
    "font-src 'self'",
    "manifest-src 'self'",
    // Any relay's WebSocket, because only the invite knows which: in the desktop app requests.ts narrows it to those.
    "connect-src 'self' ws: wss:",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "object-src 'none'",
  ].join('; ');
}

/** Tells the page its nonce, where React Aria and Vite look for it. The nonce is base64url, so it needs no escaping. */
export function withNonce(html: string, nonce: string): string {
  return html.replace(/<head(?:\s[^>]*)?>/i, (head) => `${head}<meta property="csp-nonce" nonce="${nonce}">`);
}

/** The script of the worker that typesets PDFs. A worker has the policy that its script was served with. */
export const EXPORT_WORKER_PATH = /^\/assets\/export-worker-[\w-]+\.js$/;

/** That worker alone may compile WebAssembly. It evaluates no strings, and reaches only the app's own files. */
export const EXPORT_WORKER_POLICY =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'";
