import { replaceEverywhere } from '../../../../shared/doc/commands/replace-everywhere.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { Finder } from '../../../editor/find/find-words.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import { useRun } from '../run-context.tsx';

const REASONS = ['disputed', 'withheld', 'linked', 'newer'] as const;

/** Replaces in all items, and says what came of it. `null` while the meeting cannot be edited. */
export function useReplaceEverywhere(): ((find: Finder, words: string) => void) | null {
  const { doc, undo } = useOpenMeeting();
  const { readOnly, withheld } = useRun();
  const tell = useUndoToast(undo);
  if (readOnly) return null;
  return (find, words) => {
    const { replaced, ...skipped } = replaceEverywhere(doc, find, words, withheld);
    const notes = REASONS.flatMap((why) =>
      skipped[why] > 0 ? t(`editor.find.skipped.${why}`, { count: skipped[why] }) : [],
    );
    tell(
      [t('editor.find.replaced', { count: replaced }), ...notes].join(' '),
      replaced > 0 ? {} : { step: null },
    );
  };
}
