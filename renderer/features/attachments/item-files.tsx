import { Paperclip, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useId } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useListedFiles } from '../../session/meeting/files/files-context.tsx';
import { useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import styles from './attachments.module.css';
import { FileRow } from './file-row.tsx';
import { useAttach } from './use-attach.ts';

/** The files of an item, below its minutes. */
export function ItemFiles({ item }: { readonly item: ItemId }) {
  const files = useListedFiles((file) => file.item === item);
  const readOnly = useReadOnly();
  const attach = useAttach();
  const id = useId();
  const button = (icon: ReactNode, label: string): ReactNode => (
    <Button variant="quiet" size="sm" icon={icon} onPress={() => void attach.chosen(item)}>
      {label}
    </Button>
  );
  if (files.length === 0 && readOnly) return null;
  if (files.length === 0)
    return <div className={styles.none}>{button(<Paperclip size={14} />, t('attachments.attachFiles'))}</div>;
  return (
    <section className={styles.ofItem} aria-labelledby={id}>
      <div className={styles.head}>
        <h2 id={id}>{t('common.files')}</h2>
        {!readOnly && button(<Plus size={14} />, t('attachments.attach'))}
      </div>
      <ul>
        {files.map((file) => (
          <FileRow key={file.id} file={file} />
        ))}
      </ul>
    </section>
  );
}
