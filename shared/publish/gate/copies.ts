// What is written like an export of Publish, but where nobody sees a switch or a warning.

import type { DisclosureTest } from '../../domain/files/confidential-quotes.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import type { PublishOptions } from '../publish-options.ts';
import type { Copy } from '../redact.ts';
import { redactWithAmendments } from '../versions/amendments.ts';
import { withoutCodes } from '../without-access.ts';
import { withoutInvites } from '../without-invites.ts';
import { withoutQuotes } from '../without-quotes.ts';
import { asPublic, type Public } from './public.ts';
import { redactLines } from './rows.ts';

const NEVER_IN_FOLDER = { dialIn: false, absenceReasons: false, comments: false } as const;

/** Has neither confidential items nor quotes of confidential talk. */
export function unaskedCopy(
  record: MeetingRecord,
  options: PublishOptions,
  discloses: DisclosureTest | null,
): Public<Copy> {
  return asPublic(
    withoutQuotes(redactWithAmendments(record, { ...options, confidential: false }), discloses),
  );
}

export function folderCopy(
  record: MeetingRecord,
  options: PublishOptions,
  discloses: DisclosureTest | null,
): Public<Copy> {
  return unaskedCopy(record, { ...options, ...NEVER_IN_FOLDER }, discloses);
}

/** One meeting's part of a folder's list of action items. */
export function folderSection<T extends { readonly confidential?: boolean }>(
  title: string,
  lines: readonly T[],
  record: MeetingRecord | null,
): Public<{ readonly title: string; readonly lines: readonly T[] }> {
  const said = withoutCodes(withoutInvites({ title, lines }), record ?? {});
  // Without the other meetings, the notes that were typed in their reviews are left out.
  return asPublic({ ...said, lines: redactLines(said.lines, []) });
}
