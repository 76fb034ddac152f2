// A proxy whose login has expired may answer any request with its sign-in page and status 200.

/** No asset is a web page, so such a response is somebody else's. */
export function isWebPage(response: Response): boolean {
  return /html/i.test(response.headers.get('content-type') ?? '');
}

/** Rejects unless the asset comes. A cache may hold a web page or a redirect in its place, so it is requested again past the caches. */
export async function fetchAsset(path: string, init?: RequestInit): Promise<Response> {
  const reload = (): Promise<Response> => fetch(path, { ...init, cache: 'reload' });
  const first = fetch(path, init);
  const isSuspect = (response: Response): boolean =>
    response.ok ? isWebPage(response) : response.redirected;
  // A redirect to another origin rejects, as the page's content policy forbids it.
  const response = await (init?.cache
    ? first
    : first.then((got) => (isSuspect(got) ? reload() : got), reload));
  if (!response.ok) throw new Error(`${path} answered ${response.status}`);
  if (isWebPage(response)) throw new Error(`${path} answered with a web page`);
  return response;
}
