// The service worker of release c126677e, which browsers still have installed. Frozen.

import { matchPrecache, type PrecacheEntry, precacheAndRoute } from 'workbox-precaching';
import { NavigationRoute, registerRoute } from 'workbox-routing';

const ON_DEMAND_ASSET = /assets\/typst[^/]*/;

/** Every file of this build, from the build. */
const files: PrecacheEntry[] = import.meta.env.QUORUM_FILES;
const PAGE = 'index.html';
const PATIENCE_MS = 3_000;

/**
 * The server's page goes first, so that a new build is seen at once. The kept one belongs to the kept files: it is only
 * ever taken with them.
 */
async function answerWithPage({ request }: { request: Request }): Promise<Response> {
  const tooLong = new Promise<null>((resolve) => {
    setTimeout(resolve, PATIENCE_MS, null);
  });
  const answer = await Promise.race([fetch(request).catch(() => null), tooLong]);
  // A proxy whose server is away says so itself. What it asks for else, a login for instance, is for the user to see.
  if (answer && answer.status < 500) return answer;
  return (await matchPrecache(PAGE)) ?? answer ?? Response.error();
}

/** One cache for each on-demand file or folder of this build. Their names change with their content. */
const onDemand: readonly string[] = import.meta.env.QUORUM_ON_DEMAND;

async function cacheFirst({ request }: { request: Request }): Promise<Response> {
  const cache = await caches.open(ON_DEMAND_ASSET.exec(request.url)?.[0] ?? '');
  const kept = await cache.match(request);
  if (kept) return kept;
  const response = await fetch(request);
  // A full disk must not fail the export.
  if (response.ok) await cache.put(request, response.clone()).catch(console.warn);
  return response;
}

addEventListener('activate', async () => {
  for (const name of await caches.keys()) {
    if (ON_DEMAND_ASSET.test(name) && !onDemand.includes(name)) await caches.delete(name);
  }
});
registerRoute(ON_DEMAND_ASSET, cacheFirst);
// First, or the kept page would be taken for the address of the folder.
registerRoute(new NavigationRoute(answerWithPage, { allowlist: [/\/(?:index\.html)?(?:\?|$)/] }));
precacheAndRoute(files);
