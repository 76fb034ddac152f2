// Stands between a browser's pages and the server they came from, so that the app also opens while that is away. Built by
// itself (build/vite.offline.config.ts); keep-app.ts puts it in its place.

import { addPlugins, matchPrecache, type PrecacheEntry, precacheAndRoute } from 'workbox-precaching';
import { NavigationRoute, registerRoute } from 'workbox-routing';
import { createBuildCheck } from './build-check.ts';
import { fetchAsset, isWebPage } from './fetch-asset.ts';
import { onNoticeClick } from './notice-click.ts';
import { ON_DEMAND_ASSET } from './on-demand-assets.ts';

declare function skipWaiting(): Promise<void>;
declare const clients: { claim(): Promise<void> };

/** Every file of this build, from the build. */
const files: PrecacheEntry[] = import.meta.env.QUORUM_FILES;
const build = createBuildCheck(import.meta.env.QUORUM_BUILD, new URL('.', location.href));
const NETWORK_SIGN_IN = 511;
const PAGE = 'index.html';
const PATIENCE_MS = 3_000;

/**
 * The server's page goes first, so that a new build is seen at once. A new build also puts itself in place of the kept page
 * (keep-app.ts), so that falling back never goes to an older one.
 */
async function answerWithPage({ request }: { request: Request }): Promise<Response> {
  const { pathname, searchParams } = new URL(request.url);
  const isApp = [PAGE, '.'].some((path) => new URL(path, location.href).pathname === pathname);
  const asked = isApp && searchParams.has('offline') && (await matchPrecache(PAGE));
  if (asked) return asked;
  const tooLong = new Promise<null>((resolve) => {
    setTimeout(resolve, PATIENCE_MS, null);
  });
  const answer = await Promise.race([fetch(request).catch(() => null), tooLong]);
  // A proxy whose server is away answers itself, with 404 if it has dropped the route. A login or a redirect is for the user to see.
  const isAway =
    !answer || (answer.status === 404 ? isApp : answer.status >= 500 && answer.status !== NETWORK_SIGN_IN);
  if (!isAway) return answer;
  return (await matchPrecache(PAGE)) ?? answer ?? Response.error();
}

interface RouteRequest {
  readonly request: Request;
  readonly event: { waitUntil(work: Promise<unknown>): void };
}

/** One cache for each on-demand file or folder of this build. Their names change with their content. */
const onDemand: readonly string[] = import.meta.env.QUORUM_ON_DEMAND;

async function cacheFirst({ request, event }: RouteRequest): Promise<Response> {
  const cache = await caches.open(ON_DEMAND_ASSET.exec(request.url)?.[0] ?? '');
  const kept = await cache.match(request);
  // A tab with an earlier release still stores whatever it gets.
  if (kept && !isWebPage(kept)) return kept;
  const response = await fetchAsset(request.url).catch(() => null);
  if (!response) return Response.error();
  const storing = build.verified(request.url, response.clone()).then((file) => cache.put(request, file));
  // A full disk must not fail the export.
  event.waitUntil(storing.catch(console.warn));
  return response;
}

/** Releases up to 0.5.0 stored files unchecked, and a cache passes from build to build while its name stays. */
async function dropWrongFiles(): Promise<void> {
  for (const name of onDemand) {
    const cache = await caches.open(name);
    for (const request of await cache.keys()) {
      const kept = await cache.match(request);
      if (kept && !(await build.matches(request.url, kept).catch(() => false))) await cache.delete(request);
    }
  }
}

// Installing checks both what it downloads and what it takes over from the previous build.
addPlugins([
  {
    cachedResponseWillBeUsed: async ({ event, request, cachedResponse: kept }) =>
      event.type !== 'install' || (kept && (await build.matches(request.url, kept).catch(() => false)))
        ? kept
        : null,
    fetchDidSucceed: async ({ event, request, response }) =>
      event.type === 'install' ? build.verified(request.url, response) : response,
  },
]);
addEventListener('install', (event) => (event as Event & RouteRequest['event']).waitUntil(dropWrongFiles()));

// A reload does not release the previous worker, so waiting for that would keep the old release for as long as a tab is open.
addEventListener('install', () => void skipWaiting());
addEventListener('message', ({ data }) => data === 'skip-waiting' && void skipWaiting());
addEventListener('notificationclick', onNoticeClick);
addEventListener('activate', async () => {
  await clients.claim();
  for (const name of await caches.keys()) {
    if (ON_DEMAND_ASSET.test(name) && !onDemand.includes(name)) await caches.delete(name);
  }
});
registerRoute(({ request }) => ON_DEMAND_ASSET.test(request.url) && request.cache !== 'reload', cacheFirst);
// First, or the kept page would be taken for the address of the folder.
registerRoute(new NavigationRoute(answerWithPage, { allowlist: [/\/(?:index\.html)?(?:\?|$)/] }));
precacheAndRoute(files);
