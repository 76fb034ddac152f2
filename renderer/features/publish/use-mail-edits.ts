// What was typed into the Send dialog. It is kept while the window is open, so closing the dialog loses nothing.

import { useState } from 'react';
import type { MailEdits, PublishOptions } from '../../../shared/publish/publish-options.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';

interface KeptEdits extends MailEdits {
  /** The summary from which `text` was edited. */
  readonly basis?: string;
}

const kept = new Map<string, KeptEdits>();

/** A copy that shows something else has edits of its own: confidential text never passes into an open copy. */
export function useMailEdits(options: PublishOptions): readonly [KeptEdits, (edits: KeptEdits) => void] {
  const { what, person, days, confidential, dialIn, absenceReasons } = options;
  const key = JSON.stringify([useOpenMeeting().id, what, person, days, confidential, dialIn, absenceReasons]);
  const [, render] = useState<KeptEdits>();
  const setEdits = (edits: KeptEdits): void => {
    kept.set(key, edits);
    render(edits);
  };
  return [kept.get(key) ?? {}, setEdits];
}
