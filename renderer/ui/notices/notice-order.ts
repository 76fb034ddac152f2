// The priorities of a meeting's notices.

/** Most urgent first. */
export const NOTICE_ORDER = [
  // Work is at risk, or cannot go on.
  'save-failed',
  'damaged',
  'read-only',
  'split',
  'repaired',
  // These leave after a few seconds, so they would be missed behind one that waits for an answer.
  'moved-on',
  'sync',
  // These stay until somebody acts.
  'approved',
  'who-are-you',
  'off-plan',
  'twin-slots',
  'edited-apart',
  'duplicate-meeting',
  'rule-conflict',
  'pdf-offer',
] as const;

export type NoticeKind = (typeof NOTICE_ORDER)[number];

/** Outside a meeting these have a row of their own: a lasting notice would hide their controls for good. */
const OWN_ROW: readonly NoticeKind[] = ['approved', 'who-are-you'];

/** Which of the notices that apply are shown, most urgent first. */
export function shownNotices(pending: readonly NoticeKind[], isInMeeting: boolean): NoticeKind[] {
  const sorted = NOTICE_ORDER.filter((kind) => pending.includes(kind));
  if (isInMeeting) return sorted.slice(0, 1);
  const first = sorted.find((kind) => !OWN_ROW.includes(kind));
  return sorted.filter((kind) => kind === first || OWN_ROW.includes(kind));
}
