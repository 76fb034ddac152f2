import { Paperclip, Plus } from 'lucide-react';
import { useId } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import styles from './attachments.module.css';
import { FileRow } from './file-row.tsx';
import { useAttach } from './use-attach.ts';

/** The files of an item, below its minutes. */
export function ItemFiles({ item }: { readonly item: ItemId }) {
  const files = useMeeting(({ attachments }) => attachments.filter((file) => file.item === item));
  const readOnly = useReadOnly();
  const attach = useAttach();
  const id = useId();
  if (files.length === 0) {
    if (readOnly) return null;
    return (
      <div className={styles.none}>
        <Button
          variant="quiet"
          size="sm"
          icon={<Paperclip size={14} />}
          onPress={() => void attach.chosen(item)}
        >
          {t('attachments.attachFiles')}
        </Button>
      </div>
    );
  }
  return (
    <section className={styles.ofItem} aria-labelledby={id}>
      <div className={styles.head}>
        <h2 id={id}>{t('common.files')}</h2>
        {!readOnly && (
          <Button
            variant="quiet"
            size="sm"
            icon={<Plus size={14} />}
            onPress={() => void attach.chosen(item)}
          >
            {t('attachments.attach')}
          </Button>
        )}
      </div>
      <ul>
        {files.map((file) => (
          <FileRow key={file.id} file={file} />
        ))}
      </ul>
    </section>
  );
}
