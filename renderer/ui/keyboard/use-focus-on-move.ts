import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useListen } from '../../stores/listen.ts';

/**
 * Keeps the focus in the row it is in when the row goes to another day or section, by whomever, and is made anew there. What only
 * changes its place gets the focus back from React.
 */
export function useFocusOnMove(table: RefObject<HTMLElement | null>): void {
  const last = useRef<{ readonly item: string; readonly cell: string } | null>(null);
  const note = ({ target }: FocusEvent) => {
    const cell = target instanceof HTMLElement && table.current?.contains(target) ? target : null;
    const item = cell?.closest<HTMLElement>('[data-item]')?.dataset.item;
    last.current = item === undefined ? null : { item, cell: cell?.dataset.cell ?? 'title' };
  };
  // A press on the empty page takes the focus away on purpose.
  const forget = () => {
    last.current = null;
  };
  useListen(document, { focusin: note });
  useListen(document, { pointerdown: forget }, { capture: true });
  useLayoutEffect(() => {
    if (last.current === null || document.activeElement !== document.body) return;
    const { item, cell } = last.current;
    const row = table.current?.querySelector(`[data-item="${CSS.escape(item)}"]`);
    row?.querySelector<HTMLElement>(`[data-cell="${cell}"]`)?.focus();
    row?.scrollIntoView({ block: 'nearest' });
  });
}
