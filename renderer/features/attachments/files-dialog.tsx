// All files of the meeting in the order of its agenda, and the way to take them away together.

import { FolderDown, Paperclip } from 'lucide-react';
import { useState } from 'react';
import { formatSize } from '../../../shared/domain/files/file-kinds.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { Attachment, Day } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { totalSize } from '../../session/meeting/files/attach-files.ts';
import { useListedFiles } from '../../session/meeting/files/files-context.tsx';
import { useMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import styles from './attachments.module.css';
import { FileRow } from './file-row.tsx';
import { useAttach } from './use-attach.ts';
import { useSaveAll } from './use-save-all.ts';

export function FilesDialog({ onClose }: { readonly onClose: () => void }) {
  const files = useListedFiles();
  const days = useMeeting((meeting) => meeting.days);
  const readOnly = useReadOnly();
  const attach = useAttach();
  const saveAll = useSaveAll();
  const [isSaving, setSaving] = useState(false);
  const hasKept = files.some(({ sha256 }) => sha256 !== null);
  const size = totalSize(files);
  const download = async () => {
    setSaving(true);
    await saveAll?.().finally(() => setSaving(false));
  };
  return (
    <Dialog
      title={t('common.files')}
      size="lg"
      onClose={onClose}
      footer={
        <>
          {hasKept && (
            <Button
              icon={<FolderDown />}
              isDisabled={!saveAll}
              isPending={isSaving}
              onPress={() => void download()}
            >
              {isSaving ? t('attachments.zip.busy') : t('attachments.zip.save')}
            </Button>
          )}
          {!readOnly && (
            <Button variant="primary" icon={<Paperclip />} onPress={() => void attach.chosen(null)}>
              {t('attachments.attachFiles')}
            </Button>
          )}
        </>
      }
    >
      <div data-files-of="" className={styles.all}>
        {files.length === 0 ? (
          <Empty title={t('attachments.empty')} text={t('attachments.emptyHint')} />
        ) : (
          <p className={styles.total}>
            {t('attachments.count', { count: files.length })}
            {size > 0 && `, ${formatSize(size)}`}
          </p>
        )}
        {groupFiles(files, days).map((group) => (
          <section key={group.item} data-files-of={group.item ?? ''} className={styles.group}>
            <h3>{group.title}</h3>
            <ul>
              {group.files.map((file) => (
                <FileRow key={file.id} file={file} />
              ))}
            </ul>
          </section>
        ))}
      </div>
    </Dialog>
  );
}

interface Group {
  readonly item: ItemId | null;
  readonly title: string;
  readonly files: readonly Attachment[];
}

function groupFiles(files: readonly Attachment[], days: readonly Day[]): readonly Group[] {
  const items = agendaItems(days);
  return [
    { item: null, title: t('attachments.wholeMeeting') },
    ...items.map((item) => ({ item: item.id, title: shownTitle(item) })),
  ]
    .map((group) => ({ ...group, files: files.filter(({ item }) => item === group.item) }))
    .filter((group) => group.files.length > 0);
}
