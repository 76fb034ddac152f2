// Lines that stood apart only by a style, or in elements that the editor does not know as blocks, stay apart.

import { rename, styleOf } from './elements.ts';

// i18n-ignore: a selector
const BLOCKS =
  'address, article, aside, center, dd, details, dl, dt, fieldset, figcaption, footer, form, header, legend, main, nav, section, summary';

export function keepLinesApart(page: Document): void {
  // Slack's.
  for (const gap of page.querySelectorAll('[data-stringify-type="paragraph-break"], .c-mrkdwn__br'))
    gap.replaceWith(page.createElement('br'));
  for (const block of page.querySelectorAll(`${BLOCKS}, figure`)) rename(block, 'div');
  for (const span of page.querySelectorAll('span[data-style]'))
    if (/(?:^|;)\s*display:\s*(?:block|flex|grid|list-item)/i.test(styleOf(span))) rename(span, 'div');
  const texts = page.createTreeWalker(page.body, NodeFilter.SHOW_TEXT);
  const broken: Text[] = [];
  while (texts.nextNode()) {
    const text = texts.currentNode as Text;
    if (text.data.includes('\n') && showsNewlines(text)) broken.push(text);
  }
  for (const text of broken)
    text.replaceWith(
      ...text.data
        .split('\n')
        .flatMap((line, index) => (index === 0 ? [line] : [page.createElement('br'), line])),
    );
}

/** Chats write a message as one text with `white-space: pre-wrap`. */
function showsNewlines(text: Text): boolean {
  if (
    text.parentElement?.closest('pre') ||
    /^(?:UL|OL|TABLE|TBODY|THEAD|TR)$/.test(text.parentElement?.tagName ?? '')
  )
    return false;
  const styled = text.parentElement?.closest('[data-style*="white-space"]');
  return styled ? /white-space(?:-collapse)?:\s*(?:pre|break-spaces)/i.test(styleOf(styled)) : false;
}
