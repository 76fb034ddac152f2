import { describe, expect, test } from 'vitest';
import { findContradictions } from '../../../renderer/features/publish/find-contradictions.ts';
import { storedDefaults } from '../../../shared/domain/fields/field.ts';
import { ATTACHMENT } from '../../../shared/domain/fields/tables.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { freeze, thaw } from '../../../shared/domain/versions/frozen.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { openVersion, standingVersion } from '../../../shared/publish/versions/open-version.ts';
import type { RichDoc } from '../../../shared/text/rich-text.ts';
import { present } from '../doc/peers.ts';
import { A, B, next, plain, start } from '../domain/presses.ts';
import { exportedText } from './export-samples.ts';
import {
  action,
  day,
  decision,
  doc,
  emptyRecord,
  instant,
  item,
  motion,
  NOW,
  person,
} from './sample-record.ts';
import { buildPrintable, ofRevision } from './whole-meeting.ts';

const at = (time: string) => instant(`2026-03-11T${time}Z`);

function held(ticks: Record<string, string>, confidential = false): MeetingRecord {
  const minutes = doc(
    ...[decision('said', 'Mend the roof'), decision('blank', ' '), motion('m', ' ')],
    ...[action('assigned', ' ', { assignees: ['Ana' as never] }), action('nothing', ' ')],
  );
  return emptyRecord({
    meta: { ...emptyRecord().meta, timeZone: 'UTC' as TimeZone },
    people: ['Ana', 'Mia', 'Noor', 'Ola'].map((name) => person(name, name)),
    days: [day('d', '2026-03-11', [item('a', { confidential }), item('b', { minutes })])],
    run: [start('1', at('09:00'), A), next('2', at('09:30'), A, B), plain('3', at('10:00'), 'end')],
    attendance: Object.entries(ticks).map(([id, from]) => ({
      id,
      person: id,
      from: at(from),
      to: null,
      note: '',
    })) as never,
  });
}
const LATE = { Mia: '09:01', Noor: '09:20' };
const numbersIn = (text: string) => [...new Set(text.match(/\b[ADM]\d\b/g))].sort();

test('a line without words, assignee, vote or notes is not printed', async () => {
  expect(numbersIn(await exportedText('readable', held({})))).toEqual(['A1', 'D1']);
});

test.each([false, true])(
  'ticking only latecomers marks nobody absent (first item confidential: %s)',
  async (isSecret) => {
    const text = await exportedText('readable', held(LATE, isSecret), { roomCounts: true });
    expect(text).toMatch(/Present.*Mia, Noor.*\n.*Invited.*Ana, Ola/);
    expect(text).not.toMatch(/Absent|in the room/);
  },
);

test('one tick from the start makes the latecomers’ ticks a roll call', async () => {
  expect(await exportedText('readable', held({ ...LATE, Ana: '09:00' }))).toMatch(/Absent.*Ola/);
});

describe('one day’s roll call does not speak for a day that has minutes and no timer', () => {
  const first = held({ Ana: '09:00', Mia: '09:00', Noor: '09:00' });
  const withSecondDay = (minutes: RichDoc): MeetingRecord => ({
    ...first,
    days: [...first.days, day('e', '2026-03-12', [item('c', { minutes, presenters: ['Ola' as never] })])],
  });
  const minuted = withSecondDay(doc(decision('later', 'Paint the hall')));

  test('the minutes name the day of each absence, and the day without a roll call', async () => {
    const text = await exportedText('readable', minuted);
    expect(text).toMatch(/Absent.*Ola \(Wed\)/);
    expect(text).toMatch(/No roll call.*Thu/);
    expect(findContradictions(minuted)).toEqual([]);
  });

  test('ticks on that day count for it', async () => {
    const from = instant('2026-03-12T10:00Z');
    const ticks = ['Ana', 'Mia', 'Ola'].map((id) => ({ id: `${id}2`, person: id, from, to: null, note: '' }));
    const text = await exportedText('readable', {
      ...minuted,
      attendance: [...first.attendance, ...ticks] as never,
    });
    expect(text).toMatch(/Present.*Ana, Mia, Noor \(not Thu\), Ola \(not Wed\)/);
  });

  test('a day that is yet to come, and a version of 0.7.0, have no such line', async () => {
    expect(await exportedText('readable', withSecondDay(doc()))).not.toContain('No roll call');
    expect(await exportedText('readable', ofRevision(minuted, 5))).not.toContain('No roll call');
  });
});

test.each([true, false])(
  'only a version that 0.7.0 published states those absences, and none prints blank lines: %s',
  async (isOld) => {
    const draft = held(LATE);
    const version = {
      id: 'v' as never,
      ...freezeVersion(draft, { by: '', options: defaultPublishOptions('minutes', NOW) }),
    };
    const { revision: _, ...stored } = present(thaw(version));
    const old = { ...stored, format: 4, hasDayEnds: true };
    const today = { ...draft, publications: [isOld ? { ...version, frozen: freeze(old) } : version] };
    const opened = openVersion(today, present(standingVersion(today)));
    const text = opened.ok ? await exportedText('readable', opened.value.record, opened.value.options) : '';
    expect(numbersIn(text)).toEqual(['A1', 'D1']);
    expect(/Absent.*Ana, Ola/.test(text)).toBe(isOld);
  },
);

test('a shown picture is not listed, and a subheading is marked', () => {
  const file = (id: string) => ({
    ...storedDefaults(ATTACHMENT),
    id,
    name: `${id}.png`,
    item: 'a',
    sha256: 'a'.repeat(64),
  });
  const minutes = doc(
    { type: 'heading', attrs: { level: 1 }, content: [{ type: 'text', text: 'Tiles' }] },
    { type: 'image', attrs: { file: 'shown' as never, alt: 'Roof', width: null } },
  );
  const record = emptyRecord({
    days: [day('d', '2026-03-11', [item('a', { minutes })])],
    attachments: [file('shown'), file('attached')] as never,
  });
  const images = new Map(record.attachments.map(({ id }) => [id, 'data:image/png;base64,']));
  const printed = JSON.stringify(
    buildPrintable(record, { ...defaultPublishOptions('minutes', NOW), images }).blocks,
  );
  const count = (words: string) => printed.split(words).length - 1;
  expect(['attached.png', 'shown.png', 'isSubheading'].map(count)).toEqual([2, 0, 1]);
});

test('the table of decisions names the break in which one was made', async () => {
  const tea = item('t', { kind: 'break', title: 'Tea', minutes: doc(decision('d', 'Buy cups')) });
  const record = { ...held({}), days: [day('d', '2026-03-11', [item('a'), tea])] };
  expect(await exportedText('html', record, { summary: true })).toMatch(
    /Buy cups(?:(?!<\/tr>).)*Tea.*<\/tr>/s,
  );
});
