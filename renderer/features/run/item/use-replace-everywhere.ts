import { replaceEverywhere } from '../../../../shared/doc/commands/replace-everywhere.ts';
import type { Finder } from '../../../../shared/domain/search/find-words.ts';
import { replacedWords } from '../../../editor/find/replace-hits.ts';
import { ownSessions, useClosedItems } from '../../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import { useRun } from '../run-context.tsx';

/** Replaces in all items, and says what came of it. `null` while the meeting cannot be edited. */
export function useReplaceEverywhere(): ((find: Finder, words: string) => void) | null {
  const { doc, undo } = useOpenMeeting();
  const { readOnly } = useRun();
  const closed = useClosedItems();
  const tell = useUndoToast(undo);
  if (readOnly) return null;
  return (find, words) => {
    const withheld = [...closed.keys()];
    const counts = replaceEverywhere(doc, find, words, withheld);
    // Matches in a closed session are only counted, since one Undo cannot reach two documents.
    for (const open of new Set([...closed.values()].flatMap((each) => ownSessions(each)[0]?.open ?? [])))
      counts.withheld += replaceEverywhere(open.doc, find, words, withheld).withheld;
    tell(replacedWords(counts), counts.replaced > 0 ? {} : { step: null });
  };
}
