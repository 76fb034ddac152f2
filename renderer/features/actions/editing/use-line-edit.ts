import { useCallback } from 'react';
import type { EditMeeting } from '../../../session/library/edit-stored.ts';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { type ActionEntry, meetingTitle } from '../model/action-entry.ts';

type Act = Parameters<EditMeeting>[1];

/** Changes one line where it stands in the minutes, says so in `words`, and offers the way `back`. */
export function useLineEdit(write: EditMeeting) {
  const { show } = useToasts();
  return useCallback(
    async ({ key, of }: Pick<ActionEntry, 'key' | 'of'>, words: string, act: Act, back: Act) => {
      const isDone = async (change: Act): Promise<boolean> => {
        const result = await write(of.meeting, change, 'correction');
        if (!result.ok) show({ text: `${meetingTitle(of)}: ${result.error}`, tone: 'warn' });
        return result.ok;
      };
      if (await isDone(act)) show({ text: words, subject: key, undo: () => void isDone(back) });
    },
    [write, show],
  );
}
