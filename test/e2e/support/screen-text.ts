// Checks of the text on a screen. Both run in the page.

/** Words of plain ASCII letters, on screen or read out by a screen reader. The pseudo-locale has none. */
export function plainWords(allowed: readonly string[]): string[] {
  const texts = [document.title];
  for (const element of document.body.querySelectorAll('*')) {
    if (!element.checkVisibility() || element.closest('[translate=no]:not(.ProseMirror)')) continue;
    // React Aria translates its own announcements, and has no pseudo-locale.
    if (element.closest('[data-live-announcer]')) continue;
    for (const name of ['aria-label', 'aria-description', 'aria-valuetext', 'title', 'alt', 'placeholder'])
      texts.push(element.getAttribute(name) ?? '');
    for (const part of ['::before', '::after'])
      texts.push(/^"(.*)"/.exec(getComputedStyle(element, part).content)?.[1] ?? '');
    for (const node of element.childNodes) if (node instanceof Text) texts.push(node.data);
  }
  // Addresses, file names and time zone ids.
  const technical = /\S*(\w[/@_]\w|\.\w|:\/\/)\S*/g;
  const isPlain = (word: string) => /^(?=.*[aeiou])[A-Za-z]{2,}$/.test(word) && !allowed.includes(word);
  return [...new Set(texts)].filter((text) =>
    text
      .replace(technical, '')
      .match(/\p{L}+/gu)
      ?.some(isPlain),
  );
}

/** Messages that are cut off, or spill out of their control or the window. What users wrote may end in an ellipsis. */
export function clippedText(): string[] {
  const clipped = new Set<string>();
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const text = node.textContent?.trim() ?? '';
    const isMessage = /åå|éé|îî|öö|ûû/.test(text);
    if (!isMessage || !node.parentElement?.checkVisibility({ visibilityProperty: true })) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const rect = range.getBoundingClientRect();
    let isCut = false;
    // A callout may hang out of its table cell, as long as nothing clips it.
    const floats = getComputedStyle(node.parentElement).position === 'absolute';
    for (let box: HTMLElement | null = node.parentElement; box; box = box.parentElement) {
      const { overflowX, overflowY, position, display, textOverflow } = getComputedStyle(box);
      if (display === 'contents' || display === 'inline') continue;
      const { left, right, top, bottom, width } = box.getBoundingClientRect();
      const isForScreenReaders = width <= 1 && /absolute|fixed/.test(position);
      // What users write may be shortened. So may the review's title, which is stored like any other.
      const isOwn = /[àèìòù]|Review of action items/.test(box.textContent);
      if (isForScreenReaders || (textOverflow === 'ellipsis' && isOwn)) {
        isCut = false;
        break;
      }
      const scrolls = /auto|scroll/.test(overflowY);
      const isWider = rect.left < left - 1 || rect.right > right + 1;
      const isTaller = rect.top < top - 4 || rect.bottom > bottom + 4;
      if (scrolls) isCut ||= isWider && !node.parentElement.closest('table');
      else if (box === document.body) isCut ||= isWider;
      else if (overflowX !== 'visible' || (!floats && box.matches('button, a, th, td, [role=columnheader]')))
        isCut ||= isWider || isTaller;
      if (scrolls || position === 'fixed') break;
    }
    if (isCut) clipped.add(text);
  }
  return [...clipped];
}
