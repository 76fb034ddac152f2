// Pasted lists keep the numbers that they showed: a list that skips is split, and letters or "2.1" stay in the text.

import { LIST_LABEL, listLabels, numberOfLabel } from '../../../shared/text/list-numbers.ts';
import { LINE_SELECTOR } from '../nodes/attributes.ts';
import { attributesOf, rename } from './elements.ts';

/** Before anything is taken out of a list. */
export function labelItems(page: Document): void {
  for (const list of page.querySelectorAll('ol')) {
    const items = [...list.children].filter(({ tagName }) => tagName === 'LI');
    const labels = listLabels(attributesOf(list), items.map(attributesOf));
    for (const [index, item] of items.entries())
      item.setAttribute(LIST_LABEL, item.getAttribute(LIST_LABEL) ?? labels[index] ?? '');
  }
}

export function listsByLabel(page: Document): void {
  for (const list of [
    ...page.querySelectorAll('ol, ul[data-word-list], ul:has(> [data-list-label])'),
  ].reverse()) {
    const parts: Element[] = [];
    let item: Element | null = null;
    for (const child of [...list.childNodes]) {
      if (child instanceof HTMLLIElement) item = addItem(page, parts, child);
      // Google Docs puts a nested list beside its item.
      else if (item) item.append(child);
      else list.before(child);
    }
    list.replaceWith(...parts);
  }
}

function isWritten(label: string): boolean {
  return label !== '' && numberOfLabel(label) === null;
}

function labelAbove({ parentElement: list }: Element): string {
  const above = list?.parentElement?.matches('ol, ul') ? list.previousElementSibling : list?.closest('li');
  return above?.getAttribute(LIST_LABEL) ?? '';
}

/** Gives the element that holds the item's content. */
function addItem(page: Document, parts: Element[], item: Element): Element {
  const label = item.getAttribute(LIST_LABEL) ?? '';
  const number = numberOfLabel(label);
  const line = firstLine(page, item);
  if (isWritten(label)) line.prepend(`${label} `);
  // A line that keeps its label has no indent, so the level below it needs a list. "2.1.1" shows its level by itself.
  if (isWritten(label) && (/\d\.\d/.test(label) || !isWritten(labelAbove(item)))) {
    const block = rename(item, 'div');
    parts.push(block);
    return block;
  }
  let list = parts.at(-1);
  const continues =
    number === null
      ? list instanceof HTMLUListElement
      : list instanceof HTMLOListElement &&
        numberOfLabel(list.lastElementChild?.getAttribute(LIST_LABEL) ?? '') === number - 1;
  if (!list || !continues) {
    list = page.createElement(number === null ? 'ul' : 'ol');
    if (number !== null) list.setAttribute('start', String(number));
    parts.push(list);
  }
  list.append(item);
  return item;
}

/** An item has to begin with a paragraph; the editor would end the list at anything else, and lose the numbers after it. */
function firstLine(page: Document, parent: Element): Element {
  const first = [...parent.childNodes].find(
    (node) => node instanceof Element || (node instanceof Text && node.data.trim() !== ''),
  );
  if (!(first instanceof Element)) return parent;
  if (/^(?:P|H[1-6])$/.test(first.tagName)) return rename(first, 'p');
  if (first.tagName === 'DIV' && !first.matches(LINE_SELECTOR)) return firstLine(page, first);
  if (/^(?:DIV|UL|OL|TABLE|PRE|BLOCKQUOTE|HR|FIGURE)$/.test(first.tagName))
    return parent.insertBefore(page.createElement('p'), first);
  return first.querySelector('p, div, figure') ? firstLine(page, first) : parent;
}
