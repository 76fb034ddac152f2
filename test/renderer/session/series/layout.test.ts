import { beforeEach, expect, test } from 'vitest';
import * as Y from 'yjs';
import { sharedPublishOptions } from '../../../../renderer/session/library/exports/publish-settings.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { readLayout, setLayout } from '../../../../shared/doc/series/layout.ts';
import { isUntouched } from '../../../../shared/doc/series/untouched.ts';
import { decode, encodeWhole } from '../../../../shared/doc/without-deleted.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { testPage } from '../test-session.ts';
import { date, NEWS, startDesk, weekly } from './desk.ts';

const FIRST = 'first' as MeetingId;
const LOGO = 'data:image/png;base64,AAAAAA==';

beforeEach(() => void testPage());

test.each([
  [1, 2],
  [2, 1],
])('choices made apart add up, and a migrated one gives way (clients %i and %i)', (first, second) => {
  const [ana, ben] = [new Y.Doc(), new Y.Doc()];
  [ana.clientID, ben.clientID] = [first, second];
  setLayout(ana, { footer: 'New', 'minutes.summary': false });
  setLayout(ben, { footer: 'Old', logo: LOGO }, true);
  setLayout(ben, { 'minutes.approval': true });
  Y.applyUpdate(ana, Y.encodeStateAsUpdate(ben));
  expect(readLayout(ana)).toEqual({
    footer: 'New',
    logo: LOGO,
    'minutes.summary': false,
    'minutes.approval': true,
  });
});

test.each([
  ['logo', 'https://example.org/logo.png'],
  ['logo', 'data:image/svg+xml;base64,AAAA'],
  ['logo', 'data:image/png;base64,AAAAA'],
  ['logo', `data:image/png;base64,${'A'.repeat(100_000)}`],
  ['footer', 'x'.repeat(201)],
  ['footer', true],
  ['minutes.summary', 'yes'],
  ['dialIn', true],
])('an invalid %s is passed over (%#)', (name, value) => {
  const doc = new Y.Doc();
  setLayout(doc, { [name]: value });
  expect(readLayout(doc)).toEqual({});
});

async function firstMeeting() {
  const desk = await startDesk('2026-10-27');
  await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27')), { id: FIRST });
  return { desk, settings: desk.library.settings, first: await desk.open(FIRST) };
}

test('a document reveals nothing, and the choices of release 0.4 fill its gaps', async () => {
  const { settings, first } = await firstMeeting();
  for (const part of ['confidential', 'dialIn', 'comments', 'absenceReasons', 'approval'])
    setLayout(first.doc, { [`minutes.${part}`]: true, footer: 'Shared', paper: 'A0' });
  const minutes = { comments: true, absenceReasons: false, summary: false };
  await settings.put(`publish.single.${FIRST}`, { footer: 'Own', logo: LOGO, minutes });
  const expected = { footer: 'Shared', logo: LOGO, approval: true, absenceReasons: false, summary: false };
  expect(await sharedPublishOptions(settings, first, null)).toEqual(expected);
  expect(await sharedPublishOptions(settings, first, null, { mayReveal: true })).toEqual({
    ...expected,
    comments: true,
  });
});

test('a series starts with the layout of its first meeting, and a guest without the series gets it', async () => {
  const { desk, settings, first } = await firstMeeting();
  await desk.edit(FIRST, (doc) => setLayout(doc, { logo: LOGO, footer: 'Old' }));
  const id = await setRepeat(desk.services, first, parseRecurrence('2026-10-27/weekly/1'), new Set([NEWS]));
  await first.dispose();
  await desk.edit(id, (doc) => setLayout(doc, { footer: 'New' }));
  const expected = { logo: LOGO, footer: 'New' };
  expect(await sharedPublishOptions(settings, first, await desk.series(id))).toEqual(expected);
  const next = await desk.open(occurrenceId(id, date('2026-11-03')));
  await expect.poll(() => sharedPublishOptions(settings, next, null)).toEqual(expected);
  expect(isUntouched(next.doc)).toBe(true);
  expect(readLayout(decode(encodeWhole(next.doc))), 'a Quorum file has it').toEqual(expected);
});
