const BULLET = /^\s*[•◦▪‣](?:\s+|$)/;

/** Some pages switch a list's bullets off and type their own. The editor's list would show both. */
export function dropTypedBullets(page: Document): void {
  for (const item of page.querySelectorAll('ul > li')) {
    const walker = page.createTreeWalker(item, NodeFilter.SHOW_TEXT);
    const next = (): Text | null => walker.nextNode() as Text | null;
    let text = next();
    while (text?.data.trim() === '') text = next();
    if (!text || !BULLET.test(text.data)) continue;
    text.data = text.data.replace(BULLET, '');
    // The bullet may have an element of its own, with the gap behind it.
    const after = text.data === '' ? next() : null;
    if (after) after.data = after.data.trimStart();
  }
}
