import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { findQuestions } from '../../../renderer/features/publish/questions/find-questions.ts';
import { applyChanges, inverseOf } from '../../../renderer/session/actions/change-actions.ts';
import { buildFacts } from '../../../renderer/storage/lists/meeting-summary.ts';
import { editEntity, removeEntity } from '../../../shared/doc/change.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { removeAction } from '../../../shared/doc/commands/rewrite-action.ts';
import { copyMeeting } from '../../../shared/doc/copy-meeting.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import { eraseFromVersion } from '../../../shared/doc/erase-version.ts';
import { deleteNotesOn } from '../../../shared/doc/follow-up/review.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { restoreVersion } from '../../../shared/doc/restore-version.ts';
import { updatesOf } from '../../../shared/doc/schema.ts';
import { decode } from '../../../shared/doc/without-deleted.ts';
import { compareRecords } from '../../../shared/domain/compare/compare-records.ts';
import { notesOnDeleted } from '../../../shared/domain/follow-up/notes.ts';
import { passagesOf } from '../../../shared/domain/search/passages.ts';
import { REVIEW_ID } from '../../../shared/domain/series/standing.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { holdsConfidential } from '../../../shared/publish/without-confidential.ts';
import { writeBundle } from '../../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { date, newId, present } from '../../shared/doc/peers.ts';
import { exportedText, reopen } from '../../shared/publish/export-samples.ts';
import { docOf } from '../../shared/publish/sample-series.ts';
import { Device, LIST, MINUTES, timeOf } from './device.ts';

const DONE = { patch: { status: 'done' } } as const;
const SAM = { id: 'sam' as never, name: 'Sam Lee', email: '' };
const due = (on: string) => ({ patch: { due: date(on) } });
const reviewed = (device: Device, week: number, id = 'pay') =>
  device.exported(week).review?.tasks.find((task) => task.id === id);
const two = () => [new Device('Ann'), new Device('Ben')] as const;

test('a tick and two first notes that are made at once all count', () => {
  const [ann, ben] = two();
  ann.press(2, 'start');
  ann.change(2, 'pay', DONE);
  ann.editNote(2, 'pay', () => ['Paid on Friday']);
  ben.editNote(2, 'pay', () => ['Receipt is filed']);
  ben.sync(ann, [2]);
  ben.press(2, 'end');
  expect(reviewed(ben, 2)?.status).toBe('done');
  expect(
    reviewed(ben, 2)
      ?.notes?.map(({ text }) => text)
      .sort(),
  ).toEqual(['Paid on Friday', 'Receipt is filed']);
  expect(reviewed(ben, 3)).toBeUndefined();
});

test.each(['2026-03-01', '2026-04-01'])(
  'two dates that are set apart are a conflict of that review, until %s is chosen',
  (to) => {
    const [ann, ben] = two();
    ann.publish(1);
    const first = ann.printed(1);
    ann.change(2, 'pay', due('2026-03-01'));
    ben.change(2, 'pay', due('2026-04-01'));
    ann.sync(ben);
    expect(ann.printed(2)).toContain('disputed');
    expect([ann.printed(1), reviewed(ann, 3)?.disputed]).toEqual([first, undefined]);
    ann.change(2, 'pay', { choice: { field: 'due', to: date(to) } });
    expect(ann.printed(2)).not.toContain('disputed');
    expect(ann.task('pay').due).toBe(to);
  },
);

test.each(['timed', 'untimed'])(
  'a tick and a note between two %s meetings are in the next minutes only',
  (how) => {
    const ann = new Device('Ann');
    const hold = (week: number) =>
      how === 'timed' ? ann.hold(week) : ann.editNote(week, 'call', () => ['No news']);
    hold(2);
    const before = [ann.printed(1), ann.printed(2)];
    ann.now = timeOf(2, 4);
    ann.change(LIST, 'pay', DONE);
    ann.addNote('pay', 'Paid in cash');
    hold(3);
    ann.hold(4);
    expect([ann.printed(1), ann.printed(2)]).toEqual(before);
    expect(ann.printed(3)).toMatch(
      /\[x\].*Task pay.*\n.*Done since the last meeting \(13 February 2026\)\n.*Paid in cash \(Ann, 13 February 2026\)/,
    );
    expect(reviewed(ann, 4)).toBeUndefined();
  },
);

