import type { App } from 'electron';

/** Wraps opening or saving, so that the Dock and the Windows jump list offer the `.quorum` files it handled. */
export function listingAsRecent<Rest extends unknown[], Outcome extends { readonly ok: boolean }>(
  app: Pick<App, 'addRecentDocument'>,
  handle: (path: string, ...rest: Rest) => Promise<Outcome>,
): typeof handle {
  return async (path, ...rest) => {
    const outcome = await handle(path, ...rest);
    if (outcome.ok && /\.quorum$/i.test(path)) app.addRecentDocument(path);
    return outcome;
  };
}
