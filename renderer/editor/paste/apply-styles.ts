// Gives each pasted element its whole style. What that hides is removed, and what it marks gets an element for the mark.

import { isStruck, marksOfCss, STYLE_TAGS } from '../../../shared/text/marks.ts';
import type { StyleOf } from '../../../shared/text/style-sheets.ts';
import { fontOf, inFont } from '../../../shared/text/symbol-fonts.ts';
import { type Ink, inkOf, PLAIN_INK, trackedChange, unseenAs } from '../../../shared/text/unseen-html.ts';
import { attributesOf, rename, styleOf, wrap } from './elements.ts';

interface Look extends Ink {
  readonly font: string;
  readonly isUpperCase: boolean;
  /** Collects the text that has no color. */
  readonly clear: Text[];
  readonly isStruck: boolean;
}

export function applyStyles(page: Document, cascade: StyleOf): void {
  // All are matched before any is moved, since a selector may count its siblings.
  for (const element of [page.body, ...page.body.querySelectorAll('*')]) {
    const style = cascade(element.localName, attributesOf(element), (selector) => matches(element, selector));
    if (style !== '') element.setAttribute('data-style', style);
  }
  const clear: Text[] = [];
  showChildren(page.body, { ...PLAIN_INK, isStruck: false, font: '', isUpperCase: false, clear });
  // Where all of it is clear, it lay over a picture of the same words, as in a PDF viewer.
  const size = (nodes: readonly Node[]): number =>
    nodes
      .map((node) => node.textContent)
      .join('')
      .replace(/\s/g, '').length;
  if (clear.length > 0 && size(clear) < size([page.body])) for (const text of clear) text.data = ' ';
}

function matches(element: Element, selector: string): boolean {
  try {
    // `:has` would search the page for each element.
    return !selector.includes(':has(') && element.matches(selector);
  } catch {
    // A browser skips a selector that it does not know, too.
    return false;
  }
}

/** Returns whether a tracked deletion was taken out. */
function showChildren(parent: Element, look: Look): boolean {
  let hasDeletion = false;
  for (const child of [...parent.childNodes]) {
    if (child instanceof Element) hasDeletion = show(child, look) || hasDeletion;
    else if (!(child instanceof Text) || (child.data.trim() === '' && !look.isStruck)) continue;
    else if (look.isInvisible || look.hasNoSize) child.replaceWith(' ');
    else {
      const text = inFont(child.data, look.font);
      child.data = look.isUpperCase ? text.toUpperCase() : text;
      if (look.isClear && !look.isPainted) look.clear.push(child);
      else if (look.isStruck && (child.data.trim() !== '' || child.data === ' ')) wrap(child, 's');
    }
  }
  return hasDeletion;
}

function show(element: Element, around: Look): boolean {
  const [tag, attrs, style] = [element.localName, attributesOf(element), styleOf(element)];
  const change = trackedChange(tag, attrs);
  if (unseenAs(tag, attrs, style) || (tag === 'o:p' && element.textContent.trim() === '')) {
    element.remove();
    return change === 'del';
  }
  if (tag === 'details' && attrs.open === undefined)
    element.replaceChildren([...element.children].find((child) => child.localName === 'summary') ?? '');
  const hasDeletion = showChildren(element, {
    font: fontOf(style, attrs.face) ?? around.font,
    isUpperCase: /text-transform:/i.test(style) ? /text-transform:upper/i.test(style) : around.isUpperCase,
    ...inkOf(tag, attrs, style, around),
    clear: around.clear,
    isStruck: around.isStruck || isStruck(tag, style),
  });
  if (hasDeletion && /^(?:p|li|h\d)$/.test(tag) && isEmptied(element)) element.remove();
  // Google Docs wraps what is copied in a `b` that is not bold. Struck text has its own element by now.
  else if (
    change ||
    /^(?:s|del|strike)$/.test(tag) ||
    (tag === 'b' && /font-weight:(?:normal|400)/i.test(style))
  )
    rename(element, 'span');
  else if (tag === 'span' || tag === 'font')
    for (const name of marksOfCss(style).filter((mark) => mark !== 'strike')) {
      const mark = element.ownerDocument.createElement(STYLE_TAGS[name]);
      mark.append(...element.childNodes);
      element.append(mark);
    }
  return hasDeletion;
}

/** Whether nothing is left of a line but the number that Word wrote before it. */
function isEmptied(line: Element): boolean {
  const number = line.querySelector('[data-style*="mso-list:Ignore" i]')?.textContent ?? '';
  return line.textContent.trim() === number.trim() && !line.querySelector('img');
}
