// Attaching, with what is said of it: nothing while it is quick, a word while it takes time, then what came of it.

import { useMemo } from 'react';
import type { AttachedFile } from '../../../shared/doc/commands/attachments.ts';
import { transcriptDay } from '../../../shared/domain/files/transcript.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { pickFiles } from '../../platform/pick-files.ts';
import {
  type AskAboutCameraData,
  type AskToReplace,
  type Attached,
  attachAgain,
  giveFile,
  keepFiles,
  keepPictures,
} from '../../session/meeting/files/attach-files.ts';
import { useFilesView } from '../../session/meeting/files/files-context.tsx';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';

export interface Attach {
  /** To an item, or to the meeting as a whole (`null`). */
  readonly files: (files: readonly File[], item: ItemId | null) => Promise<void>;
  /** Lets the user choose them. */
  readonly chosen: (item: ItemId | null) => Promise<void>;
  /** Lets the user choose the file of an entry that was only listed. */
  readonly given: (listed: Attachment) => Promise<void>;
  /** Lets the user choose the files that this device has lost. */
  readonly again: () => Promise<void>;
  /** For images that stand in a text then: nothing more is said of them. */
  readonly forText: (files: readonly File[], item: ItemId | null) => Promise<readonly AttachedFile[]>;
}

/** After this many milliseconds one wonders whether anything happens. */
const WONDER = 400;
const SUBJECT = 'attach';

/** The provider of the files passes its own question, because it lies outside their context. */
export function useAttach(askAboutCameraData?: AskAboutCameraData): Attach {
  const open = useOpenMeeting();
  const all = useServices();
  const toasts = useToasts();
  const filesView = useFilesView();
  const undoable = useUndoToast(open.undo);
  return useMemo(() => {
    let isAsking = false;
    const asking =
      <T>(question: (names: readonly string[]) => Promise<T>) =>
      (names: readonly string[]): Promise<T> => {
        isAsking = true;
        toasts.drop(SUBJECT);
        return question(names).finally(() => {
          isAsking = false;
        });
      };
    const ask: AskToReplace = asking(filesView.askToReplace);
    const services = {
      ...all,
      askAboutCameraData: asking(askAboutCameraData ?? filesView.askAboutCameraData),
    };
    const tell = async (given: readonly File[], attaching: Promise<Attached>) => {
      const wondering = setTimeout(
        () =>
          isAsking ||
          toasts.show({
            text: t('attachments.attaching', { count: given.length, name: given[0]?.name ?? '' }),
            subject: SUBJECT,
          }),
        WONDER,
      );
      const { files: attached, problems } = await attaching;
      clearTimeout(wondering);
      toasts.drop(SUBJECT);
      if (problems.length > 0) toasts.show({ text: problems.join(' '), tone: 'warn' });
      return attached;
    };
    const files: Attach['files'] = async (given, item) => {
      const states = open.files.states.getState();
      const lost = open.meeting
        .getState()
        .attachments.filter(({ sha256 }) => states.get(sha256 ?? '')?.isLost);
      const attached = await tell(given, keepFiles(open, services, given, item, ask));
      if (attached.some(({ how }) => how !== 'there')) undoable(saidOf(attached, item));
      else if (lost.some((file) => attached.some(({ id }) => id === file.id)))
        toasts.show({ text: t('attachments.lost.found', { count: attached.length }) });
      else if (attached.length > 0) toasts.show({ text: saidOf(attached, item) });
      // Without its day, a transcript would be shown under no item.
      const { attachments, days } = open.meeting.getState();
      const unplaced = attachments.find(
        (file) => file.transcript && attached.some(({ id }) => id === file.id) && !transcriptDay(days, file),
      );
      if (unplaced) filesView.open(unplaced.id);
    };
    return {
      files,
      chosen: async (item) => {
        const given = await pickFiles({ multiple: true });
        if (given.length > 0) await files(given, item);
      },
      given: async (listed) => {
        const [file] = await pickFiles();
        if (!file) return;
        const attached = await tell([file], giveFile(open, services, file, listed));
        if (attached.length > 0) undoable(saidOf(attached, listed.item));
      },
      again: async () => {
        const given = await pickFiles({ multiple: true });
        const { length: count } = await tell(given, attachAgain(open, services, given));
        if (count > 0) toasts.show({ text: t('attachments.lost.found', { count }) });
      },
      forText: (given, item) => tell(given, keepPictures(open, services, given, item)),
    };

    function saidOf(attached: readonly AttachedFile[], item: ItemId | null): string {
      const { attachments, days } = open.meeting.getState();
      const [first] = attached;
      const name = attachments.find(({ id }) => id === first?.id)?.name ?? t('attachments.untitled');
      const target = item && findItem(days, item)?.item;
      const to = target ? 'item' : 'meeting';
      const title = target ? shownTitle(target) : '';
      const count = attached.length;
      if (count === 1 && first?.how === 'there') return t(`attachments.already.${to}`, { name, title });
      if (count === 1 && first?.how === 'given') return t('attachments.missingAdded', { name });
      return t(`attachments.attached.${to}`, { count, name, title });
    }
  }, [open, all, toasts, undoable, filesView, askAboutCameraData]);
}
