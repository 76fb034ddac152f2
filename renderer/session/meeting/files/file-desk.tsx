// Where the files of the open meeting are shown. One feature does it; views of others ask for it here, and know neither it
// nor each other.

import { createContext, type ReactNode, useContext } from 'react';
import type { AttachmentId, ItemId } from '../../../../shared/domain/ids.ts';

export interface FileDesk {
  /** The files of an item, with all that can be done to them. */
  readonly listOf: (item: ItemId) => ReactNode;
  /** Shows all files of the meeting. */
  readonly showAll: () => void;
  /** Shows one: inside the app where that is possible, else as the host can. */
  readonly open: (file: AttachmentId) => void;
}

const NOWHERE: FileDesk = { listOf: () => null, showAll: () => {}, open: () => {} };

const FileDeskContext = createContext(NOWHERE);

export function FileDeskProvider(props: { readonly desk: FileDesk; readonly children: ReactNode }) {
  return <FileDeskContext value={props.desk}>{props.children}</FileDeskContext>;
}

export function useFileDesk(): FileDesk {
  return useContext(FileDeskContext);
}
