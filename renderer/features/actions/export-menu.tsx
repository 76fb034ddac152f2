import { Copy, Download, FileCode } from 'lucide-react';
import { type Cell, writeCells, writeCsv } from '../../../shared/domain/files/csv.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { redactLines } from '../../../shared/publish/redact-rows.ts';
import { copyText } from '../../platform/copy-text.ts';
import { HostError } from '../../platform/host.ts';
import { forScripts, type ScriptTable } from '../../session/script-headings.ts';
import { useServices } from '../../session/services.tsx';
import { MenuButton } from '../../ui/menu.tsx';
import { useToasts } from '../../ui/toast.tsx';

/** What the table shows, as a file or on the clipboard, without confidential rows. */
export function ExportMenu<Row extends { readonly confidential?: boolean }>(props: {
  /** Of the file, without its ending. */
  readonly name: string;
  readonly table: ScriptTable;
  readonly rows: () => readonly Row[];
  readonly cells: (rows: readonly Row[]) => readonly (readonly Cell[])[];
}) {
  const { host } = useServices();
  const { show } = useToasts();
  const cells = () => props.cells(redactLines(props.rows()));
  const hidden = () => props.rows().length - redactLines(props.rows()).length;
  const save = async (table: readonly (readonly Cell[])[]) => {
    // The mark at the start tells spreadsheets that accents are UTF-8.
    const bytes = new TextEncoder().encode(`\uFEFF${writeCsv(table)}`);
    const name = `${props.name.replace(/[^\p{L}\p{N} ,-]+/gu, ' ').trim()}.csv`;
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
  return (
    <MenuButton
      label={t('actions.export.menu')}
      items={[
        {
          id: 'copy',
          label: t('actions.export.copy'),
          icon: <Copy size={16} />,
          onAction: () => void copy(),
        },
        {
          id: 'csv',
          label: t('actions.export.save'),
          icon: <Download size={16} />,
          onAction: () => void save(cells()),
        },
        {
          id: 'scripts',
          label: t('actions.export.saveForScripts'),
          icon: <FileCode size={16} />,
          onAction: () => void save(forScripts(props.table, cells)),
        },
      ]}
    />
  );
}
