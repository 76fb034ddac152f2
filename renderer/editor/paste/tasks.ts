// Tasks, as Confluence, Google Docs, GitHub, Notion and Word write them, become action items. Confluence says whose they are and
// when they are due. Other words are read afterwards (read-pasted.ts).

import type { Person } from '../../../shared/domain/meeting.ts';
import { findByName } from '../../../shared/domain/people/person-search.ts';
import { tickOf } from '../../../shared/grammar/markers.ts';

export function tasksAsActions(page: Document, people: readonly Person[]): void {
  for (const line of page.querySelectorAll('li, p, div[data-task-state]')) {
    if (line.closest('[data-action-item]')) continue;
    const done = stateOf(line);
    if (done === null) continue;
    const status = done ? 'done' : 'open';
    makeLine(page, line, { 'data-action-item': '', 'data-status': status, ...takeFacts(line, people) });
  }
  for (const decision of page.querySelectorAll('div[data-decision-state], li[data-decision-state]'))
    makeLine(page, decision, { 'data-decision': '' });
  for (const box of page.querySelectorAll('input')) box.remove();
}

/** Whether the task is done; `null`: it is none. */
function stateOf(line: Element): boolean | null {
  const state = line.getAttribute('data-task-state');
  if (state !== null) return state === 'DONE';
  if (line.hasAttribute('data-inline-task-id')) return line.classList.contains('checked');
  if (line.getAttribute('role') === 'checkbox') return line.getAttribute('aria-checked') === 'true';
  const box = line.querySelector('input[type="checkbox"]');
  // Its own box, and not that of a task below it.
  if (box && (box.closest('li') ?? box.closest('p')) === line) return box.hasAttribute('checked');
  const first = firstText(line);
  const typed = first && tickOf(first.data);
  // A tick without words is a value, as in a cell.
  if (!first || !typed || line.textContent.trim().length <= typed.length) return null;
  first.data = first.data.slice(typed.length);
  return typed.done;
}

/**
 * In Confluence a task is that of the first person whom it mentions, and due on the first date in it. Both go out of the words
 * where these can do without: a name before them, a date behind them.
 */
function takeFacts(line: Element, people: readonly Person[]): Readonly<Record<string, string>> {
  if (!line.matches('[data-inline-task-id], [data-task-state]')) return {};
  const own = (selector: string) =>
    [...line.querySelectorAll(selector)].find((part) => part.closest('li, [data-task-state]') === line);
  const [who, when] = [own('a.confluence-userlink, a.user-mention, [data-mention-id]'), own('[datetime]')];
  const person = who && findByName(people, (who.textContent ?? '').replace(/^@/, ''));
  const due = when?.getAttribute('datetime') ?? '';
  const words = ownWords(line);
  if (when && words.endsWith((when.textContent ?? '').trim())) when.remove();
  if (person && words.startsWith((who.textContent ?? '').trim())) who.remove();
  return { 'data-due': due, ...(person && { 'data-assignees': person.id }) };
}

/** Without those of the lines below it. */
function ownWords(line: Element): string {
  const copy = line.cloneNode(true) as Element;
  for (const part of copy.querySelectorAll(BLOCKS)) part.remove();
  return (copy.textContent ?? '').trim();
}

/** The text that the line begins with; `null` where it begins with something nested. */
function firstText(line: Element): Text | null {
  for (const child of line.childNodes) {
    if (child instanceof Text && child.data.trim() !== '') return child;
    if (!(child instanceof Element) || child.textContent?.trim() === '') continue;
    return child.matches(BLOCKS) ? null : firstText(child);
  }
  return null;
}

// i18n-ignore: a selector
const BLOCKS = 'ul, ol, table, pre, blockquote, hr, figure, [data-action-item]';

/** Its words as a line of their own; what is nested below it follows. */
function makeLine(page: Document, line: Element, attributes: Readonly<Record<string, string>>): void {
  const below = [...line.querySelectorAll(BLOCKS)].filter((part) => {
    const around = part.parentElement?.closest(BLOCKS);
    return !around || !line.contains(around);
  });
  for (const part of below) part.remove();
  for (const part of line.querySelectorAll('p, div')) {
    part.prepend(' ');
    part.append(' ');
  }
  const made = page.createElement('div');
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...inline(line));
  takePlace(page, line, [made, ...below]);
}

/** What it holds, without the blocks around it. */
function inline(element: Element): ChildNode[] {
  return [...element.childNodes].flatMap((child) =>
    child instanceof Element && /^(?:P|DIV|LABEL)$/.test(child.tagName) ? inline(child) : [child],
  );
}

/** An item of a list leaves it: what is before and after it stay lists. */
function takePlace(page: Document, line: Element, parts: readonly Element[]): void {
  const list = line.parentElement;
  if (!list || !/^(?:UL|OL)$/.test(list.tagName)) {
    line.replaceWith(...parts);
    return;
  }
  const before = page.createElement(list.tagName);
  while (list.firstChild && list.firstChild !== line) before.append(list.firstChild);
  line.remove();
  if (!isEmpty(before)) list.before(before);
  list.before(...parts);
  if (isEmpty(list)) list.remove();
}

function isEmpty(list: Element): boolean {
  return list.childElementCount === 0 && list.textContent?.trim() === '';
}