test('a tick or note in a published review changes those minutes, unless it is taken back', () => {
  const ann = new Device('Ann');
  ann.hold(2);
  ann.publish(2);
  const isAmended = () => latestPublished(ann.exported(2))?.isAmended;
  const tick = ann.change(2, 'pay', DONE);
  expect([reviewed(ann, 2)?.status, isAmended()]).toEqual(['done', true]);
  applyChanges(ann.doc(2), [inverseOf(tick)]);
  expect([reviewed(ann, 2)?.status, isAmended()]).toEqual(['open', false]);
  ann.change(2, 'pay', DONE);
  ann.change(2, 'pay', { patch: { status: 'open' } });
  expect(isAmended()).toBe(false);
  ann.editNote(2, 'pay', () => ['Late']);
  expect(isAmended()).toBe(true);
  ann.editNote(2, 'pay', () => []);
  expect(isAmended()).toBe(false);
});

test('correcting an earlier review does not undo what a later one set', () => {
  const ann = new Device('Ann');
  ann.change(3, 'pay', due('2026-05-01'));
  ann.now = timeOf(4);
  ann.change(2, 'pay', due('2026-04-01'));
  expect([reviewed(ann, 2)?.due, ann.task('pay').due]).toEqual(['2026-04-01', '2026-05-01']);
});

test('a rewording corrects the first minutes, and those in between say when', () => {
  const ann = new Device('Ann');
  ann.hold(2);
  ann.now = timeOf(3);
  ann.press(3, 'start');
  ann.change(3, 'pay', { patch: { text: 'Withhold the rent' } });
  expect(ann.printed(1)).toContain('Withhold the rent');
  expect([1, 2, 3].map((week) => ann.printed(week).includes('Reworded'))).toEqual([false, true, false]);
});

function followed() {
  const ann = new Device('Ann');
  ann.now = timeOf(1, 2);
  ann.addNote('pay', 'ZZmonday');
  ann.change(2, 'pay', { patch: { assignees: [SAM.id], due: date('2026-04-01') }, newcomer: SAM });
  ann.editNote(2, 'pay', () => ['ZZreview', 'ZZsecond']);
  ann.hold(2);
  editItem(ann.doc(3), REVIEW_ID, { confidential: true });
  ann.editNote(3, 'pay', () => ['ZZhush']);
  ann.hold(3);
  ann.now = timeOf(3, 2);
  ann.change(LIST, 'pay', DONE);
  ann.addNote('pay', 'ZZlatest');
  return ann;
}

test('JSON and the action CSV give current values, and JSON the agreed ones beside them', async () => {
  const record = followed().exported(1);
  const json = JSON.parse(writeMeetingJson(record));
  const [line] = json.days[0].blocks[0].items[0].minutes.content;
  expect(line.attrs).toMatchObject({ status: 'done', due: '2026-04-01', assignees: ['sam'] });
  expect(json.people).toContainEqual(expect.objectContaining({ id: 'sam', name: 'Sam Lee' }));
  expect(json.followUp.tasks[0].agreed).toMatchObject({ status: 'open', due: null, assignees: ['marco'] });
  expect(JSON.stringify(line).match(/ZZ\w+/g)).toEqual(['ZZmonday', 'ZZreview', 'ZZsecond', 'ZZlatest']);
  expect(json.laterNotes).toHaveLength(4);
  expect(await exportedText('csv', record, { what: 'actions' })).toContain(
    'Task pay,Sam Lee,,2026-04-01,done',
  );
  for (const what of ['minutes', 'agenda', 'actions'] as const)
    expect(await exportedText('html', record, { what, confidential: true })).not.toContain('ZZ');
});

