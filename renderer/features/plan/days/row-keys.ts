// Keys of the agenda table: arrows go from a cell to its neighbour, with Shift they select, with Alt Shift they carry the
// row or all that is selected. A field that is being edited keeps its own arrows.

import type { KeyboardEvent, MouseEvent } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { STEP_KEYS, type Step } from '../../../session/meeting/agenda/move-target.ts';
import { shortcutKey } from '../../../ui/keyboard/bind-keys.ts';
import { IS_MAC } from '../../../ui/keyboard/shortcuts.ts';
import type { Select } from './use-selection.ts';

const STEPS: Readonly<Record<string, Step>> = {
  ...STEP_KEYS,
  PageUp: 'day-before',
  PageDown: 'day-after',
};

export interface RowActs {
  readonly select: Select;
  readonly step: (items: readonly ItemId[], step: Step) => void;
  readonly remove: (items: readonly ItemId[]) => void;
}

/** Handles a key pressed somewhere in the table; without `acts` it only walks. */
export function handleRowKey(event: KeyboardEvent<HTMLElement>, acts: RowActs | null): void {
  const target = event.target;
  if (!(target instanceof HTMLElement) || event.defaultPrevented) return;
  const item = itemAt(target);
  const isTyping = target instanceof HTMLInputElement;
  if (acts && item !== null && actOnRow(event, acts, item, isTyping)) {
    event.preventDefault();
    event.stopPropagation();
    return;
  }
  if (event.shiftKey || event.ctrlKey || event.metaKey || event.altKey || isTyping) return;
  const to = neighbour(event.currentTarget, target, event.key);
  if (!to) return;
  event.preventDefault();
  to.focus();
}

function itemAt(element: Element | null): ItemId | null {
  return (element?.closest<HTMLElement>('[data-item]')?.dataset.item as ItemId | undefined) ?? null;
}

function actOnRow(
  event: KeyboardEvent<HTMLElement>,
  { select, step, remove }: RowActs,
  item: ItemId,
  isTyping: boolean,
): boolean {
  const { key, shiftKey, altKey } = event;
  const isCtrl = event.ctrlKey || event.metaKey;
  const carry = STEPS[key];
  const selectsWord = IS_MAC && isTyping && (key === 'ArrowLeft' || key === 'ArrowRight');
  if (altKey && shiftKey && !isCtrl && carry && !selectsWord) {
    if (event.target instanceof HTMLInputElement) event.target.blur();
    step(select.groupOf(item), carry);
    return true;
  }
  if (isTyping || altKey) return false;
  const isSelected = select.groupOf(item).length > 1;
  if (isCtrl && !shiftKey && shortcutKey(event) === 'a') select.all(item);
  else if (isCtrl) return false;
  else if (shiftKey && (key === 'ArrowUp' || key === 'ArrowDown')) {
    const to = neighbour(event.currentTarget, event.target as HTMLElement, key);
    to?.focus();
    select.extend(itemAt(to) ?? item, item);
  } else if (key === 'Escape' && select.isAny()) select.clear();
  else if (key === 'Delete' && isSelected) remove(select.groupOf(item));
  else return false;
  return true;
}

function neighbour(table: HTMLElement, from: HTMLElement, key: string): HTMLElement | null {
  const cell = from.closest<HTMLElement>('[data-cell]');
  if (!cell) return null;
  const sideways = key === 'ArrowLeft' || key === 'ArrowRight';
  if (!sideways && key !== 'ArrowUp' && key !== 'ArrowDown') return null;
  const row = cell.closest('tr');
  const cells = sideways
    ? [...(row?.querySelectorAll<HTMLElement>('[data-cell]') ?? [])]
    : [...table.querySelectorAll<HTMLElement>(`[data-cell="${cell.dataset.cell}"]`)];
  const step = key === 'ArrowUp' || key === 'ArrowLeft' ? -1 : 1;
  return cells[cells.indexOf(cell) + step] ?? null;
}

/** Shift and a click anywhere in a row selects up to it, instead of what the cell does with a click. */
export function shiftClicks(select: Select) {
  const rowUnder = (event: MouseEvent) =>
    event.shiftKey && event.target instanceof Element && !(event.target instanceof HTMLInputElement)
      ? itemAt(event.target)
      : null;
  return {
    onPointerDownCapture: (event: MouseEvent) => {
      if (rowUnder(event) !== null) event.stopPropagation();
    },
    onMouseDownCapture: (event: MouseEvent) => {
      if (rowUnder(event) !== null) event.preventDefault();
    },
    onClickCapture: (event: MouseEvent) => {
      const item = rowUnder(event);
      // A key pressed on a button is a click of no button of the mouse.
      if (item === null || event.detail === 0) return;
      event.preventDefault();
      event.stopPropagation();
      select.extend(item, itemAt(document.activeElement) ?? undefined);
    },
  };
}

/** Back to the menu of an item, wherever the item went, when the menu or a dialog about it closes. */
export function focusMenu(item: ItemId): void {
  whenGivenBack(() => {
    const row = document.querySelector<HTMLElement>(`[data-item="${CSS.escape(item)}"]`);
    row?.querySelector<HTMLElement>('td:last-child button')?.focus();
    row?.scrollIntoView({ block: 'nearest' });
  });
}

/** To be called before items are deleted; what it returns puts the focus on the item that is there instead. */
export function focusBeside(items: readonly ItemId[]): () => void {
  const rows = [...document.querySelectorAll<HTMLElement>('[data-item]')];
  const isGone = (row: HTMLElement) => items.includes(row.dataset.item as ItemId);
  const at = rows.findLastIndex(isGone);
  const beside =
    rows.slice(at + 1).find((row) => !isGone(row)) ?? rows.slice(0, at).findLast((row) => !isGone(row));
  const focus = () => beside?.querySelector<HTMLElement>('[data-cell="title"]')?.focus();
  return () => whenGivenBack(focus);
}

/** A closing menu or dialog gives the focus back in the next frame, to what opened it: that may be gone. */
function whenGivenBack(focus: () => void): void {
  requestAnimationFrame(() => requestAnimationFrame(focus));
}
