import { useEffect, useEffectEvent } from 'react';
import { type CuesByFile, confidentialQuotes } from '../../../shared/domain/files/confidential-quotes.ts';
import { useTranscriptCues } from '../../session/meeting/files/use-transcript-cues.ts';
import type { Shown } from './use-shown-version.ts';

/** Saves the PDF that Ctrl P asked for. If lines would be left out as confidential talk, Publish lists them first. */
export function useWishedPdf(
  isWished: boolean,
  { outgoing, options }: Shown,
  onAnswered: () => void,
  save: () => void,
): void {
  const cues = useTranscriptCues();
  const answer = useEffectEvent((read: CuesByFile) => {
    onAnswered();
    if (options.confidential || confidentialQuotes(outgoing.stored, outgoing.record.days, read).length === 0)
      save();
  });
  useEffect(() => {
    if (isWished && cues) answer(cues);
  }, [isWished, cues]);
}