test.each(['json', 'quorum'])('a series that is moved as %s files prints the same, and goes on', (format) => {
  const [ann, ben] = [followed(), new Device('Ben', [4])];
  for (const week of [1, 2, 3]) {
    const record = ann.exported(week);
    const file = reopen(
      `a.${format}`,
      format === 'json' ? strToU8(writeMeetingJson(record)) : writeBundle(record, new Map()),
    ).record;
    expect(renderMarkdown(file, MINUTES)).toBe(ann.printed(week));
    if (format === 'quorum' && week === 1) expect(JSON.stringify(file)).not.toMatch(/ZZreview|ZZhush/);
    ben.docs.set(week, docOf(file));
    expect(ben.task('pay')).toMatchObject({ status: 'done', due: '2026-04-01', assignees: ['sam'] });
  }
  expect(ben.bytes(1)).not.toMatch(/ZZreview|ZZhush/);
  for (const week of [2, 3, 4]) expect(ben.exported(week).review).toEqual(ann.exported(week).review);
  expect(ben.task('pay').progress.map(({ text }) => text)).toEqual(
    ann.task('pay').progress.map(({ text }) => text),
  );
});

test('the passcode of an invitation in a note is left out, also where it is repeated', () => {
  const ann = new Device('Ann');
  ann.editNote(2, 'pay', () => [
    'Join Zoom Meeting',
    'https://zoom.us/j/81234567890',
    'Meeting ID: 812 3456 7890',
    'Passcode: x7Kp2q',
  ]);
  ann.editNote(2, 'call', () => ['Try x7Kp2q again']);
  expect([true, false].map((dialIn) => ann.printed(2, { dialIn }).includes('x7Kp2q'))).toEqual([true, false]);
});

test('a guest is warned of publishing without the review, and a member can then publish the whole', () => {
  const [ann, guest] = [followed(), new Device('Gus', [2])];
  guest.sync(ann);
  expect(findQuestions(guest.exported(2), { what: 'minutes' })[0]?.text).toMatch(
    /^The review lacks 3 action items/,
  );
  for (const publisher of [guest, ann]) {
    publisher.publish(2);
    guest.sync(ann);
    expect([guest, ann].map((each) => latestPublished(each.exported(2))?.isAmended)).toEqual([
      false,
      publisher === guest,
    ]);
  }
});

test('a cancelled review prints what was done in it, and nothing else', async () => {
  const ann = new Device('Ann');
  ann.change(2, 'pay', DONE);
  editEntity(ann.doc(2), 'items', REVIEW_ID, { cancelled: '' });
  expect(ann.exported(2).review?.tasks).toMatchObject([{ id: 'pay', status: 'done' }]);
  ann.editNote(2, 'call', () => ['ZZleft a message']);
  for (const format of ['md', 'readable'] as const)
    expect(new Set((await exportedText(format, ann.exported(2))).match(/Task \w+|ZZ\w+/g))).toEqual(
      new Set(['Task pay', 'Task call', 'ZZleft']),
    );
});

test('a meeting with nothing but a tick in its review counts as held, until an earlier version is restored', () => {
  const ann = new Device('Ann');
  const version = decode(Y.encodeStateAsUpdate(ann.doc(2)));
  const state = () => [
    ann.register(2).isHeld,
    buildFacts('week-2' as never, readRecord(ann.doc(2)), ann.now).minutes !== 'none',
    ann.task('pay').status,
  ];
  ann.change(2, 'pay', DONE);
  expect(state()).toEqual([true, true, 'done']);
  restoreVersion(ann.doc(2), version, newId);
  expect(state()).toEqual([false, false, 'open']);
});

test('a colleague who missed last week’s tick does not reopen the action item by changing its date', () => {
  const [ann, ben] = two();
  ann.change(2, 'pay', DONE);
  ann.hold(3);
  ben.change(3, 'pay', due('2026-04-01'));
  ann.sync(ben);
  expect(reviewed(ann, 3)).toMatchObject({ status: 'done', due: '2026-04-01' });
});

test('a note is withheld where its action item is missing, and a file keeps it as confidential', async () => {
  const guest = new Device('Gus', [2]);
  guest.sync(followed());
  const record = guest.exported(2);
  expect(await exportedText('html', record, { confidential: true })).not.toContain('ZZ');
  expect([holdsConfidential(record), writeMeetingJson(record).includes('ZZreview')]).toEqual([true, true]);
});

