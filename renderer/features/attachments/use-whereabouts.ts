import { useStore } from 'zustand';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { type Whereabouts, whereabouts } from './file-words.ts';

/** Where the bytes of a file are, as it changes. */
export function useWhereabouts(file: Attachment): Whereabouts {
  const { files, sync } = useOpenMeeting();
  const state = useStore(files.states, (states) => states.get(file.sha256 ?? ''));
  const isShared = useStore(sync.room, ({ room }) => room !== null);
  return whereabouts(file, state, isShared);
}
