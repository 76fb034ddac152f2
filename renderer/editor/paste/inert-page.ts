// Parses a clipboard's HTML into a document that is never shown, and in which nothing runs, loads or styles anything.
// It holds the text that the writer saw, for the minutes and for Plan.

import { LimitError } from '../../../shared/base/limit-error.ts';
import { addressText, fieldText, formulaText } from '../../../shared/text/html-as-text.ts';
import { scriptText } from '../../../shared/text/scripts.ts';
import { readStyles, sheetsOf } from '../../../shared/text/style-sheets.ts';
import { applyStyles } from './apply-styles.ts';
import { attributesOf } from './elements.ts';

// i18n-ignore: a selector
const GONE =
  'script, style, title, template, noscript, source, datalist, rp, dialog:not([open]), br.Apple-interchange-newline';

/** Embedded pictures count. */
const LONGEST_HTML = 100_000_000;
const MOST_TAGS = 200_000;
const LONGEST_SHEETS = 2_000_000;

/** Throws `LimitError` for too much, before it is parsed. */
export function inertPage(html: string): Document {
  if (html.length > LONGEST_HTML || html.split('<', MOST_TAGS).length === MOST_TAGS)
    throw new LimitError('text');
  const sheets = sheetsOf(html);
  const styles = sheets.length > LONGEST_SHEETS ? null : readStyles(sheets);
  if (!styles?.isWhole) throw new LimitError('text');
  const page = new DOMParser().parseFromString(disarmed(html), 'text/html');
  for (const element of page.querySelectorAll(GONE)) element.remove();
  for (const element of page.querySelectorAll('[style]')) element.removeAttribute('style');
  applyStyles(page, styles.styleOf);
  unmarkableScriptsAsText(page);
  writeOut(page);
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

/** Code has no marks, and a mark does not nest: 2 to the 3⁴ would be 2³⁴. */
function unmarkableScriptsAsText(page: Document): void {
  for (const script of [...page.querySelectorAll('sup, sub')].reverse()) {
    const around = script.closest('pre') ?? script.parentElement?.closest('sup, sub');
    const text = script.textContent ?? '';
    if (around && (around.localName === 'pre' || around.textContent !== text))
      script.replaceWith(scriptText(text, script.localName === 'sup' ? 'superscript' : 'subscript'));
  }
}

/** Writes as text what only a tag or an attribute says. */
function writeOut(page: Document): void {
  for (const formula of page.querySelectorAll('math')) formula.replaceWith(formulaOf(formula));
  for (const field of page.querySelectorAll('input')) field.before(fieldText(attributesOf(field)));
  for (const menu of page.querySelectorAll('select'))
    menu.replaceWith(
      ` ${(menu.querySelector('[selected]') ?? menu.querySelector('option'))?.textContent ?? ''} `,
    );
  for (const link of page.querySelectorAll('a[href]')) {
    const href = link.getAttribute('href') ?? '';
    // Word's footnotes and bookmarks lead nowhere outside it. A browser may have put this page's address before them.
    const isBookmark =
      href.startsWith('#_') || (href.startsWith(`${location.origin}/`) && href.includes('#_'));
    const address = isBookmark ? '' : addressText(href, link.textContent);
    if (address !== null) link.replaceWith(...link.childNodes, address);
  }
  // Confluence's editor copies a date without its words.
  for (const date of page.querySelectorAll('[data-node-type="date"][data-timestamp]')) {
    const day = new Date(Number(date.getAttribute('data-timestamp'))).toJSON()?.slice(0, 10) ?? '';
    date.setAttribute('datetime', day);
    date.textContent ||= day;
  }
}

function formulaOf(node: Node): string {
  if (!(node instanceof Element)) return node.textContent?.trim() ?? '';
  return formulaText(node.localName, [...node.childNodes].filter(isPart).map(formulaOf));
}

function isPart(node: Node): boolean {
  return node instanceof Element || (node instanceof Text && node.data.trim() !== '');
}