test('a note is found, compared, restored and erased, and is in no duplicate of its meeting', () => {
  const ann = followed();
  const [doc, version, copy] = [ann.doc(2), decode(Y.encodeStateAsUpdate(ann.doc(2))), new Y.Doc()];
  expect(passagesOf(readRecord(doc))).toContainEqual(
    expect.objectContaining({ item: REVIEW_ID, text: 'ZZreview\nZZsecond' }),
  );
  expect(passagesOf(readRecord(ann.doc(LIST))).map(({ text }) => text)).toEqual(['ZZmonday', 'ZZlatest']);
  copyMeeting(doc, copy, ann.now);
  expect(Buffer.from(Y.encodeStateAsUpdate(copy)).includes('ZZreview')).toBe(false);
  ann.editNote(2, 'pay', () => ['ZZsecond']);
  ann.editNote(2, 'call', () => ['ZZnew']);
  expect(compareRecords(readRecord(version), readRecord(doc))).toMatchObject([
    { before: 'ZZreview', after: '' },
    { before: '', after: 'ZZnew' },
  ]);
  restoreVersion(doc, version, newId);
  expect(readRecord(doc).reviewNotes).toEqual(readRecord(version).reviewNotes);
  expect(eraseDeletedText(doc, ann.now)).toBe(true);
  expect(ann.bytes(2)).not.toContain('ZZnew');
  removeEntity(doc, 'items', REVIEW_ID);
  eraseDeletedText(doc, ann.now);
  expect(ann.bytes(2)).not.toContain('ZZ');
});

test('the notes on a deleted action item are found, and erased from saved versions too', () => {
  const ann = followed();
  ann.editNote(2, 'call', () => ['Stays']);
  removeAction(ann.doc(1), 'money' as never, 'pay' as never);
  const noted = notesOnDeleted(ann.register(1), ann.series().all);
  expect([...noted.keys()].sort()).toEqual(['week-0', 'week-2', 'week-3']);
  for (const [id, tasks] of noted) {
    const doc = ann.doc(Number(id.at(-1)));
    const version = decode(Y.encodeStateAsUpdate(doc));
    deleteNotesOn(doc, tasks);
    eraseDeletedText(doc, ann.now);
    eraseFromVersion(version, doc);
    for (const each of [doc, version])
      expect(Buffer.from(Y.encodeStateAsUpdate(each)).toString()).not.toMatch(/ZZ[a-z]{4}/);
  }
  expect(ann.printed(2)).toContain('Stays');
});

test.each([
  ['public', true],
  ['confidential', false],
])(
  'later minutes keep their note on a deleted action item only if that was public (it was %s)',
  async (_, isKept) => {
    const ann = new Device('Ann');
    ann.press(2, 'start');
    ann.editNote(2, 'pay', () => ['Paid on Friday']);
    ann.press(2, 'end');
    editItem(ann.doc(1), 'money' as never, { confidential: !isKept });
    removeAction(ann.doc(1), 'money' as never, 'pay' as never);
    eraseDeletedText(ann.doc(1), ann.now);
    const record = ann.exported(2);
    for (const text of [ann.printed(2), await exportedText('html', record)]) {
      expect(/Deleted action item.*Paid on Friday/s.test(text)).toBe(isKept);
      expect([text.includes('Paid on Friday'), text.includes('not listed: 1')]).toEqual([isKept, !isKept]);
      expect(text).not.toContain('Task pay');
    }
    expect(reopen('week.json', strToU8(writeMeetingJson(record))).record.review).toEqual(record.review);
    expect(ann.printed(3)).not.toContain('Deleted action item');
  },
);

test('a note that is typed while a colleague deletes the review item keeps that item', () => {
  const [ann, ben] = two();
  removeEntity(ann.doc(2), 'items', REVIEW_ID);
  ben.editNote(2, 'pay', () => ['Still here']);
  ann.sync(ben);
  expect(ann.printed(2)).toContain('Still here');
});

test.each([
  { to: 'finished' },
  { field: 'constructor' },
  { at: 1e300 },
  { date: 'soon' },
  { replaces: 7 },
  { by: {} },
  { field: 'person', to: null },
])('an update from a peer with %j is ignored', (wrong) => {
  const ann = new Device('Ann');
  const update = present(ann.change(LIST, 'pay', DONE).updates?.add[0]);
  updatesOf(ann.doc(LIST)).set(update.id, { ...update, ...wrong });
  expect(ann.task('pay').history).toBeUndefined();
});
