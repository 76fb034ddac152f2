import { useCallback } from 'react';
import { editFrom } from '../../../session/library/edit-stored.ts';
import type { Act } from '../../../session/library/lock.ts';
import { useOpenMeetingIfAny } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { type ActionEntry, meetingTitle } from '../model/action-entry.ts';

/** Changes a decision or remark where it stands in the minutes, says so in `words`, and offers the way `back`. */
export function useLineEdit() {
  const [services, open, { show }] = [useServices(), useOpenMeetingIfAny(), useToasts()];
  return useCallback(
    async ({ key, of }: Pick<ActionEntry, 'key' | 'of'>, words: string, act: Act, back: Act) => {
      const isDone = async (change: Act): Promise<boolean> => {
        const result = await editFrom(services, open)(of.meeting, change, 'correction');
        if (!result.ok) show({ text: `${meetingTitle(of)}: ${result.error}`, tone: 'warn' });
        return result.ok;
      };
      if (await isDone(act)) show({ text: words, subject: key, undo: () => void isDone(back) });
    },
    [services, open, show],
  );
}
