// Removes what may let a reader into a call, where nobody can be asked: known secrets, and each code that has no answer Print.

import type { Answer } from '../domain/doubts/answers.ts';
import { mergeRanges, withhold } from '../domain/doubts/lines.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { WEB_ADDRESS } from '../domain/plan/call-links.ts';
import {
  bareAddress,
  type CallSecrets,
  type CallSource,
  callSecrets,
  invitationLines,
  mergeCallSecrets,
} from '../domain/plan/call-secrets.ts';
import { createInvitationFinder } from './doubts/find-codes.ts';
import { accessRules, changedWords } from './doubts/known-access.ts';
import { type Detector, screen } from './doubts/screen.ts';
import { screenMeeting } from './doubts/screen-meeting.ts';

/** Returns the same record where there is nothing to remove. Invitations are also found where they were pasted into a text. */
export function withoutAccess(record: MeetingRecord): MeetingRecord {
  return screenMeeting(record, { dialIn: false, absenceReasons: true, confidential: true }).value;
}

export interface WordsSource extends CallSource {
  readonly answers?: readonly Answer[] | undefined;
  /** A row's call link, without its query. */
  readonly callLink?: string | undefined;
  /** Finds reasons for absence, where those are to go too. */
  readonly reason?: Detector;
}

/** Removes the same, and invite keys, from words that were taken out of a meeting. */
export function withoutCodes<T>(words: T, source: WordsSource = {}): T {
  const { seriesCalls, logistics: ways, callLink, reason, answers = [] } = source;
  const own = { links: [], lines: invitationLines(words) };
  const { known, code } = accessRules(mergeCallSecrets([seriesCalls, callSecrets(source), own]), {
    ways,
    callLink,
  });
  return screen(words, { known, detectors: { code, ...(reason && { reason }) }, answers }).value;
}

/** Removes only these links' queries and these codes. */
export function withoutKnownCodes<T>(words: T, { links, lines }: CallSecrets): T {
  const findCodes = createInvitationFinder(lines);
  const cut = withhold(words, ({ text }) =>
    mergeRanges(findCodes(text)).map(([from, to]) => [from, to, '…']),
  );
  return withhold(cut, ({ text }) =>
    changedWords(text, WEB_ADDRESS, (address) => (links.includes(address) ? bareAddress(address) : address)),
  );
}
