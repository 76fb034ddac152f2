// Exports state only what was entered, and state it once.

import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { createExportHost } from '../../electron/cli/export-host.ts';
import type { OutputArguments } from '../../electron/cli/output-arguments.ts';
import { renderOutput } from '../../electron/cli/render-output.ts';
import { addAttachment } from '../../shared/doc/commands/attachments.ts';
import { createMeeting } from '../../shared/doc/commands/meeting.ts';
import { startWithoutAgenda } from '../../shared/doc/commands/quick-start.ts';
import { readRecord, writeRecord } from '../../shared/doc/record.ts';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import type { Instant, TimeZone } from '../../shared/domain/time.ts';
import { mapItems } from '../../shared/domain/versions/said.ts';
import { NO_RESULT } from '../../shared/domain/voting/result.ts';
import { exportCopy } from '../../shared/publish/export-copy.ts';
import type { RedactedFormat } from '../../shared/publish/export-formats.ts';
import { defaultPublishOptions, type PublishOptions } from '../../shared/publish/publish-options.ts';
import { writeMeetingJson } from '../../shared/publish/write-meeting-json.ts';
import { mapBlocks } from '../../shared/text/map-blocks.ts';
import type { MotionNode } from '../../shared/text/rich-text.ts';
import { newId } from '../shared/doc/peers.ts';
import { importDocument } from '../shared/import/documents.ts';
import { ofRevision } from '../shared/publish/whole-meeting.ts';

const NOW = Date.UTC(2027, 0, 12, 3, 48, 20) as Instant;
const HEAD = '# Minutes\n\nDate: 2027-01-12\n\nPresent: Ann Lee, Ravi Shah\n\n';
const imported = async (text: string): Promise<MeetingRecord> =>
  (await importDocument('a.md', HEAD + text)).record;

async function printed(
  record: MeetingRecord,
  options: Partial<PublishOptions> = {},
  format: RedactedFormat = 'readable',
): Promise<string> {
  const all = { ...defaultPublishOptions('minutes', NOW), ...options };
  return Buffer.from((await exportCopy(format, record, all, createExportHost(new Map()))).bytes).toString();
}

function withMotion(record: MeetingRecord, attrs: Partial<MotionNode['attrs']>): MeetingRecord {
  return mapItems(record, (item) => ({
    ...item,
    minutes: mapBlocks(item.minutes, (line) =>
      line.type === 'motion' ? { ...line, attrs: { ...line.attrs, ...attrs } } : line,
    ),
  }));
}

test('the command line warns of a confidential quote', async () => {
  const doc = new Y.Doc();
  writeRecord(doc, await imported('## 1. Nets\n\nTorn.\n\n> He earns too much.\n\nAlso:\n\n> From a letter'));
  const sha256 = 'a'.repeat(64);
  addAttachment(doc, newId, { name: 'call.vtt', sha256, confidential: true });
  const attachments = new Map([
    [sha256, Buffer.from('WEBVTT\n\n00:01.000 --> 00:05.000\nHe earns too much.')],
  ]);
  const warningsOf = async (confidential: boolean): Promise<string> => {
    const warnings: string[] = [];
    const command = {
      format: 'html',
      what: 'minutes',
      paper: 'A4',
      days: null,
      status: null,
      preparation: false,
      dialIn: false,
      confidential,
    } as OutputArguments;
    await renderOutput({ record: readRecord(doc), attachments }, command, NOW, (text) => warnings.push(text));
    return warnings.join();
  };
  expect(await warningsOf(false)).toMatch(/confidential.*: "Nets · He earns too much\."$/);
  expect(await warningsOf(true)).toBe('');
});

test.each([
  'Motion: Buy a van. Moved by Ann, seconded by Ravi.',
  'Motion: Buy a van\n\nMoved by Ann, seconded by Ravi.',
  'Motion: Buy a van\n\n- Moved by Ann\n- Seconded by Ravi',
  'Motion: Buy a van, moved by Ann, seconded by Zed.',
  'Ann motions for a new van. Ravi seconds.',
  'Ann moved to buy a van, seconded by Ravi.',
  'Moved by Ann, seconded by Ravi:\n\nThat we buy a van.',
])('%j names its movers once', async (text) => {
  const record = await imported(`## 1. Fleet\n\n${text}`);
  const names = (body = ''): unknown => body.match(/Ann|Ravi|Zed/g);
  expect(names((await printed(record)).split('Fleet').at(-1))).toEqual(names(text));
  expect(await printed(ofRevision(record, 2))).toMatch(/by (?:Ann Lee|Ravi Shah)/);
});

