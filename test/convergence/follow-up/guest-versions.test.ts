// What a published version gives a guest who has only the meeting that holds the review.

import { expect, test } from 'vitest';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { removeAction } from '../../../shared/doc/commands/rewrite-action.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { REVIEW_ID } from '../../../shared/domain/series/standing.ts';
import { thaw } from '../../../shared/domain/versions/frozen.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { oldLinesOf } from '../../../shared/publish/versions/old-lines.ts';
import { openVersion } from '../../../shared/publish/versions/open-version.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { present } from '../../shared/doc/peers.ts';
import { fromOutline } from '../../shared/text/outline.ts';
import { Device, LIST, MINUTES, timeOf } from './device.ts';

const MONEY = 'money' as never;
const LAWYER = { id: 'lawyer' as never, name: 'ZZlawyer', email: '' };

function published() {
  const [ann, guest] = [new Device('Ann'), new Device('Gus', [2])];
  editItem(ann.doc(1), 'staff' as never, { confidential: true });
  ann.now = timeOf(1, 2);
  ann.addNote('hire', 'ZZbetween');
  ann.change(LIST, 'hire', { patch: { helpers: [LAWYER.id] }, newcomer: LAWYER });
  ann.editNote(2, 'hire', () => ['ZZreview']);
  ann.editNote(2, 'pay', () => ['Sent by post']);
  editItem(ann.doc(2), MONEY, { confidential: true });
  ann.hold(2);
  ann.publish(2);
  guest.sync(ann);
  return { ann, guest };
}

function versionOf(record: MeetingRecord) {
  const opened = openVersion(record, present(versionsOf(record.publications)[0]));
  if (!opened.ok) throw new Error('The version cannot be read');
  return opened.value.record;
}

const printed = (device: Device, confidential = false) =>
  renderMarkdown(versionOf(device.exported(2)), { ...MINUTES, confidential });

test('no word of another meeting’s confidential action item reaches the guest’s device', () => {
  const { guest } = published();
  const held = guest.bytes(2) + JSON.stringify(guest.exported(2).publications.map(thaw));
  expect(new Set(held.match(/Task [a-z]+|ZZ(?:review|between|lawyer)/g))).toEqual(
    new Set(['Task pay', 'Task call', 'ZZreview']),
  );
});

test('a member’s copy of the version has the whole review, also from JSON, and is unamended', () => {
  const today = published().ann.exported(2);
  const read = readMeetingJson(writeMeetingJson(today));
  if (!read.ok) throw new Error('The file cannot be read');
  for (const record of [today, read.value]) {
    expect(versionOf(record).review).toEqual(today.review);
    expect(versionOf(record).asVersion?.isWithheld).toBe(false);
    expect(latestPublished(record)?.isAmended).toBe(false);
  }
});

test('the version keeps a confidential action item’s status and note when the review is corrected', () => {
  const { ann } = published();
  const before = printed(ann, true);
  expect(before).toContain('Task hire');
  ann.change(2, 'hire', { patch: { status: 'done' } });
  ann.editNote(2, 'hire', () => ['ZZcorrected']);
  expect(printed(ann, true)).toBe(before);
});

test('the guest’s public copy equals a member’s, and none of its lines counts as removed', () => {
  const { ann, guest } = published();
  expect(printed(guest)).toContain('Sent by post');
  expect(printed(guest)).toBe(printed(ann));
  const today = guest.exported(2);
  expect(oldLinesOf(versionOf(today), today, MINUTES, guest.series())).toEqual([]);
  expect(versionOf(today).asVersion?.moved).toEqual([]);
});

test('a member is told that the version prints an action item that was deleted since', () => {
  const { ann } = published();
  removeAction(ann.doc(1), MONEY, 'call' as never);
  const today = ann.exported(2);
  expect(oldLinesOf(versionOf(today), today, MINUTES, ann.series())).toEqual(['Task call']);
});

test('a note that moves into a confidential item leaves the guest’s copy too', () => {
  const { ann, guest } = published();
  ann.editNote(2, 'pay', () => []);
  writeRichText(present(itemText(ann.doc(2), MONEY, 'minutes')), fromOutline(['Sent by post']));
  guest.sync(ann);
  expect(printed(guest)).not.toContain('Sent by post');
});

function noteInReview(device: Device, text: string): void {
  device.change(2, 'hire', { note: { date: null, by: null, text } });
}

test('a review’s note on a confidential action item is in its minutes, even if written afterwards, and with no guest', () => {
  const [ann, guest] = [new Device('Ann'), new Device('Gus', [2])];
  editItem(ann.doc(1), 'staff' as never, { confidential: true });
  ann.press(2, 'start');
  noteInReview(ann, 'ZZduring');
  ann.change(2, 'hire', { patch: { helpers: [LAWYER.id] }, newcomer: LAWYER });
  ann.change(2, 'hire', { patch: { status: 'deferred', deferredTo: 'ZZtribunal' } });
  ann.press(2, 'end');
  ann.now = timeOf(2, 1);
  noteInReview(ann, 'ZZafter');
  ann.publish(2);
  noteInReview(ann, 'ZZlater');
  ann.hold(3);
  guest.sync(ann);
  const record = guest.exported(2);
  expect(
    guest.bytes(2) + writeMeetingJson(record) + JSON.stringify(record.publications.map(thaw)),
  ).not.toMatch(/ZZ[a-z]{4}/);
  const words = (text: string) => text.match(/ZZ(during|after|later)/g);
  expect(printed(ann, true)).toMatch(/Deferred.*ZZlawyer|ZZlawyer.*Deferred/is);
  expect([printed(ann), printed(ann, true), ann.printed(3, { confidential: true })].map(words)).toEqual([
    null,
    ['ZZduring', 'ZZafter'],
    ['ZZlater'],
  ]);
});

test('a confidential review’s note stays confidential when its action item becomes public', () => {
  const ann = new Device('Ann');
  editItem(ann.doc(1), 'staff' as never, { confidential: true });
  editItem(ann.doc(2), REVIEW_ID, { confidential: true });
  noteInReview(ann, 'ZZduring');
  ann.hold(2);
  editItem(ann.doc(1), 'staff' as never, { confidential: false });
  expect(ann.printed(2, { confidential: true })).toContain('ZZduring');
  expect(ann.printed(2) + writeMeetingJson(ann.exported(1))).not.toContain('ZZduring');
});
