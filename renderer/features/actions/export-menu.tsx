import { Copy, Download } from 'lucide-react';
import { type Cell, writeCells, writeCsv } from '../../../shared/domain/files/csv.ts';
import { redactLines } from '../../../shared/publish/redact-rows.ts';
import { copyText } from '../../platform/copy-text.ts';
import { HostError } from '../../platform/host.ts';
import { useServices } from '../../session/services.tsx';
import { MenuButton } from '../../ui/menu.tsx';
import { useToasts } from '../../ui/toast.tsx';

/** What the table shows, as a file or on the clipboard, without confidential rows. */
export function ExportMenu<Row extends { readonly confidential?: boolean }>(props: {
  /** Of the file, without its ending. */
  readonly name: string;
  readonly rows: () => readonly Row[];
  readonly cells: (rows: readonly Row[]) => readonly (readonly Cell[])[];
}) {
  const { host } = useServices();
  const { show } = useToasts();
  const cells = () => props.cells(redactLines(props.rows()));
  const done = (text: string) => {
    const hidden = props.rows().length - redactLines(props.rows()).length;
    const note = hidden === 0 ? '' : `, without ${hidden} confidential ${hidden === 1 ? 'row' : 'rows'}`;
    return { text: text + note, tone: 'ok' } as const;
  };
  const save = async () => {
    // The mark at the start tells spreadsheets that accents are UTF-8.
    const bytes = new TextEncoder().encode(`\uFEFF${writeCsv(cells())}`);
    const name = `${props.name.replace(/[^\p{L}\p{N} ,-]+/gu, ' ').trim()}.csv`;
    try {
      const outcome = await host.saveFile({ name, type: 'text/csv', bytes });
      if (outcome === 'saved') show(done(`Saved ${name}`));
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      show({ text: error.message, tone: 'warn' });
    }
  };
  const copy = async () => {
    const copied = await copyText(writeCells(cells()));
    show(copied ? done('Copied as a table') : { text: 'The clipboard could not be used.' });
  };
  return (
    <MenuButton
      label="Export"
      items={[
        { id: 'copy', label: 'Copy as a table', icon: <Copy size={16} />, onAction: () => void copy() },
        { id: 'csv', label: 'Save as CSV', icon: <Download size={16} />, onAction: () => void save() },
      ]}
    />
  );
}