test('"Ann motions for" names the mover', async () => {
  const record = await imported('## 1. Fleet\n\nMotion: Ann motions for a new van');
  expect(await printed(withMotion(record, { mover: record.people[0]?.id ?? null }))).not.toContain(
    'Moved by',
  );
});

test('a mover whom the words do not name is printed', async () => {
  const record = await imported('## 1. Fleet\n\nMotion: Thank Ravi. Moved by Ann.');
  expect(await printed(withMotion(record, { mover: record.people[1]?.id ?? null }))).toContain(
    'Moved by Ravi Shah',
  );
});

test.each([
  [null, false],
  [9, false],
  [7, true],
])('5-2 with %s present says that nobody abstained: %s', async (present, says) => {
  const result = { ...NO_RESULT, count: { yes: 5, no: 2, abstain: 0 }, members: 9, present };
  const record = withMotion(await imported('## 1. Fleet\n\nMotion: Buy a van'), { result });
  for (const text of [await printed(record), await printed(record, { what: 'decisions' }, 'csv')])
    expect(text).toContain(says ? '2 against, 0 abstentions' : '2 against, no abstentions recorded');
  expect(await printed(ofRevision(record, 2))).toContain('0 abstentions');
});

test.each([
  [NOW, true],
  [NOW, false],
  [0, true],
])('a meeting without an agenda has no planned time (%#)', async (createdAt, actualTimes) => {
  const [doc, zone] = [new Y.Doc(), 'UTC' as TimeZone];
  createMeeting(doc, { title: 'Chat', timeZone: zone, createdAt: createdAt as Instant });
  startWithoutAgenda(doc, newId, { title: 'Notes', at: NOW, by: '', zone });
  expect(await printed(readRecord(doc), { actualTimes })).not.toContain('planned');
});

test('JSON and a calendar file give no time after an untimed item', async () => {
  const record = await imported('## Agenda\n\n- 17:30 News\n- Budget\n- Grants');
  expect(await printed(record, { what: 'agenda' }, 'ics')).toMatch(/17:30 [\d. ]*News\\n[\d. ]*Budget/);
  expect(JSON.parse(writeMeetingJson(record)).days[0].blocks[0].items).toMatchObject(
    ['17:30', null, null].map((start) => ({ planned: { start, end: null } })),
  );
});

test.each([
  ['10:15–10:20, Ann Lee', '10:15', '10:20'],
  ['10:15-10:20', '10:15', '10:20'],
  ['Ann Lee, 10:15', '10:15', null],
  ['10:15, 5 min', '10:15', '10:20'],
  ['1:30', null, null],
])('a heading that ends in (%s) is planned from %s to %s', async (tail, start, end) => {
  const { days } = JSON.parse(writeMeetingJson(await imported(`## 1. News (${tail})\n\nNone.`)));
  expect(days[0].blocks[0].items).toMatchObject([{ title: 'News', planned: { start, end } }]);
});

test.each(['Berlin (CET, UTC+1)', 'Rio de Janeiro / 14:00 London'])(
  '%j stays as written beside a time',
  async (rest) => {
    expect(JSON.stringify(await imported(`Time: from 10:00 ${rest}\n\n## 1. News\n\nNone.`))).toContain(rest);
  },
);

test.each([
  ['', true],
  ['20', false],
])('a calendar event whose last item lasts %j says that its end is open: %s', async (last, says) => {
  const record = mapItems(await imported('## 1. News\n\n## 2. Budget'), (item) =>
    item.title === 'News' ? { ...item, start: 1050 as never, duration: '10' } : { ...item, duration: last },
  );
  const event = (await printed(record, { what: 'agenda' }, 'ics')).replaceAll('\r\n ', '');
  expect(event).toMatch(says ? /DTEND.*T174000/ : /DTEND.*T180000/);
  expect(event.includes('The end is open')).toBe(says);
});
