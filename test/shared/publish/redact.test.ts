import { describe, expect, test } from 'vitest';
import { timesRows } from '../../../renderer/features/run/times/times-rows.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { registerLines } from '../../../shared/domain/registers/register-lines.ts';
import { reportRun } from '../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { redactGroups, redactLines } from '../../../shared/publish/gate/rows.ts';
import { exportedText, minuted, sample } from './export-samples.ts';
import { day, item, link, para, text } from './sample-record.ts';
import { docOf, weeklySeries } from './sample-series.ts';

const { record: secret } = sample('secret.quorum');

test('tables for CSV and the clipboard leave confidential rows out', () => {
  const { actions, decisions } = registerLines(secret);
  expect(redactLines([...actions, ...decisions], []).map(({ number, text }) => [number, text])).toEqual([
    [1, 'Public task'],
    [2, 'Public decision'],
  ]);
  const zone = 'Europe/Berlin' as TimeZone;
  const times = timesRows(reportRun(secret.days, deriveRun([]), zone), zone).join();
  expect(times).toContain('Budget');
  expect(times).not.toContain('ZZ');
});

test('a confidential action stays confidential in the next meeting', async () => {
  const series = weeklySeries(docOf(secret), () => false);
  const next = series.exported(series.open('2030-01-07')[0]);
  const page = await exportedText('html', next);
  expect(page).toContain('Public task');
  expect(page).not.toContain('ZZ');
  expect(await exportedText('html', next, { confidential: true })).toContain('ZZACTION');
});

test('a picture that only a confidential item shows, and a part of a confidential proposal, go with it', async () => {
  const record = {
    ...secret,
    attachments: secret.attachments.map((file) => ({ ...file, item: null })),
    proposals: secret.proposals.map((each) =>
      each.mergedInto ? { ...each, state: 'open', mergedInto: null, splitFrom: each.mergedInto } : each,
    ),
  } as MeetingRecord;
  expect(await exportedText('html', record)).not.toMatch(/ZZFILE|ZZMERGED/);
});

test.each([
  ['link', 'https://video.example.org/j/1?p=SECRET'],
  ['link', 'https://video.example.org/j/1#SECRET'],
  ['link', 'https://me:SECRET@video.example.org/j/1'],
  ['link', 'video.example.org/j/1?pwd=SECRET'],
  ['link', 'https://video.example.org/j/1 code SECRET'],
  ['other', 'Passcode SECRET'],
  ['place', 'https://video.example.org/j/1?pwd=SECRET'],
])('with dial-in off, the %s %s gives no access, nor does a link in the text', async (kind, value) => {
  const pasted = 'https://other.example.org/page/2?pwd=SECRET&pin=SECRET&lang=en';
  const logistics = [{ id: 'w', kind, label: '', value, details: '' }] as never;
  const record = { ...minuted(para(text(pasted, link(pasted)))), logistics };
  const page = await exportedText('html', record);
  expect(page).not.toContain('SECRET');
  expect(page).toContain('href="https://other.example.org/page/2?lang=en"');
  expect(await exportedText('html', record, { dialIn: true })).toContain(value);
});

test.each(['other', 'place', 'slides'])(
  'with dial-in off, a passcode that only its label names is left out: %s',
  async (kind) => {
    const logistics = [{ id: 'w', kind, label: 'Passcode', value: 'ZZOTTER', details: '' }] as never;
    const record = { ...minuted(para(text('Notes'))), logistics };
    expect(await exportedText('html', record)).not.toContain('ZZOTTER');
    expect(await exportedText('html', record, { dialIn: true })).toContain('ZZOTTER');
  },
);

describe('a passcode that only an invitation elsewhere identifies', () => {
  const invitation = ['Microsoft Teams', 'Meeting ID: 312 456 789 012', 'Passcode: x7Qp2k'];
  const record = minuted(...invitation.map((line) => para(text(line))));
  const of = readRegister('m' as MeetingId, docOf(record));
  const row = { text: 'Text x7Qp2k to Ola about AB1234', itemTitle: 'Retire x7Qp2k', confidential: false };
  const without = { text: 'Text […] to Ola about AB1234', itemTitle: 'Retire […]' };

  test('is left out of the rows of its meeting, and of other meetings', () => {
    expect(redactLines([{ ...row, of }], [])).toMatchObject([without]);
    expect(redactLines([row], [of])).toMatchObject([without]);
  });

  test("is left out of a group's title", () => {
    const groups = redactGroups([{ title: row.itemTitle, actions: [{ ...row, of }] }], []);
    expect(groups).toMatchObject([{ title: without.itemTitle, actions: [without] }]);
  });

  test('is left out of planned vs. actual times', () => {
    const zone = 'UTC' as TimeZone;
    const days = [day('d', '2026-03-10', [item('one', { title: row.itemTitle })])];
    const report = reportRun(days, deriveRun([]), zone);
    expect(timesRows(report, zone, record).flat()).toContain(without.itemTitle);
  });
});

test("a row loses each of its meeting's call links, whatever the service", () => {
  const links = ['https://call.example/a?k=one', 'https://call.example/b?k=two'];
  const logistics = links.map((value, id) => ({ id: `${id}`, kind: 'link', label: '', value, details: '' }));
  const of = readRegister('m' as MeetingId, docOf({ ...minuted(), logistics } as unknown as MeetingRecord));
  expect(redactLines([{ text: links.join(' or '), of }], [])[0]?.text).toBe(
    '[call.example] or [call.example]',
  );
});
