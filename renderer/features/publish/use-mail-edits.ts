// What was typed into the Send dialog. It is kept while the window is open, so closing the dialog loses nothing.

import { useState } from 'react';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import {
  type Attached,
  attachedOf,
  followStatus,
  followVersion,
} from '../../../shared/publish/mail/follow-version.ts';
import type { MailEdits } from '../../../shared/publish/publish-options.ts';
import type { Copy } from '../../../shared/publish/redact.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';

interface KeptEdits extends MailEdits {
  /** The summary from which `text` was edited. */
  readonly basis?: string;
}

const kept = new Map<string, { readonly edits: KeptEdits; readonly attached: Attached }>();

/** A copy that shows something else has edits of its own: confidential text never passes into an open copy. */
export function useMailEdits(
  record: MeetingRecord,
  copy: Copy,
): readonly [KeptEdits, (edits: KeptEdits) => void] {
  const { what, person, days, confidential, dialIn, absenceReasons } = copy.options;
  const key = JSON.stringify([useOpenMeeting().id, what, person, days, confidential, dialIn, absenceReasons]);
  const [, render] = useState<KeptEdits>();
  const attached = attachedOf(record, copy);
  const setEdits = (edits: KeptEdits): void => {
    kept.set(key, { edits, attached });
    render(edits);
  };
  const { edits, attached: before } = kept.get(key) ?? { edits: {}, attached };
  const followed: KeptEdits = {
    ...edits,
    ...(edits.subject && { subject: followVersion(edits.subject, before, attached, copy) }),
    ...(edits.text && { text: followStatus(edits.text, before, attached) }),
    ...(edits.basis && { basis: followStatus(edits.basis, before, attached) }),
  };
  return [followed, setEdits];
}
