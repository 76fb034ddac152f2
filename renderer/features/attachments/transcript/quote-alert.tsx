import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { readRecord } from '../../../../shared/doc/record.ts';
import { confidentialQuotes } from '../../../../shared/domain/files/confidential-quotes.ts';
import { isTranscript, transcriptSpans } from '../../../../shared/domain/files/transcript.ts';
import { confidentialItems } from '../../../../shared/domain/plan/confidential.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useTranscriptCues } from '../../../session/meeting/files/use-transcript-cues.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { transcriptToRemove } from './removal.ts';
import { RemovalQuestions } from './removal-questions.tsx';

/** Says when a confidential mark or a corrected time makes a quote in a public item confidential, and asks about quotes before their transcript goes. */
export function QuoteAlert(): ReactNode {
  const { doc } = useOpenMeeting();
  const { show } = useToasts();
  const cues = useTranscriptCues();
  const days = useMeeting((meeting) => meeting.days);
  const run = useMeeting((meeting) => meeting.run);
  const attachments = useMeeting((meeting) => meeting.attachments);
  const basis = JSON.stringify([
    [...confidentialItems(days)],
    attachments
      .filter(isTranscript)
      .map((file) => [
        file.confidential,
        file.item,
        file.offset,
        transcriptSpans({ days, run }, file).map(({ item, from }) => [item, from]),
      ]),
  ]);
  const last = useRef({ basis, known: new Set<string>() });
  useEffect(() => {
    if (!cues) return;
    const record = readRecord(doc);
    const quotes = confidentialQuotes(record, record.days, cues);
    const fresh = quotes.find(({ text }) => !last.current.known.has(text));
    // The message names only the public item, since the screen may be shared.
    if (fresh && basis !== last.current.basis)
      show({ text: t('attachments.transcript.nowConfidential', { title: fresh.title }), tone: 'warn' });
    last.current = { basis, known: new Set(quotes.map(({ text }) => text)) };
  }, [doc, cues, basis, show]);
  const removed = useStore(transcriptToRemove, (file) => attachments.find(({ id }) => id === file?.id));
  const close = (): void => transcriptToRemove.setState(null, true);
  useEffect(() => () => transcriptToRemove.setState(null, true), []);
  return removed && cues && <RemovalQuestions key={removed.id} file={removed} cues={cues} onClose={close} />;
}
