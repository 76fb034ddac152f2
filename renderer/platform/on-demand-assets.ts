/** The PDF engine and its fonts: too large to send to every guest, so a browser keeps them once it has used them. */
export const ON_DEMAND_ASSET = /assets\/typst[^/]*/;
