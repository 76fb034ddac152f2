// A link that shows an address leads there.

import type { Run } from './runs.ts';
import { safeHref } from './safe-href.ts';

/** What people type for an address: "example.org" and "mara@example.org" are understood. */
export function readAddress(text: string): string | null {
  const address = text.trim();
  if (/^[^\s@/:]+@[^\s@/:]+\.[^\s@/:]+$/.test(address)) return safeHref(`mailto:${address}`);
  return (
    safeHref(address) ??
    (/^[\w-]+(\.[\w-]+)+(?:[/?#:]|$)/.test(address) ? safeHref(`https://${address}`) : null)
  );
}

/** Only endings that no common file has: "plan.md" is a name. */
const HOST =
  /^(?:www\.\S+|[\w.+@-]+\.(?:com|org|net|edu|gov|info|eu|at|be|ca|ch|de|es|fr|io|it|nl|uk)(?:[/?#]\S*)?)$/;

/** Whether the words can only be an address, and are not a shortened form of `href`. */
function isWholeAddress(text: string, href: string): boolean {
  if (/…|\.{3}/.test(text)) return false;
  return /^https?:\/\/\S*$/i.test(text) || (HOST.test(text) && !shortens(text, href));
}

/** "example.org/2026" for "https://docs.example.org/2026/plan". */
function shortens(text: string, href: string): boolean {
  const bare = (address: string) =>
    `.${address
      .toLowerCase()
      .replace(/^(?:https?:\/\/|mailto:)?(?:www\.)?|\/$/g, '')
      .replace(/[?#]/g, '/')}/`;
  const at = bare(href).indexOf(bare(text));
  return at >= 0 && at < bare(href).indexOf('/');
}

/** Whether the words of a link are an address rather than a name for one. */
export function showsAddress(text: string, href: string): boolean {
  return isWholeAddress(text, href) || spells(text, href);
}

/** Where a link leads that shows the address `text`, and has led to `href`. `null`: it is no address. */
export function hrefShownBy(text: string, href: string): string | null {
  return spells(text, href) ? href : readAddress(text);
}

/** Also holds after a merge, and for links from elsewhere. Formatting can cut one link into several runs. */
export function withShownAddresses(runs: readonly Run[]): readonly Run[] {
  let fixed = runs;
  for (let from = 0, to = 0; from < runs.length; from = to = to + 1) {
    let text = '';
    while (runs[to]?.formats.link) text += runs[to++]?.text;
    const { href = '' }: { href?: string } = runs[from]?.formats.link ?? {};
    const shown = isWholeAddress(text, href) && hrefShownBy(text, href);
    if (!shown) continue;
    fixed = fixed.map((run, i) =>
      i >= from && i < to ? { ...run, formats: { ...run.formats, link: { href: shown } } } : run,
    );
  }
  return fixed;
}

/** But for the scheme, escapes and what ends a sentence. */
function spells(text: string, href: string): boolean {
  const plain = (address: string) =>
    address.replace(/(?:%[0-9a-f]{2})+/gi, unescaped).replace(/[/.,;:]{1,3}$/, '');
  return [href, href.replace(/^(?:https?:\/\/|mailto:)/i, '')].some((form) => plain(form) === plain(text));
}

function unescaped(escapes: string): string {
  try {
    return decodeURI(escapes);
  } catch {
    return escapes;
  }
}
