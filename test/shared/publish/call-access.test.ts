import { describe, expect, test } from 'vitest';
import type { JoinWay, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { withoutAccess } from '../../../shared/publish/without-access.ts';
import { exported, exportedText, minuted, reopen, unzipped } from './export-samples.ts';
import { action, link, para, text } from './sample-record.ts';

const way = (kind: JoinWay['kind'], value: string, more: Partial<JoinWay> = {}): JoinWay => ({
  ...{ id: kind as JoinWay['id'], kind, label: '', value, details: '' },
  ...more,
});
const typed = (words: string): MeetingRecord => minuted(...words.split('\n').map((line) => para(line)));
const printed = (record: MeetingRecord): string =>
  plainText(agendaItems(withoutAccess(record).days).map(({ minutes }) => minutes));

test.each([
  ['https://meet.google.com/zzz-zzzz-zzz', 'Google Meet'],
  ['meet.jit.si/ZZBüroRunde', 'Jitsi'],
  ['https://jitsi.example.org/ZZ', 'Jitsi'],
  ['https://us02web.zoom.us/j/81112223334', 'Zoom'],
  [
    'https://teams.microsoft.com/l/meetup-join/19%3ameeting_ZZ%40thread.v2/0?context=%7b%7d',
    'Microsoft Teams',
  ],
  ['https://oak.webex.com/meet/zz', 'Webex'],
  ['https://bluejeans.com/111222333/', 'BlueJeans'],
  ['https://rooms.example.org/b/ann-zzz-9zz', 'BigBlueButton'],
  ['https://cloud.example.org/index.php/call/zz3zz4zz', 'Nextcloud Talk'],
  ['https://meet.example.org/zz', 'meet.example.org'],
])('minutes name the service of %s, wherever the link stands', (address, service) => {
  const href = address.replace(/^(?!https)/, 'https://');
  const record = {
    ...minuted(para(`We met on ${address}.`), para(text('Join', link(href)))),
    logistics: [
      way('link', address),
      way('place', `Hall or ${address}`),
      way('other', 'Backup', { details: address }),
    ],
  };
  const copy = withoutAccess(record);
  expect(printed(record)).toBe(`We met on [${service}].\nJoin`);
  expect(copy.logistics.map(({ value }) => value)).toEqual([service, `Hall or [${service}]`, 'Backup']);
  expect(JSON.stringify(copy)).not.toMatch(/zz|111|"href"/i);
});

test('a link of an unknown service goes where the meeting is held under it, and a document stays', () => {
  const [room, board] = ['https://talk.example.org/board', 'https://docs.example.org/d/1'];
  const record = {
    ...typed(`On talk.example.org/board/ as before. See ${board} and https://talk.example.org/help`),
    logistics: [way('link', room), way('link', board), way('link', 'https://board.talk.example.org')],
  };
  expect(printed(record)).toBe(
    `On [talk.example.org] as before. See ${board} and https://talk.example.org/help`,
  );
  expect(withoutAccess(record).logistics.map(({ value }) => value)).toEqual([
    'talk.example.org',
    board,
    'talk.example.org',
  ]);
});

test.each([
  ['+44 20 7946 0958, code 552 901 77', '[…], code […]'],
  ['Dial-in: +44 20 7946 0958, code 552 901 77', 'Dial-in: […], code […]'],
  ['Dial in 020 7946 0958 code 55290177', 'Dial in […] code […]'],
  ['Ann rang 020 7946 0958 (UK), then PIN 4711# and waited.', 'Ann rang […] (UK), then PIN […] and waited.'],
  ['+1 (408) 555-0177 or 888-555-0177 / access code: 552-901-77', '[…] or […] / access code: […]'],
  [
    'Tel. +49 30 5550 177\nKonferenz-ID 55290177\nAnn typed 55290177 twice.',
    'Tel. […]\nKonferenz-ID […]\nAnn typed […] twice.',
  ],
  ['01 99 00 12 34, code d’accès : 552 901', '[…], code d’accès : […]'],
  ['+34 910 55 01 77 con el código 552901', '[…] con el código […]'],
  ['+44 20 7946 0958, 55290177#', '[…], […]'],
  ['Dial 020 7946 0123 and enter 4455667#', 'Dial […] and enter […]'],
  ['Next call: Zoom 812 3456 7890, pw tulip777', 'Next call: Zoom […], pw […]'],
  ['Teams 812 3456 7890 (passcode 771234)', 'Teams […] (passcode […])'],
  ['Dial in on 020 7946 0958.', 'Dial in on […].'],
  ['Conference code 552 901 77', 'Conference code […]'],
  ['Zoom 811 1222 3334, or Google Meet: abc-defg-hij', 'Zoom […], or Google Meet: […]'],
  ['Use 81112223334@zoomcrc.com or sip:board@example.org.', 'Use […] or sip:[…].'],
])('the way into the call %j is printed as %j, also in the details', (words, expected) => {
  expect(printed(typed(words))).toBe(expected);
  const logistics = [way('place', words), way('other', 'Backup', { details: words })];
  expect(JSON.stringify(withoutAccess({ ...typed(''), logistics }).logistics)).not.toMatch(
    /\d{3}|defg|board/,
  );
});

test.each([
  'Ring the roofer on +44 20 7946 0123, post code 10115.',
  'The bank is on 020 7946 0123, sort code 12-34-56, order ID 55290177.',
  'Error code 552 901 77 came up on 05.01.2027, ID 4711.',
  'Call Ann on +44 20 7946 0123. The code of conduct 2027 applies.',
  'We pay Zoom 120 000 000 yen, and teams 2026 2027 share it. It is a one-time-fee.',
  'Dial-in: 05.01.2027 10 people used it.',
  'https://zoom.us/pricing https://jitsi.org/blog/ https://www.meetup.com/oak/ https://example.org/call/proposal',
])('%j is no way into a call', (words) => {
  const record = typed(words);
  expect(withoutAccess(record)).toBe(record);
});

test('a number is removed with its code below an invitation too', () => {
  const words =
    'https://zoom.us/j/81234567890\nOne tap mobile +13126266799,,81234567890#\nDial 020 7946 0123 and enter 4455667#';
  expect(printed(typed(words))).not.toMatch(/\d{3}/);
});

test('a long run of digits and separators is searched without backtracking for ever', () => {
  const words = `${'+44 20 7946 0958, '.repeat(2000)}\n${'0 '.repeat(20_000)}`;
  expect(printed(typed(words))).toBe(words);
});

describe('a meeting with a link and a number to dial', () => {
  const [room, dial] = ['https://meet.jit.si/ZZROOM', '+44 20 7946 0958, code 552 901 77'];
  const record = {
    ...minuted(
      para(text('+44 20 7946 0958', link('tel:+442079460958')), ', code 552 901 77'),
      para(text('the room', link(room)), text(' or by phone', link('tel:+442079460958,,55290177#'))),
      action('a', `Test ${room} and ${dial}`),
    ),
    logistics: [way('link', room), way('place', `Hall, ${dial}`)],
  };
  const SECRET = /ZZROOM|7946|552 ?901/;

  test.each(['html', 'md', 'readable', 'docx', 'csv'] as const)(
    'has neither in its %s minutes',
    async (format) => {
      const { bytes } = await exported(format, record, format === 'csv' ? { what: 'actions' } : {});
      const words =
        format === 'docx' ? Object.values(unzipped(bytes)).join() : new TextDecoder().decode(bytes);
      expect(words).toContain('Jitsi');
      expect(words).not.toMatch(SECRET);
      if (format === 'html') expect(reopen('a.html', bytes).record.logistics[0]?.value).toBe('Jitsi');
    },
  );

  test.each(['html', 'ics'] as const)('has both in its %s agenda', async (format) => {
    const agenda = (await exportedText(format, record, { what: 'agenda' })).replaceAll('\r\n ', '');
    expect(agenda).toContain(room);
    expect(agenda).toContain('552 901 77');
  });
});
