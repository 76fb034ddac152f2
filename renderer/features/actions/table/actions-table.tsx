// The action items in groups, sorted by a press on a column's name. Every cell is edited where it stands.

import { ArrowDown, ArrowUp } from 'lucide-react';
import { useCallback, useMemo } from 'react';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { redactGroups } from '../../../../shared/publish/gate/rows.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { usePrinted } from '../../../stores/printing.ts';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { cx } from '../../../ui/cx.ts';
import type { ActionEntry } from '../model/action-entry.ts';
import type { ActionGroup, Column, Order } from '../model/arrange-actions.ts';
import { useRegister } from '../register-context.ts';
import { ActionRow } from './action-row.tsx';
import styles from './register-table.module.css';
import type { ActionsState } from './use-actions.ts';
import { VirtualRows } from './virtual-rows.tsx';

const COLUMNS: readonly (readonly [Column, name: MessageKey, width: string | undefined])[] = [
  ['text', 'actions.task', undefined],
  ['who', 'actions.assignedTo', styles.who],
  ['due', 'actions.due', styles.when],
  ['from', 'actions.from', styles.place],
  ['status', 'actions.status', styles.state],
];

type Row = { readonly group: ActionGroup; readonly entry: ActionEntry | null };

export function ActionsTable(props: {
  readonly state: ActionsState;
  readonly order: Order;
  readonly onOrder: (order: Order) => void;
  readonly scroller: HTMLElement | null;
}) {
  const { state, order, onOrder } = props;
  const meetings = useRegisters()?.registers ?? [];
  const [groups, printed] = usePrinted(state.groups, (all) => redactGroups(all, meetings));
  const { shown, selected, select, chosen, choose } = state;
  const { isReport } = useRegister();
  const rows = useMemo<readonly Row[]>(
    () =>
      groups.flatMap((group) => [
        { group, entry: null },
        ...group.actions.map((entry) => ({ group, entry })),
      ]),
    [groups],
  );
  const keys = useMemo(() => selected.map(({ key }) => key), [selected]);
  const free = useMemo(() => shown.filter(({ later }) => !later), [shown]);
  const onSelect = useCallback(
    (key: string, on: boolean) => select(on ? [...keys, key] : keys.filter((one) => one !== key)),
    [select, keys],
  );
  const onToggle = useCallback(
    (key: string) => choose(key === chosen?.key ? null : key),
    [choose, chosen?.key],
  );
  return (
    <table
      className={cx(styles.table, keys.length > 0 && styles.selecting)}
      aria-rowcount={rows.length + 1}
      {...printed}
    >
      <thead>
        <tr aria-rowindex={1}>
          <th scope="col" className={styles.box}>
            <Checkbox
              label={t('actions.selectAll')}
              hideLabel
              checked={keys.length > 0 && keys.length === free.length}
              indeterminate={keys.length > 0 && keys.length < free.length}
              onChange={(on) => select(on ? free.map(({ key }) => key) : [])}
            />
          </th>
          <th scope="col" className={styles.tick}>
            <span className="visually-hidden">{t('common.status.done')}</span>
          </th>
          {COLUMNS.map(([column, name, width]) => (
            <SortedHead
              key={column}
              name={column === 'from' && isReport ? t('common.meeting') : t(name)}
              column={column}
              width={width}
              order={order}
              onOrder={onOrder}
            />
          ))}
        </tr>
      </thead>
      <VirtualRows
        rows={rows}
        columns={COLUMNS.length + 2}
        scroller={props.scroller}
        keyOf={({ group, entry }) => `${group.id} ${entry?.key ?? ''}`}
        classOf={({ entry }) =>
          entry
            ? cx(
                (entry.status === 'done' || entry.status === 'cancelled') && styles.over,
                (keys.includes(entry.key) || entry.key === chosen?.key) && styles.chosen,
              )
            : styles.group
        }
      >
        {({ group, entry }) =>
          entry ? (
            <ActionRow
              entry={entry}
              selected={keys.includes(entry.key)}
              chosen={entry.key === chosen?.key}
              onSelect={onSelect}
              onToggle={onToggle}
              onChoose={choose}
            />
          ) : (
            <th colSpan={COLUMNS.length + 2}>
              <span className={cx(group.id === 'overdue' && styles.late)}>{group.title}</span> ·{' '}
              {group.actions.length}
            </th>
          )
        }
      </VirtualRows>
    </table>
  );
}

function SortedHead(props: {
  readonly name: string;
  readonly column: Column;
  readonly width: string | undefined;
  readonly order: Order;
  readonly onOrder: (order: Order) => void;
}) {
  const { name, column, order, onOrder } = props;
  const isBy = order.by === column;
  return (
    <th
      scope="col"
      className={props.width}
      aria-sort={isBy ? (order.descending ? 'descending' : 'ascending') : 'none'}
    >
      <button
        type="button"
        className={styles.sort}
        onClick={() => onOrder({ by: column, descending: isBy && !order.descending })}
      >
        {name}
        {isBy && (order.descending ? <ArrowDown size={12} /> : <ArrowUp size={12} />)}
      </button>
    </th>
  );
}
