import { expect, test } from 'vitest';
import {
  NOTICE_ORDER,
  type NoticeKind,
  shownNotices,
  type Turn,
  whoseTurn,
} from '../../../../renderer/ui/notices/notice-order.ts';

test('during a meeting, a failure to save hides every other notice, whichever came first', () => {
  expect(shownNotices(NOTICE_ORDER, true)).toEqual(['save-failed']);
  expect(shownNotices(NOTICE_ORDER.toReversed(), true)).toEqual(['save-failed']);
});

test.each<[NoticeKind, NoticeKind]>([
  ['damaged', 'split'],
  ['read-only', 'sync'],
  ['sync', 'who-are-you'],
  ['approved', 'who-are-you'],
  ['who-are-you', 'twin-slots'],
  ['off-plan', 'twin-slots'],
  ['twin-slots', 'edited-apart'],
  ['duplicate-meeting', 'rule-conflict'],
  ['rule-conflict', 'pdf-offer'],
])('during a meeting, %s goes before %s', (first, second) => {
  expect(shownNotices([second, first], true)).toEqual([first]);
});

test('a newcomer in a past meeting is asked who they are, and told of the other meeting', () => {
  expect(shownNotices(['who-are-you', 'sync', 'other-meeting'], true)).toEqual([
    'other-meeting',
    'who-are-you',
  ]);
});

test('outside a meeting, the approval and the question of who one is stay beside the most urgent notice', () => {
  expect(shownNotices(['pdf-offer', 'who-are-you', 'approved', 'read-only'], false)).toEqual([
    'read-only',
    'approved',
    'who-are-you',
  ]);
  expect(shownNotices(['pdf-offer', 'twin-slots', 'approved'], false)).toEqual(['approved', 'twin-slots']);
});

test.each<[NoticeKind[], NoticeKind[] | null, Turn]>([
  [['off-plan'], null, 'notice'],
  [[], [], 'toast'],
  [['off-plan'], [], 'toast'],
  [['off-plan', 'sync'], ['off-plan'], 'notice'],
  [['sync'], ['sync'], 'toast'],
  [['sync', 'save-failed'], ['save-failed'], 'both'],
])('with %j, of which %j came before the toast, the turn goes to: %s', (pending, beforeToast, turn) => {
  expect(whoseTurn(pending, beforeToast)).toBe(turn);
});

test('the question of which meetings a change is for stays beside a lost connection, and hides nothing', () => {
  expect(shownNotices(['repeat-change', 'sync'], false)).toEqual(['sync', 'repeat-change']);
  expect(shownNotices(['edited-apart', 'repeat-change'], false)).toEqual(['repeat-change', 'edited-apart']);
});
