// Provides the open meeting's files to all of its views (session/meeting/files/files-context.tsx), and holds their dialogs.

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { throttle } from '../../../shared/base/debounce.ts';
import { hiddenFiles, placedFiles } from '../../../shared/doc/pasted-files.ts';
import { coversMeeting } from '../../../shared/domain/files/import-source.ts';
import { isTranscript } from '../../../shared/domain/files/transcript.ts';
import type { AttachmentId, ItemId } from '../../../shared/domain/ids.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { countConfidential } from '../../../shared/publish/without-confidential.ts';
import { type FilesView, FilesViewProvider } from '../../session/meeting/files/files-context.tsx';
import { useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { useListen } from '../../stores/listen.ts';
import { useOffered } from '../../ui/keyboard/view-commands.tsx';
import { LazyDialog } from '../../ui/lazy-dialog.tsx';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { ConfirmDialog } from '../../ui/overlays/confirm-dialog.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { TextImagesProvider } from '../../ui/text/text-images.tsx';
import { useCameraDataQuestion } from './camera-data-question.tsx';
import { copyShownImages } from './copy-shown-images.ts';
import { DropFiles } from './drop-files.tsx';
import { ItemFiles } from './item-files.tsx';
import { ReplaceDialog, type ReplaceQuestion } from './replace-dialog.tsx';
import { createTextImages } from './text-images.ts';
import { ItemTranscripts } from './transcript/item-transcripts.tsx';
import { useAttach } from './use-attach.ts';
import { useFileActs, wayToOpen } from './use-file-acts.ts';

const ALL = lazyCode(async () => (await import('./files-dialog.tsx')).FilesDialog);
const TRANSCRIPT = lazyCode(
  async () => (await import('./transcript/transcript-dialog.tsx')).TranscriptDialog,
);
const QUOTES = lazyCode<object>(async () => (await import('./transcript/quote-alert.tsx')).QuoteAlert);
const PREVIEW = lazyCode(async () => (await import('./preview/preview-dialog.tsx')).PreviewDialog);

/** Fetches what a press shows: a guest's page comes from a relay, which may be gone by then. */
export function preloadFiles(): void {
  ALL.preload();
  PREVIEW.preload();
  TRANSCRIPT.preload();
  QUOTES.preload();
}

export function FilesProvider({ children }: { readonly children: ReactNode }) {
  const open = useOpenMeeting();
  const [askAboutCameraData, cameraDataDialog] = useCameraDataQuestion();
  const { forText } = useAttach(askAboutCameraData);
  const { show: showToast } = useToasts();
  const hasTranscript = useMeeting(({ attachments }) => attachments.some(isTranscript));
  const isClosed = useMeeting(({ meta }) => meta.kind === 'closed');
  const acts = useFileActs();
  const [showsAll, setShowsAll] = useState(false);
  const [transcript, setTranscript] = useState<{ id: AttachmentId; from: ItemId | undefined } | null>(null);
  const [shown, setShown] = useState<AttachmentId | null>(null);
  const [saving, setSaving] = useState<Attachment | null>(null);
  const [[question], setQuestions] = useState<readonly ReplaceQuestion[]>([]);
  const pasted = usePastedFiles();
  const filesView = useMemo<FilesView>(() => {
    const save = (file: Attachment): void => {
      if (coversMeeting(file) && countConfidential(open.meeting.getState()) > 0) setSaving(file);
      else void acts.save(file);
    };
    return {
      save,
      ...pasted,
      askAboutCameraData,
      askToReplace: (names) =>
        new Promise((resolve) => {
          const answer: ReplaceQuestion['answer'] = (choice) => {
            setQuestions((all) => all.filter((other) => other.answer !== answer));
            resolve(choice);
          };
          setQuestions((all) => [...all, { names, answer }]);
        }),
      listOf: (item) => (
        <>
          <ItemTranscripts item={item} />
          <ItemFiles item={item} />
        </>
      ),
      showAll: () => setShowsAll(true),
      open: (id, from) => {
        const file = open.meeting.getState().attachments.find((each) => each.id === id);
        if (!file) return;
        const way = wayToOpen(file, acts);
        if (isTranscript(file)) setTranscript({ id, from });
        else if (way === 'preview') setShown(id);
        else if (way === 'outside') void acts.openOutside?.(file);
        else save(file);
      },
    };
  }, [open, acts, pasted, askAboutCameraData]);
  // A closed session's provider lies inside its meeting's.
  useOffered(
    isClosed ? [] : [{ id: 'files', label: t('common.files'), isRare: true, run: filesView.showAll }],
  );
  // Editors keep the first `images` that they get, so that object must outlast a change of the user's name.
  const attach = useRef(forText);
  attach.current = forText;
  const images = useMemo(
    () =>
      createTextImages({
        open,
        show: setShown,
        warn: (text) => showToast({ text, tone: 'warn' }),
        attach: (files, item) => attach.current(files, item),
      }),
    [open, showToast],
  );
  useEffect(() => images.dispose, [images]);
  useListen(document, { copy: (event) => copyShownImages(event, images) });
  return (
    <FilesViewProvider filesView={filesView}>
      <TextImagesProvider images={images}>{children}</TextImagesProvider>
      {!isClosed && <DropFiles />}
      {hasTranscript && (
        <div hidden>
          <LazyView code={QUOTES} props={{}} waiting={null} />
        </div>
      )}
      {showsAll && <LazyDialog code={ALL} props={{ onClose: () => setShowsAll(false) }} />}
      {transcript && (
        <LazyDialog code={TRANSCRIPT} props={{ ...transcript, onClose: () => setTranscript(null) }} />
      )}
      {shown && (
        <LazyDialog code={PREVIEW} props={{ id: shown, onShow: setShown, onClose: () => setShown(null) }} />
      )}
      {question && <ReplaceDialog {...question} />}
      {cameraDataDialog}
      {saving && (
        <ConfirmDialog
          title={t('attachments.covers.title')}
          act={t('common.save')}
          run={() => acts.save(saving).then(() => setSaving(null))}
          onClose={() => setSaving(null)}
        >
          <p>{t('attachments.covers.text', { name: saving.name })}</p>
        </ConfirmDialog>
      )}
    </FilesViewProvider>
  );
}

/** Milliseconds between two looks at the texts while somebody types. */
const SETTLE = 150;

function readPasted({ doc, meeting }: OpenMeeting): Pick<FilesView, 'hidden' | 'moved'> {
  const now = meeting.getState();
  const moved = placedFiles(doc, now).filter((file) => !now.attachments.includes(file));
  return { hidden: hiddenFiles(doc, now), moved };
}

function usePastedFiles(): Pick<FilesView, 'hidden' | 'moved'> {
  const open = useOpenMeeting();
  const [pasted, setPasted] = useState(() => readPasted(open));
  useEffect(() => {
    let last: string | undefined;
    const look = throttle(() => {
      const now = readPasted(open);
      if (JSON.stringify(now) !== last) setPasted(now);
      last = JSON.stringify(now);
    }, SETTLE);
    look();
    open.doc.on('update', look);
    return () => {
      open.doc.off('update', look);
      look.cancel();
    };
  }, [open]);
  return pasted;
}
