// Keeps the preview up to date with the export itself. One job runs at a time; changes made meanwhile are taken up by the
// next, so the preview also advances while others keep typing.

import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { errorText, translate } from '../../../shared/i18n/translate.ts';
import { exportCopy } from '../../../shared/publish/export-copy.ts';
import type { RedactedFormat } from '../../../shared/publish/export-formats.ts';
import { describeWarnings } from '../../../shared/publish/exported.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { createExportHost } from './export-host.ts';
import type { Stage } from './worker/messages.ts';

export interface PreviewInput {
  readonly format: RedactedFormat;
  readonly record: MeetingRecord;
  readonly options: PublishOptions;
}

interface Outcome {
  readonly input: PreviewInput;
  /** A PDF, or the text of a plain format; `null` where it failed. */
  readonly content: Blob | string | null;
  /** Warnings, or why it failed. */
  readonly messages: readonly string[];
}

export interface Preview {
  readonly outcome: Outcome | null;
  /** `null` when up to date or cancelled. */
  readonly stage: Stage | 'start' | null;
  readonly isCancelled: boolean;
  cancel(): void;
  retry(): void;
}

const THROTTLE_MS = 250;

export function usePreview(input: PreviewInput): Preview {
  const { files } = useOpenMeeting();
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  const [stage, setStage] = useState<Preview['stage']>(null);
  const [isCancelled, setCancelled] = useState(false);
  const running = useRef<AbortController | null>(null);
  const isStale = !isCancelled && outcome?.input !== input;

  const run = useEffectEvent(async () => {
    running.current = new AbortController();
    const { signal } = running.current;
    const { format, record, options } = input;
    try {
      const { bytes, warnings } = await exportCopy(
        format,
        record,
        options,
        createExportHost(files, { signal, onStage: setStage }),
      );
      const content = format === 'pdf' ? new Blob([bytes as BlobPart]) : new TextDecoder().decode(bytes);
      if (!signal.aborted) setOutcome({ input, content, messages: describeWarnings(warnings, translate) });
    } catch (error) {
      if (!signal.aborted)
        setOutcome({
          input,
          content: null,
          messages: [errorText(error)],
        });
    }
    if (!signal.aborted) setStage(null);
  });
  useEffect(() => {
    if (!isStale) return;
    const timer = setTimeout(run, outcome ? THROTTLE_MS : 0);
    return () => {
      clearTimeout(timer);
      running.current?.abort();
    };
  }, [isStale, outcome]);

  return {
    outcome: isCancelled ? null : outcome,
    stage: isStale ? (stage ?? 'start') : null,
    isCancelled,
    cancel: () => setCancelled(true),
    retry: () => {
      setCancelled(false);
      setStage(null);
      setOutcome(null);
    },
  };
}
