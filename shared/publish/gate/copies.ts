// Redacted copies of a meeting for the exports that ask the user nothing: the browser's Print, and the Markdown folder that is
// written in the background. They leave out confidential items, and every passage that may be secret and that nobody has allowed.

import type { DisclosureTest } from '../../domain/files/confidential-quotes.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import type { MeetingRegister } from '../../domain/registers/register-lines.ts';
import { createReasonFinder } from '../doubts/find-reasons.ts';
import type { PublishOptions } from '../publish-options.ts';
import type { Copy } from '../redact.ts';
import { redactWithAmendments } from '../versions/amendments.ts';
import { type WordsSource, withoutCodes } from '../without-access.ts';
import { asPublic, type Public } from './public.ts';

const NEVER_IN_FOLDER = { dialIn: false, absenceReasons: false, comments: false } as const;

/** `discloses` finds quotations of confidential talk, where the meeting has a transcript. */
export function unaskedCopy(
  record: MeetingRecord,
  options: PublishOptions,
  discloses: DisclosureTest | null,
): Public<Copy> {
  return asPublic(redactWithAmendments(record, { ...options, confidential: false, discloses }));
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
  source: WordsSource & Pick<MeetingRegister, 'people'>,
): Public<{ readonly title: string; readonly lines: readonly T[] }> {
  const open = { title, lines: lines.filter(({ confidential }) => !confidential) };
  return asPublic(withoutCodes(open, { ...source, reason: createReasonFinder({ people: source.people }) }));
}
