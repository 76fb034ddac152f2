import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { cacheTickets, followTracker } from '../../../shared/doc/commands/tickets.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { seedStanding } from '../../../shared/doc/series/seeds.ts';
import { isUntouched } from '../../../shared/doc/series/untouched.ts';
import { readTicketCache, ticketCacheOf } from '../../../shared/doc/ticket-cache.ts';
import { encodeWhole, encodeWithoutDeleted } from '../../../shared/doc/without-deleted.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { EMPTY_PLAN } from '../../../shared/domain/series/series-plan.ts';
import { withSeries } from '../../../shared/domain/series/with-series.ts';
import { namedTickets } from '../../../shared/domain/tickets/named-tickets.ts';
import { parseTracker } from '../../../shared/domain/tickets/tracker.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { sealRecord } from '../../../shared/publish/published.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { writeBundle } from '../../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { exported, exportedText, minuted, reopen, unzipped, withMeta } from './export-samples.ts';
import { action, day, doc, emptyRecord, item, link, NOW, para, table, text } from './sample-record.ts';
import { STANDING } from './sample-series.ts';

const BROWSE = 'https://jira.example/browse/';
const tracker = `${BROWSE} DM`;
const minutes = doc(
  para('Done!DM-3, not LDM-148, ', text('DM-4', { type: 'bold' }), ' ', text('DM-90', { type: 'code' })),
  para(text('DM-91', link('https://other.example/')), ' and!', text('DM-5', link(`${BROWSE}DM-5`))),
  table(['Ticket'], ['DM-6']),
  action('a1', 'Close DM-7'),
);
const plain = emptyRecord({
  days: [day('d', '2026-03-10', [item('one', { title: 'Schema DM-1', tickets: ['DM-2'], minutes })])],
});
const record = withMeta(plain, { tracker });
const linked = (file: string) => [...new Set(file.match(/(?<=browse\/)\w+-\d+/g))].sort();
const ALL = ['DM-1', 'DM-2', 'DM-3', 'DM-4', 'DM-5', 'DM-6', 'DM-7'];

test('the web page, Word, Markdown and mail link the tickets', async () => {
  expect(linked(await exportedText('html', plain))).toEqual(['DM-5']);
  expect(linked(await exportedText('html', record))).toEqual(ALL);
  expect(linked(await exportedText('md', record))).toEqual(ALL);
  expect(
    linked(unzipped((await exported('docx', record)).bytes)['word/_rels/document.xml.rels'] ?? ''),
  ).toEqual(ALL);
  const mail = summarize(redact(record, defaultPublishOptions('minutes', NOW)));
  expect([linked(mail.html), linked(mail.markdown), linked(mail.text)]).toEqual([['DM-7'], ['DM-7'], []]);
});

test('files keep the tracker, and no derived link comes back as a stored one', async () => {
  const [json, markdown] = [writeMeetingJson(record), await exportedText('md', record)];
  const numbered = withMeta(minuted(para('#12 and a/b_c#3')), {
    tracker: 'https://code.example/a/b_c/issues/',
  });
  const said = ({ meta, days }: MeetingRecord) => {
    const { title, tickets, minutes } = days[0]?.blocks[0]?.items[0] ?? expect.unreachable();
    return [
      meta.tracker,
      title,
      tickets,
      JSON.stringify(minutes, (key, value) => (key === 'id' ? '' : value)),
    ];
  };
  for (const each of [record, numbered]) {
    const files = {
      'a.json': strToU8(writeMeetingJson(each)),
      'a.quorum': writeBundle(each, new Map()),
      'a.md': (await exported('md', each)).bytes,
    };
    for (const [name, bytes] of Object.entries(files))
      expect(said(reopen(name, bytes).record), name).toEqual(said(each));
  }
  for (const [name, file] of [
    ['a.json', json],
    ['a.md', markdown],
  ] as const)
    expect(reopen(name, strToU8(file.replace(tracker, 'javascript:a/ DM'))).record.meta.tracker ?? '').toBe(
      '',
    );
});

function stored(from: MeetingRecord): Y.Doc {
  const made = new Y.Doc();
  writeRecord(made, from);
  return made;
}

test('an export has the series’ tracker, or none once that was removed', () => {
  const id = 'm' as MeetingId;
  const own = readRegister(id, stored(record));
  const trackerWith = (series: MeetingRecord) => {
    const found = { id, document: readRegister(id, stored(series)), plan: EMPTY_PLAN, all: [] };
    return withSeries(record, own, found, '2026-03-11' as CalendarDate).meta.tracker;
  };
  const lines = [`${BROWSE} RFC`, '', 'javascript:a/ DM'];
  expect(lines.map((line) => trackerWith(withMeta(plain, { tracker: line })))).toEqual([lines[0], '', '']);
  expect(trackerWith(plain)).toBe(tracker);
});

const fetched = { href: `${BROWSE}DM-1`, title: 'Secret title', status: 'Open', at: NOW };

test('fetched titles change no seal and no untouched occurrence, and are in no record or history', () => {
  const meeting = new Y.Doc();
  seedStanding(meeting, plain, STANDING);
  const seal = sealRecord(readRecord(meeting));
  followTracker(meeting, tracker);
  cacheTickets(meeting, [fetched], [fetched.href]);
  expect([readRecord(meeting).meta.tracker, readTicketCache(meeting)]).toEqual([tracker, [fetched]]);
  expect([isUntouched(meeting), sealRecord(readRecord(meeting))]).toEqual([true, seal]);
  expect(JSON.stringify(readRecord(meeting))).not.toContain('Secret');
  for (const state of [encodeWhole(meeting), encodeWithoutDeleted(meeting) ?? expect.unreachable()]) {
    expect(Buffer.from(state).includes('Secret')).toBe(false);
    Y.applyUpdate(meeting, state);
  }
  expect(readTicketCache(meeting)).toEqual([fetched]);
});

test('what a peer put into the cache is checked', () => {
  const meeting = stored(record);
  ticketCacheOf(meeting).push([
    null,
    'a',
    new Y.Map(),
    { ...fetched, at: Number.NaN },
    { ...fetched, title: {} },
    fetched,
  ]);
  expect(readTicketCache(meeting)).toEqual([fetched]);
});

test('confidential tasks of other meetings are not fetched', () => {
  const tasks = [{ text: 'DM-10' }, { text: 'DM-11', confidential: true }];
  const named = namedTickets(
    parseTracker(tracker) ?? expect.unreachable(),
    minuted(para('DM-12 DM-10')),
    tasks,
  );
  expect(named).toEqual([`${BROWSE}DM-12`, `${BROWSE}DM-10`]);
});
