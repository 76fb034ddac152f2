// One image or PDF inside the app. The file comes from anybody in the meeting: it is drawn, never run.

import { ChevronLeft, ChevronRight, Download, ExternalLink, ZoomIn, ZoomOut } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { whenSettled } from '../../../../shared/base/disposer.ts';
import { previewOf } from '../../../../shared/domain/files/file-kinds.ts';
import type { AttachmentId } from '../../../../shared/domain/ids.ts';
import type { Attachment } from '../../../../shared/domain/meeting.ts';
import { formatNumber, t } from '../../../../shared/i18n/translate.ts';
import { useFilesView } from '../../../session/meeting/files/files-context.tsx';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useListen } from '../../../stores/listen.ts';
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { preloadPdfJs } from '../../../ui/pdf/pdf.ts';
import type { PdfViewProps } from '../../../ui/pdf/pdf-view.tsx';
import { PdfView } from '../../../ui/pdf/pdf-view.tsx';
import { useFileActs } from '../use-file-acts.ts';
import { useWhereabouts } from '../use-whereabouts.ts';
import { Where } from '../where.tsx';
import styles from './preview.module.css';

preloadPdfJs();

/** Of the size that fits. */
const ZOOMS = [0.5, 0.75, 1, 1.25, 1.5, 2, 3, 4, 6, 8] as const;

export interface PreviewDialogProps {
  readonly id: AttachmentId;
  readonly onShow: (id: AttachmentId) => void;
  readonly onClose: () => void;
}

export function PreviewDialog({ id, onShow, onClose }: PreviewDialogProps) {
  const filesView = useFilesView();
  // History may open a deleted picture.
  const hidden = filesView.hidden.filter((other) => other !== id);
  const files = useMeeting(({ attachments }) =>
    attachments.filter(
      (file) => file.sha256 !== null && previewOf(file.name) !== null && !hidden.includes(file.id),
    ),
  );
  const index = files.findIndex((file) => file.id === id);
  const file = files[index];
  const [zoom, setZoom] = useState(1);
  const acts = useFileActs();
  const isGone = file === undefined;
  // Somebody removed it meanwhile.
  useEffect(() => {
    if (isGone) onClose();
  }, [isGone, onClose]);
  const step = (by: 1 | -1) =>
    setZoom((now) => {
      const next = by > 0 ? ZOOMS.find((each) => each > now) : ZOOMS.findLast((each) => each < now);
      return next ?? now;
    });
  const show = (by: 1 | -1) => {
    const next = files[index + by];
    if (next) onShow(next.id);
  };
  // By what they type. Fields keep theirs.
  const keys: Readonly<Record<string, () => void>> = {
    '+': () => step(1),
    '=': () => step(1),
    '-': () => step(-1),
    0: () => setZoom(1),
    'Alt ArrowLeft': () => show(-1),
    'Alt ArrowRight': () => show(1),
  };
  useListen(document, {
    keydown: (event) => {
      const act = keys[event.altKey ? `Alt ${event.key}` : event.key];
      if (!act || event.ctrlKey || event.metaKey || event.target instanceof HTMLInputElement) return;
      event.preventDefault();
      act();
    },
  });
  if (!file) return null;
  const percent = formatNumber(zoom, { style: 'percent' });

  return (
    <Dialog title={file.name} size="full" onClose={onClose}>
      <div className={styles.preview}>
        <div role="toolbar" aria-label={t('attachments.preview.title')} className={styles.bar}>
          <IconButton
            label={t('attachments.preview.zoomOut')}
            shortcut="-"
            icon={<ZoomOut />}
            onPress={() => step(-1)}
          />
          <Button
            variant="quiet"
            aria-label={t('attachments.preview.fitToWindow', { isFit: zoom === 1, percent })}
            className={styles.fit}
            onPress={() => setZoom(1)}
          >
            {zoom === 1 ? t('attachments.preview.fit') : percent}
          </Button>
          <IconButton
            label={t('attachments.preview.zoomIn')}
            shortcut="+"
            icon={<ZoomIn />}
            onPress={() => step(1)}
          />
          {files.length > 1 && (
            <>
              <IconButton
                label={t('attachments.preview.previous')}
                shortcut="Alt Left"
                icon={<ChevronLeft />}
                isDisabled={index === 0}
                onPress={() => show(-1)}
              />
              <IconButton
                label={t('attachments.preview.next')}
                shortcut="Alt Right"
                icon={<ChevronRight />}
                isDisabled={index === files.length - 1}
                onPress={() => show(1)}
              />
            </>
          )}
          <span className={styles.acts}>
            {acts.openOutside && (
              <Button variant="quiet" icon={<ExternalLink />} onPress={() => void acts.openOutside?.(file)}>
                {t('attachments.openInApp')}
              </Button>
            )}
            <Button variant="quiet" icon={<Download />} onPress={() => filesView.save(file)}>
              {t('attachments.saveAs')}
            </Button>
          </span>
        </div>
        <Shown key={file.id} file={file} zoom={zoom} />
      </div>
    </Dialog>
  );
}

function Shown({ file, zoom }: { readonly file: Attachment; readonly zoom: number }) {
  const { files } = useOpenMeeting();
  const acts = useFileActs();
  const where = useWhereabouts(file);
  const [bytes, setBytes] = useState<Blob | null>(null);
  const [problem, setProblem] = useState('');
  const isHere = where.kind === 'here';
  const canCome = where.kind === 'elsewhere' && where.copies > 0 && where.problem === '';
  const { sha256 } = file;
  // To look at it is to ask for it.
  useEffect(() => {
    if (canCome && sha256) files.fetch(sha256);
  }, [canCome, sha256, files]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a file that was renamed is the same file
  useEffect(() => (isHere ? whenSettled(acts.read(file), setBytes) : undefined), [isHere, sha256, acts]);
  if (problem) {
    return (
      <p role="alert" className={styles.instead}>
        {problem}
      </p>
    );
  }
  if (!bytes) {
    return (
      <div className={styles.instead}>
        <Where file={file} where={where} />
      </div>
    );
  }
  const View = previewOf(file.name) === 'pdf' ? PdfView : ImageView;
  return <View bytes={bytes} name={file.name} zoom={zoom} onProblem={setProblem} />;
}

/** An image as large as there is room, or larger. */
function ImageView({ bytes, name, zoom, onProblem }: PdfViewProps) {
  const [url, setUrl] = useState('');
  const [fitting, setFitting] = useState(0);
  const isFit = zoom === 1 || fitting === 0;
  const place = useRef<HTMLElement>(null);
  useEffect(() => place.current?.focus(), []);
  useEffect(() => {
    const made = URL.createObjectURL(bytes);
    setUrl(made);
    return () => URL.revokeObjectURL(made);
  }, [bytes]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keys that scroll need a place to go to
    <section ref={place} className={styles.image} aria-label={name} tabIndex={0}>
      {url && (
        <img
          src={url}
          alt={name}
          data-fit={isFit}
          style={isFit ? undefined : { width: fitting * zoom }}
          onLoad={(event) => setFitting(event.currentTarget.offsetWidth)}
          onError={() => onProblem(t('attachments.preview.notImage'))}
        />
      )}
    </section>
  );
}
