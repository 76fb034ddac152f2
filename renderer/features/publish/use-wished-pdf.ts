import { useEffect, useEffectEvent } from 'react';
import { type CuesByFile, confidentialQuotes } from '../../../shared/domain/files/confidential-quotes.ts';
import { useTranscriptCues } from '../../session/meeting/files/use-transcript-cues.ts';
import type { Shown } from './use-shown-version.ts';

/** Call it once the address has changed to Publish: the user is then led back when the PDF is saved. */
export function leaveAfterSave(): void {
  history.replaceState({ leavesAfterSave: true }, '');
}

/** Saves the PDF that Ctrl P asked for. If lines would be left out as confidential talk, Publish lists them first. */
export function useWishedPdf(
  isWished: boolean,
  { outgoing, options }: Shown,
  onAnswered: () => void,
  save: () => Promise<boolean>,
): void {
  const cues = useTranscriptCues();
  const answer = useEffectEvent((read: CuesByFile) => {
    onAnswered();
    if (options.confidential || confidentialQuotes(outgoing.stored, outgoing.record.days, read).length === 0)
      void save().then((isSaved) => isSaved && history.state?.leavesAfterSave && history.back());
  });
  useEffect(() => {
    if (isWished && cues) answer(cues);
  }, [isWished, cues]);
}
