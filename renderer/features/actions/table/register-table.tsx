// The table of a register without groups, with only the rows in sight on the page.

import { type ReactNode, useState } from 'react';
import { redactLines } from '../../../../shared/publish/gate/rows.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { usePrinted } from '../../../stores/printing.ts';
import styles from '../actions-view.module.css';
import table from './register-table.module.css';
import { VirtualRows } from './virtual-rows.tsx';

export interface Head {
  readonly name: string;
  /** Of the column. */
  readonly width?: string | undefined;
  /** For those who do not see the table. */
  readonly isHidden?: boolean;
}

export function RegisterTable<Row extends { readonly key: string; readonly confidential?: boolean }>(props: {
  readonly heads: readonly Head[];
  readonly rows: readonly Row[];
  /** Stands here when there are no rows. */
  readonly empty: ReactNode;
  /** What no longer holds is struck out. */
  readonly isOver: (row: Row) => boolean;
  /** Renders the cells of a row. */
  readonly children: (row: Row) => ReactNode;
}) {
  const { heads } = props;
  const meetings = useRegisters()?.registers ?? [];
  const [rows, printed] = usePrinted(props.rows, (all) => redactLines(all, meetings));
  const [scroller, setScroller] = useState<HTMLDivElement | null>(null);
  return (
    <div ref={setScroller} className={styles.scroller} {...printed}>
      {rows.length === 0 ? (
        props.empty
      ) : (
        <table className={table.table} aria-rowcount={rows.length + 1}>
          <thead>
            <tr aria-rowindex={1}>
              {heads.map(({ name, width, isHidden }) => (
                <th key={name} scope="col" className={width}>
                  {isHidden ? <span className="visually-hidden">{name}</span> : name}
                </th>
              ))}
            </tr>
          </thead>
          <VirtualRows
            rows={rows}
            columns={heads.length}
            scroller={scroller}
            keyOf={({ key }) => key}
            classOf={(row) => (props.isOver(row) ? table.over : undefined)}
          >
            {props.children}
          </VirtualRows>
        </table>
      )}
    </div>
  );
}
