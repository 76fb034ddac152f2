import { replaceEverywhere } from '../../../../shared/doc/commands/replace-everywhere.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { Finder } from '../../../editor/find/find-words.ts';
import { ownSessions, useClosedItems } from '../../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import { useRun } from '../run-context.tsx';

const REASONS = ['disputed', 'withheld', 'linked', 'newer'] as const;

/** Replaces in all items, and says what came of it. `null` while the meeting cannot be edited. */
export function useReplaceEverywhere(): ((find: Finder, words: string) => void) | null {
  const { doc, undo } = useOpenMeeting();
  const { readOnly } = useRun();
  const closed = useClosedItems();
  const tell = useUndoToast(undo);
  if (readOnly) return null;
  return (find, words) => {
    const withheld = [...closed.keys()];
    const { replaced, ...skipped } = replaceEverywhere(doc, find, words, withheld);
    // Matches in a closed session are only counted, since one Undo cannot reach two documents.
    for (const open of new Set([...closed.values()].flatMap((each) => ownSessions(each)[0]?.open ?? [])))
      skipped.withheld += replaceEverywhere(open.doc, find, words, withheld).withheld;
    const notes = REASONS.flatMap((why) =>
      skipped[why] > 0 ? t(`editor.find.skipped.${why}`, { count: skipped[why] }) : [],
    );
    tell(
      [t('editor.find.replaced', { count: replaced }), ...notes].join(' '),
      replaced > 0 ? {} : { step: null },
    );
  };
}
