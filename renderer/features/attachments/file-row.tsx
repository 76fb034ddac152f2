// One file: what it is, where its bytes are, and what can be done with it.

import {
  Archive,
  Download,
  ExternalLink,
  Eye,
  File,
  FileImage,
  FileText,
  FileType,
  FileUp,
  Film,
  type LucideIcon,
  Music,
  Pencil,
  Presentation,
  Sheet,
  Trash,
} from 'lucide-react';
import { memo, useState } from 'react';
import { Button as Press } from 'react-aria-components/Button';
import { type FileKind, fileKind, opensSafely, previewOf } from '../../../shared/domain/files/file-kinds.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useFilesView } from '../../session/meeting/files/files-context.tsx';
import { useOpenMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { Ellipsis } from '../../ui/display/dots-icons.tsx';
import { OverlayBoundary } from '../../ui/error-boundaries.tsx';
import { MenuButton, type MenuEntry } from '../../ui/overlays/menu.tsx';
import styles from './attachments.module.css';
import { DetailsDialog } from './details-dialog.tsx';
import { aboutFile } from './file-words.ts';
import { useAttach } from './use-attach.ts';
import { useFileActs } from './use-file-acts.ts';
import { useWhereabouts } from './use-whereabouts.ts';
import { Where } from './where.tsx';

export const FileRow = memo(function FileRow({ file }: { readonly file: Attachment }) {
  const { files } = useOpenMeeting();
  const readOnly = useReadOnly();
  const filesView = useFilesView();
  const acts = useFileActs();
  const attach = useAttach();
  const where = useWhereabouts(file);
  const [isEditing, setEditing] = useState(false);
  const { name, sha256 } = file;
  const isHere = where.kind === 'here';
  const about = aboutFile(file);

  const press = () => {
    if (isHere || previewOf(name)) filesView.open(file.id);
    else if (where.kind === 'elsewhere' && sha256 !== null) files.fetch(sha256);
  };
  const entries: readonly (MenuEntry | false)[] = [
    previewOf(name) !== null &&
      sha256 !== null && {
        label: t('attachments.preview.title'),
        icon: <Eye />,
        onAction: () => filesView.open(file.id),
      },
    acts.openOutside !== null &&
      isHere &&
      opensSafely(name) && {
        label: t('attachments.openInApp'),
        icon: <ExternalLink />,
        onAction: () => void acts.openOutside?.(file),
      },
    isHere && { label: t('attachments.saveAs'), icon: <Download />, onAction: () => filesView.save(file) },
    sha256 === null &&
      !readOnly && {
        label: t('attachments.addMissing'),
        icon: <FileUp />,
        onAction: () => void attach.given(file),
      },
    !readOnly && { label: t('attachments.editDetails'), icon: <Pencil />, onAction: () => setEditing(true) },
    !readOnly && {
      label: t('common.remove'),
      icon: <Trash />,
      danger: true,
      separated: true,
      onAction: () => acts.remove(file),
    },
  ];
  const possible = entries.filter((entry) => entry !== false);

  return (
    <li className={styles.file} data-where={where.kind}>
      <FileMark name={name} />
      <span className={styles.what}>
        {where.kind === 'listed' ? (
          <span className={styles.name}>{name}</span>
        ) : (
          <Press className={styles.name ?? ''} onPress={press}>
            {name}
          </Press>
        )}
        {about && <span className={styles.about}>{about}</span>}
      </span>
      <Where file={file} where={where} />
      {possible.length > 0 && (
        <MenuButton
          label={t('attachments.options', { name })}
          icon={<Ellipsis size={14} />}
          size="sm"
          items={possible}
        />
      )}
      {isEditing && (
        <OverlayBoundary onClose={() => setEditing(false)}>
          <DetailsDialog file={file} onClose={() => setEditing(false)} />
        </OverlayBoundary>
      )}
    </li>
  );
});

const MARKS: Readonly<Record<FileKind, LucideIcon>> = {
  image: FileImage,
  pdf: FileText,
  text: FileText,
  document: FileType,
  sheet: Sheet,
  slides: Presentation,
  sound: Music,
  film: Film,
  archive: Archive,
  other: File,
};

/** The kind of a file at a glance; its name says the same in letters. */
function FileMark({ name }: { readonly name: string }) {
  const Mark = MARKS[fileKind(name)];
  return <Mark size={18} aria-hidden />;
}
