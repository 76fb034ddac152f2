// Removes the keys from Quorum invites: whoever has one can read the whole meeting.

import { type Cut, rangesOf, withhold } from '../domain/doubts/lines.ts';

/** The start of a code, after `/join/` or `quorum:` (also percent-encoded) or by itself, and the lines that a mail wrapped it into. */
const CODE =
  /(?:(?<=(?:\/|%(?:25)?2F)join(?:\/|%(?:25)?2F)|quorum:(?:\/\/)?(?:join)?[#/]{0,2})v\d{1,3}\.[\w-]*|v[12]\.A[\w-]{42,})(?:\n(?:> ?)*[\w-]{20,}(?=\n|$))*/gi;

export function inviteCuts(text: string): readonly Cut[] {
  return rangesOf(text, CODE).map(([from, to]) => [from, to, '…']);
}

/** Returns the same value where it has no invite. */
export function withoutInvites<T>(value: T): T {
  return withhold(value, ({ text }) => inviteCuts(text));
}
