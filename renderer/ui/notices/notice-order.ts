// The priorities of a meeting's notices.

/** Work is at risk, cannot go on, or was read by others. A viewer always has `read-only`, so what they must see precedes it. */
const URGENT = [
  'save-failed',
  'damaged',
  'keep-tab',
  'other-meeting',
  'read-only',
  'split',
  'repaired',
  'exposed',
  'hosting',
] as const;
/** These leave after a few seconds, so they would be missed behind one that waits for an answer. */
const PASSING = ['sync'] as const;

/** Most urgent first. */
export const NOTICE_ORDER = [
  ...URGENT,
  ...PASSING,
  // These stay until somebody acts.
  'large-deletion',
  'awaited-reader',
  'recovered',
  'lost-files',
  'approved',
  'who-are-you',
  'repeat-change',
  'calendar-event',
  'off-plan',
  'left-over',
  'twin-slots',
  'edited-apart',
  'duplicate-meeting',
  'rule-conflict',
  'pdf-offer',
] as const;

export type NoticeKind = (typeof NOTICE_ORDER)[number];

/** Nothing is lost if this notice goes unseen for a while. */
export function canWait(kind: NoticeKind): boolean {
  return NOTICE_ORDER.indexOf(kind) > NOTICE_ORDER.indexOf('lost-files');
}

/** Outside a meeting these have a row of their own: a lasting notice would hide their controls for good. */
const OWN_ROW: readonly NoticeKind[] = ['other-meeting', 'approved', 'who-are-you', 'repeat-change'];

/** Which of the notices that apply are shown, most urgent first. */
export function shownNotices(pending: readonly NoticeKind[], isInMeeting: boolean): NoticeKind[] {
  const sorted = NOTICE_ORDER.filter((kind) => pending.includes(kind));
  // A newcomer who has come to the wrong meeting is still asked who they are.
  if (isInMeeting)
    return sorted.filter((kind, at) => at === 0 || (kind === 'who-are-you' && sorted[0] === 'other-meeting'));
  const first = sorted.find((kind) => !OWN_ROW.includes(kind));
  return sorted.filter((kind) => kind === first || OWN_ROW.includes(kind));
}

export type Turn = 'notice' | 'toast' | 'both';

/**
 * Whether a meeting shows its notice or its toast. `beforeToast` has the notices that were there when the latest toast
 * came, and is `null` without a toast. An urgent notice can neither wait nor hold back an Undo for as long as it lasts.
 */
export function whoseTurn(pending: readonly NoticeKind[], beforeToast: readonly NoticeKind[] | null): Turn {
  if (beforeToast === null) return 'notice';
  const [first] = shownNotices(pending, true);
  if (URGENT.some((kind) => kind === first)) return 'both';
  return PASSING.some((kind) => kind === first && !beforeToast.includes(kind)) ? 'notice' : 'toast';
}
