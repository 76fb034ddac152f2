// What can be done with a file that is attached, wherever it is shown.

import { useMemo } from 'react';
import { removeAttachment } from '../../../shared/doc/commands/attachments.ts';
import { placesOfPictures } from '../../../shared/doc/pasted-files.ts';
import { sensitiveTranscripts } from '../../../shared/domain/files/confidential-quotes.ts';
import { mediaType, opensSafely, previewOf } from '../../../shared/domain/files/file-kinds.ts';
import { fileName } from '../../../shared/domain/files/file-name.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { HostError } from '../../platform/host.ts';
import { isLocked } from '../../session/library/lock.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';
import { transcriptToRemove } from './transcript/removal.ts';

export interface FileActs {
  /** In the program that the system has for it; `null` where there is none to ask, or it must not be asked. */
  readonly openOutside: ((file: Attachment) => Promise<void>) | null;
  readonly save: (file: Attachment) => Promise<void>;
  readonly remove: (file: Attachment) => void;
  /** Its bytes, with a type that no browser runs; `null`, and said, when they are not here. */
  readonly read: (file: Attachment) => Promise<Blob | null>;
}

export function useFileActs(): FileActs {
  const { doc, meeting, files, undo } = useOpenMeeting();
  const { host } = useServices();
  const toasts = useToasts();
  const undoable = useUndoToast(undo);
  return useMemo(() => {
    const read: FileActs['read'] = async ({ name, sha256 }) => {
      const blob = sha256 === null ? null : await files.read(sha256);
      if (blob) return new Blob([blob], { type: mediaType(name) });
      toasts.show({ text: t('attachments.unavailable', { name }), tone: 'warn' });
      return null;
    };
    /** A host's refusal is written for the user; anything else is a fault of the program and goes on. */
    const withBytes = async (file: Attachment, use: (bytes: Blob, name: string) => Promise<unknown>) => {
      const bytes = await read(file);
      if (!bytes) return;
      try {
        await use(bytes, fileName(file.name, t('attachments.untitled')));
      } catch (error) {
        if (!(error instanceof HostError)) throw error;
        toasts.show({ text: errorText(error), tone: 'warn' });
      }
    };
    const { showFile } = host;
    return {
      read,
      openOutside:
        showFile &&
        ((file) =>
          withBytes(file, async (bytes, name) =>
            showFile({ name, type: bytes.type, bytes: new Uint8Array(await bytes.arrayBuffer()) }),
          )),
      save: (file) =>
        withBytes(file, async (bytes, name) =>
          host.saveFile({ name, type: bytes.type, bytes, fromOthers: true }),
        ),
      remove: (file) => {
        const now = meeting.getState();
        const place = placesOfPictures(doc, now).get(file.id)?.[0];
        const item = agendaItems(now.days).find(({ id }) => id === place);
        const title = item ? shownTitle(item) : now.proposals.find(({ id }) => id === place)?.title;
        if (place && isLocked(doc)) toasts.show({ text: t('app.edit.locked'), subject: 'meeting' });
        else if (place)
          toasts.show({ text: t('attachments.shownInText', { name: file.name, title: title ?? '' }) });
        else if (sensitiveTranscripts(now).some(({ id }) => id === file.id))
          transcriptToRemove.setState(file, true);
        else if (removeAttachment(doc, file.id)) undoable(t('attachments.removed', { name: file.name }));
      },
    };
  }, [doc, meeting, files, host, toasts, undoable]);
}

/** What a press on the name of a file does. */
export function wayToOpen({ name }: Attachment, acts: FileActs): 'preview' | 'outside' | 'save' {
  if (previewOf(name)) return 'preview';
  return acts.openOutside && opensSafely(name) ? 'outside' : 'save';
}
