// Lets any view show the files of the open meeting without importing the attachments feature, which provides this.

import { createContext, type ReactNode, useContext } from 'react';
import type { AttachmentId, ItemId } from '../../../../shared/domain/ids.ts';
import type { Attachment } from '../../../../shared/domain/meeting.ts';
import { useMeeting } from '../meeting-context.tsx';
import type { AskAboutCameraData, AskToReplace } from './attach-files.ts';

export interface FilesView {
  /** The files of an item, with all that can be done to them. */
  readonly listOf: (item: ItemId) => ReactNode;
  /** Shows all files of the meeting. */
  readonly showAll: () => void;
  /** Shows one: inside the app where that is possible, else as the host can. `from` is the item that asks. */
  readonly open: (file: AttachmentId, from?: ItemId) => void;
  /** Saves one, and asks first if it may hold what was said in confidence. */
  readonly save: (file: Attachment) => void;
  readonly askToReplace: AskToReplace;
  readonly askAboutCameraData: AskAboutCameraData;
  /** The files of deleted pictures, which no list shows. */
  readonly hidden: readonly string[];
  /** The pasted files whose pictures have gone to another item, with that item. */
  readonly moved: readonly Attachment[];
}

const NO_FILES: FilesView = {
  listOf: () => null,
  showAll: () => {},
  open: () => {},
  save: () => {},
  askToReplace: async () => 'keep',
  askAboutCameraData: async () => false,
  hidden: [],
  moved: [],
};

const FilesViewContext = createContext(NO_FILES);

export function FilesViewProvider(props: { readonly filesView: FilesView; readonly children: ReactNode }) {
  return <FilesViewContext value={props.filesView}>{props.children}</FilesViewContext>;
}

export function useFilesView(): FilesView {
  return useContext(FilesViewContext);
}

/** The files that a list may show and that pass `test`. */
export function useListedFiles(test: (file: Attachment) => boolean = () => true): readonly Attachment[] {
  const { hidden, moved } = useFilesView();
  return useMeeting(({ attachments }) =>
    attachments
      .map((file) => moved.find(({ id }) => id === file.id) ?? file)
      .filter((file) => !hidden.includes(file.id) && test(file)),
  );
}
