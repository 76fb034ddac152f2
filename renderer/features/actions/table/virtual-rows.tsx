// The body of a long table: only the rows in sight are on the page, and the one that has the focus. For screen readers the
// table says how many there are (`aria-rowcount`), each row which it is.

import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual';
import type { ReactNode } from 'react';
import { useIsPrinting } from '../../../stores/printing.ts';
import { useRegister } from '../register-context.ts';
import { useFocusOnRemoval } from './use-focus-on-removal.ts';

export function VirtualRows<Row>(props: {
  readonly rows: readonly Row[];
  readonly keyOf: (row: Row) => string;
  readonly columns: number;
  /** What the table scrolls in; `null` until it is there. */
  readonly scroller: HTMLElement | null;
  readonly classOf?: ((row: Row) => string | undefined) | undefined;
  /** Renders the cells of a row. */
  readonly children: (row: Row) => ReactNode;
}) {
  const { rows, keyOf, scroller } = props;
  const { isReport } = useRegister();
  const { focusedRow, bodyProps } = useFocusOnRemoval(rows);
  const list = useVirtualizer<HTMLElement, HTMLTableRowElement>({
    count: rows.length,
    getScrollElement: () => scroller,
    // Pixels, before a row is measured: in the report most have a second line.
    estimateSize: () => (isReport ? 49 : 37),
    overscan: 6,
    getItemKey: (index) => {
      const row = rows[index];
      return row === undefined ? index : keyOf(row);
    },
    rangeExtractor: (range) => {
      const shown = defaultRangeExtractor(range);
      const held = focusedRow();
      if (held === null || held >= rows.length || shown.includes(held)) return shown;
      return [...shown, held].sort((a, b) => a - b);
    },
  });
  const isPrinting = useIsPrinting();
  const inSight = list.getVirtualItems();
  const shown = isPrinting ? list.measurementsCache.slice() : inSight;
  const gap = (height: number, key: string) =>
    height > 0 && (
      <tr key={key} aria-hidden>
        <td colSpan={props.columns} style={{ height, padding: 0, border: 0 }} />
      </tr>
    );
  return (
    <tbody {...bodyProps}>
      {shown.flatMap((item, i) => {
        const row = rows[item.index];
        if (row === undefined) return [];
        return [
          gap(item.start - (shown[i - 1]?.end ?? 0), `before-${item.key}`),
          <tr
            key={item.key}
            ref={isPrinting ? null : list.measureElement}
            data-index={item.index}
            aria-rowindex={item.index + 2}
            className={props.classOf?.(row)}
          >
            {props.children(row)}
          </tr>,
        ];
      })}
      {gap(list.getTotalSize() - (shown.at(-1)?.end ?? 0), 'after')}
    </tbody>
  );
}
