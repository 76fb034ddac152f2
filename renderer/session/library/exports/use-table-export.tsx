import { Copy, Download, FileCode } from 'lucide-react';
import {
  type Cell,
  COMMAS,
  type CsvDialect,
  csvDialectOf,
  writeCells,
  writeCsv,
} from '../../../../shared/domain/files/csv.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import type { Public } from '../../../../shared/publish/gate/public.ts';
import { copyText } from '../../../platform/copy-text.ts';
import { HostError } from '../../../platform/host.ts';
import { systemLocale } from '../../../platform/system-locale.ts';
import { useServices } from '../../services.tsx';
import { forScripts, type ScriptTable } from './script-headings.ts';

type Table = readonly (readonly Cell[])[];

interface TableExport {
  /** Of the file, without its ending. */
  readonly name: string;
  readonly table: ScriptTable;
  readonly cells: () => Public<Table>;
  /** How many confidential rows were left out. */
  readonly hidden: () => number;
  readonly show: (message: { readonly text: string; readonly tone?: 'ok' | 'warn' }) => unknown;
}

/** The entries of a table's Export menu. */
export function useTableExport(props: TableExport) {
  const { cells, hidden, show } = props;
  const { host } = useServices();
  const save = async (table: Table, dialect: CsvDialect) => {
    // The mark at the start tells spreadsheets that accents are UTF-8.
    const bytes = new TextEncoder().encode(`\uFEFF${writeCsv(table, dialect)}`);
    const name = `${props.name}.csv`;
    try {
      const outcome = await host.saveFile({ name, type: 'text/csv', bytes });
      if (outcome === 'saved')
        show({ text: t('actions.export.saved', { name, hidden: hidden() }), tone: 'ok' });
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      show({ text: errorText(error), tone: 'warn' });
    }
  };
  const copy = async () => {
    const copied = await copyText(writeCells(cells()));
    show(
      copied
        ? { text: t('actions.export.copied', { hidden: hidden() }), tone: 'ok' }
        : { text: t('actions.export.copyFailed') },
    );
  };
  return [
    { label: t('actions.export.copy'), icon: <Copy size={16} />, onAction: () => void copy() },
    {
      label: t('actions.export.save'),
      icon: <Download size={16} />,
      onAction: () => void save(cells(), csvDialectOf(systemLocale())),
    },
    {
      label: t('actions.export.saveForScripts'),
      icon: <FileCode size={16} />,
      onAction: () => void save(forScripts(props.table, cells), COMMAS),
    },
  ];
}
