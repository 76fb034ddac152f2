// Parses a clipboard's HTML into a document that is never shown, and in which nothing runs, loads or styles anything.

import { marksOfCss, STYLE_TAGS } from '../../../shared/text/marks.ts';
import { scriptText } from '../../../shared/text/scripts.ts';
import { styleOf } from './elements.ts';

// i18n-ignore: a selector
const GONE = 'script, style, template, noscript, source, br.Apple-interchange-newline';

/** Hidden elements are removed, and styles that stand for marks become elements. */
export function inertPage(html: string): Document {
  const page = new DOMParser().parseFromString(disarmed(html), 'text/html');
  for (const element of page.querySelectorAll(GONE)) element.remove();
  for (const element of [...page.getElementsByTagName('o:p')])
    if (element.textContent?.trim() === '') element.remove();
  for (const element of page.querySelectorAll('[style]')) element.removeAttribute('style');
  for (const element of page.querySelectorAll('[data-style]')) if (isHidden(element)) element.remove();
  unmarkableScriptsAsText(page);
  for (const styled of page.querySelectorAll('[data-style]')) marksOfStyle(page, styled);
  return page;
}

/** The bytes of an embedded picture are matched first, because they can end in "/onA=". */
const ACTIVE_ATTRIBUTE = /"data:image\/\w+;base64,[\w+/]*=*"|(?<=[\s"'/])(style|on\w+)(?=\s*=)/gi;

/**
 * Without what the content policy would refuse, and report, already while it is parsed: styles, handlers, other addresses for
 * the page. A tag ends where its last quotation does.
 */
function disarmed(html: string): string {
  return html
    .replace(/<style[\s\S]*?(?:<\/style\s*>|$)/gi, '')
    .replace(/<(?:base|meta|link)\b(?:[^>"']|"[^"]*"|'[^']*')*>?/gi, '')
    .replace(/<[a-z](?:[^>"']|"[^"]*"|'[^']*')*/gi, (tag) =>
      tag.replace(ACTIVE_ATTRIBUTE, (all, name?: string) => (name ? `data-${name}` : all)),
    );
}

function isHidden(element: Element): boolean {
  return /(?:^|;)\s*(?:display:\s*none|mso-hide:\s*all)/i.test(styleOf(element));
}

/** Pages that write marks as styles (Google's, for one), and wrap all of it in a `b` that is not bold. */
function marksOfStyle(page: Document, element: Element): void {
  const style = styleOf(element);
  if (element.tagName === 'B' && /font-weight:\s*(?:normal|400)/i.test(style)) {
    element.replaceWith(...element.childNodes);
    return;
  }
  if (element.tagName !== 'SPAN' && element.tagName !== 'FONT') return;
  for (const name of marksOfCss(style)) {
    const mark = page.createElement(STYLE_TAGS[name]);
    mark.append(...element.childNodes);
    element.append(mark);
  }
}

/** Code has no marks, and a mark does not nest: 2 to the 3⁴ would be 2³⁴. */
function unmarkableScriptsAsText(page: Document): void {
  for (const script of [...page.querySelectorAll('sup, sub')].reverse()) {
    const around = script.closest('pre') ?? script.parentElement?.closest('sup, sub');
    const text = script.textContent ?? '';
    if (around && (around.localName === 'pre' || around.textContent !== text))
      script.replaceWith(scriptText(text, script.localName === 'sup' ? 'superscript' : 'subscript'));
  }
}
