// Word writes lists as paragraphs with `mso-list:l0 level2` and a typed bullet or number.

import { LIST_LABEL } from '../../../shared/text/list-numbers.ts';

export function wordLists(page: Document): void {
  for (const line of page.querySelectorAll('[data-style*="mso-list:"]')) {
    const level = /mso-list:[^;]*\blevel(\d)/.exec(line.getAttribute('data-style') ?? '')?.[1];
    if (level !== undefined && /^(?:P|H[1-6]|DIV|PRE)$/.test(line.tagName))
      addItem(page, line, Number(level));
  }
}

function addItem(page: Document, line: Element, level: number): void {
  const marks = [...line.querySelectorAll('[data-style*="mso-list:Ignore" i]')];
  const mark = marks
    .map((each) => each.textContent)
    .join('')
    .trim();
  for (const each of marks) each.remove();
  const tag = /\d|[a-z][.)]|^[IVX]+$/i.test(mark) ? 'ol' : 'ul';
  const before = line.previousElementSibling;
  let list = before?.hasAttribute('data-word-list') ? before : null;
  if (!list || (level === 1 && list.localName !== tag)) {
    list = newList(page, tag);
    line.before(list);
  }
  for (let depth = 1; depth < level && list.lastElementChild; depth++) {
    const held: Element = list.lastElementChild;
    const last: Element | undefined = [...held.children].findLast((child) =>
      child.hasAttribute('data-word-list'),
    );
    const nested: Element = last && (depth < level - 1 || last.localName === tag) ? last : newList(page, tag);
    held.append(nested);
    list = nested;
  }
  const item = page.createElement('li');
  item.setAttribute('aria-level', String(level));
  if (tag === 'ol') item.setAttribute(LIST_LABEL, mark.replace(/\s+/g, ' '));
  item.append(...line.childNodes);
  list.append(item);
  line.remove();
}

function newList(page: Document, tag: 'ol' | 'ul'): Element {
  const list = page.createElement(tag);
  list.setAttribute('data-word-list', '');
  return list;
}
