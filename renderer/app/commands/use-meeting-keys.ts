import { useEffect } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { isLocked } from '../../session/library/lock.ts';
import { homeOf } from '../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { bindKeys } from '../../ui/keyboard/bind-keys.ts';
import { wasCleared } from '../../ui/keyboard/cleared-field.ts';
import { IS_MAC } from '../../ui/keyboard/shortcuts.ts';
import { hasTextFocus, isInRichText } from '../../ui/keyboard/text-focus.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/**
 * Undo and redo of what was done to the meeting. A text that has the focus keeps these keys for itself, but for what was done
 * after all that was typed: whoever moves on from within the minutes takes that back, and no words. So does a field marked
 * `data-undoable` once it is submitted, and an entry field (`data-adds-to`) whenever it is empty.
 */
export function useMeetingKeys(): void {
  const open = useOpenMeeting();
  const { drop, show } = useToasts();
  useEffect(() => {
    const step = (way: 'undo' | 'redo', done: string) => (event: KeyboardEvent) => {
      const { doc, undo } = writtenIn(open);
      const isSubmitted =
        event.target instanceof Element &&
        event.target.closest('[data-undoable]') &&
        wasCleared(event.target);
      const isEmptyEntry =
        event.target instanceof HTMLInputElement &&
        event.target.value === '' &&
        event.target.closest('[data-adds-to]');
      const isTexts =
        hasTextFocus() && !isSubmitted && !isEmptyEntry && !(isInRichText() && undo.isNewest(way));
      if (event.defaultPrevented || isTexts) return;
      event.preventDefault();
      event.stopPropagation();
      const { canUndo, canRedo } = undo.state.getState();
      if (undo[way]()) {
        // Its offer to undo is taken.
        drop('meeting');
        announce(done);
      } else if (way === 'undo' ? canUndo : canRedo) {
        const failure = way === 'undo' ? 'common.cannotUndo' : 'app.cannotRedo';
        show({ text: t(isLocked(doc) ? 'app.edit.locked' : failure) });
      }
    };
    const redo = step('redo', t('app.redone'));
    return bindKeys(
      {
        '$mod+z': step('undo', t('common.undone')),
        '$mod+Shift+z': redo,
        ...(!IS_MAC && { '$mod+y': redo }),
      },
      // Before the editor sees them.
      { capture: true, repeat: false },
    );
  }, [open, drop, show]);
}

/** The closed session whose text has the focus, once something was done in it. Otherwise the open meeting. */
function writtenIn(open: OpenMeeting): OpenMeeting {
  const item = document.activeElement?.closest<HTMLElement>('[data-files-of]')?.dataset.filesOf;
  const home = isInRichText() && item ? homeOf(open, item as ItemId) : null;
  return home?.undo.isUsed() ? home : open;
}
