// Mail programs and link checkers percent-encode links, some of them several times over.

/** Stands before an invite in the Join page's address when its key has been sent to the server. */
export const EXPOSED = 'exposed/';

/** Decodes ASCII only, which is all that an invite has. */
export function decodePercents(text: string): string {
  return text.replace(/%(?:25)*([0-7][0-9a-f])/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

/**
 * Where to redirect a request whose `#` was encoded or dropped; `null` for any other. The address is relative, because a
 * proxy may serve the app from a folder.
 */
export function repairRequest(url: string): string | null {
  const plain = decodePercents(url);
  const invite = /[#/]join\/(v\d.*)/s.exec(plain)?.[1];
  const route = invite ? `/join/${EXPOSED}${invite}` : /^\/(?:index\.html)?#(\/.*)/s.exec(plain)?.[1];
  if (!route) return null;
  const depth = url.replace(/\?.*/s, '').split('/').slice(2).length;
  return `./${'../'.repeat(depth)}#${route.replace(/[?&].*/s, '').replace(/[^!-~]/g, '')}`;
}

/** The fragment of a link that kept its `#`, but not its slashes; `null` for any other. */
export function repairFragment(hash: string): string | null {
  const route = /^#\/(?:join|devices)\//;
  const plain = decodePercents(hash);
  return !route.test(hash) && route.test(plain) ? plain : null;
}
