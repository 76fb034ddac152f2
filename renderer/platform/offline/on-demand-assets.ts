/**
 * The PDF engine and its fonts, which are too large to precache. The match is the name of their cache, for the page and
 * the service worker alike.
 */
export const ON_DEMAND_ASSET = /assets\/typst[^/]*/;
