// A proxy whose login has expired may answer any request with its sign-in page and status 200.

/** No asset is a web page, so such a response is somebody else's. */
export function isWebPage(response: Response): boolean {
  return /html/i.test(response.headers.get('content-type') ?? '');
}

/** Rejects unless the asset comes. A web page may be from a cache, so it is requested again past the caches. */
export async function fetchAsset(path: string, init?: RequestInit): Promise<Response> {
  let response = await fetch(path, init);
  if (response.ok && isWebPage(response) && !init?.cache)
    response = await fetch(path, { ...init, cache: 'reload' });
  if (!response.ok) throw new Error(`${path} answered ${response.status}`);
  if (isWebPage(response)) throw new Error(`${path} answered with a web page`);
  return response;
}
