import type { Cell } from '../../../../shared/domain/files/csv.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { mapPublic } from '../../../../shared/publish/gate/public.ts';
import type { ScriptTable } from '../../../session/library/exports/script-headings.ts';
import { useTableExport } from '../../../session/library/exports/use-table-export.tsx';
import { MenuButton } from '../../../ui/overlays/menu.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { type SentRow, useSentRows } from './use-sent-rows.ts';

/** What the table shows, as a file or on the clipboard, without confidential rows. */
export function ExportMenu<Row extends SentRow>(props: {
  /** Of the file, without its ending. */
  readonly name: string;
  readonly table: ScriptTable;
  readonly rows: () => readonly Row[];
  readonly cells: (rows: readonly Row[]) => readonly (readonly Cell[])[];
}) {
  const send = useSentRows(props.rows);
  const items = useTableExport({
    name: props.name,
    table: props.table,
    cells: () => mapPublic(send(), props.cells),
    hidden: () => props.rows().filter(({ confidential }) => confidential).length,
    show: useToasts().show,
  });
  return <MenuButton label={t('actions.export.menu')} items={items} />;
}
