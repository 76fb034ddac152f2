import { type FocusEvent, useEffect, useRef } from 'react';

/**
 * Knows which row of a long table has the focus. When that row goes, because it is done or filtered out, the one in its
 * place gets it: who works through a list by key stays in it.
 */
export function useFocusOnRemoval(rows: readonly unknown[]) {
  const body = useRef<HTMLTableSectionElement>(null);
  const held = useRef<{ readonly row: number; readonly cell: number } | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a row goes when there are other rows
  useEffect(() => {
    // Not at once: the key that was pressed would go on in what gets the focus.
    const frame = requestAnimationFrame(() => {
      if (!held.current || document.activeElement !== document.body) return;
      const { row, cell } = held.current;
      const places = [...(body.current?.rows ?? [])].flatMap(({ cells, dataset }) => {
        const control = cells[cell]?.querySelector<HTMLElement>('button, input, a');
        return control ? [{ control, row: Number(dataset.index) }] : [];
      });
      (places.find((place) => place.row >= row) ?? places.at(-1))?.control.focus();
    });
    return () => cancelAnimationFrame(frame);
  }, [rows]);
  return {
    /** Index of the row, which has to stay on the page. */
    focusedRow: () => held.current?.row ?? null,
    /** For the `tbody`; its rows say their index in `data-index`. */
    bodyProps: {
      ref: body,
      onFocus: ({ target }: FocusEvent) => {
        const cell = target.closest('td');
        const row = cell?.closest('tr')?.dataset.index;
        if (cell && row) held.current = { row: Number(row), cell: cell.cellIndex };
      },
      onBlur: () => {
        held.current = null;
      },
    },
  };
}
