import { expect, test } from 'vitest';
import { hoursOf } from '../../../shared/domain/series/series-schedule.ts';
import { withoutAccess } from '../../../shared/publish/without-access.ts';
import { importDocument, summaryOf } from './documents.ts';

const invite = (text: string, ...more: string[]) =>
  importDocument(
    'a.ics',
    [
      'BEGIN:VCALENDAR',
      'BEGIN:VEVENT',
      'SUMMARY:Budget',
      'DTSTART:20270112T190000Z',
      `DESCRIPTION:${text.replaceAll('\n', '\\n')}`,
      ...more,
      'END:VEVENT',
      'END:VCALENDAR',
    ].join('\r\n'),
  );

const AGENDA = 'Agenda\n1. Reserves\n2. Grants';
const NUMBERS = 'Meeting ID: 777 456\nPasscode: x777\n\nBy phone\n+44 20 7946 0777,,123456# London';

test.each([
  [
    '____________\nMicrosoft Teams Need help?<https://aka.ms/x>\nJoin now<LINK>',
    'https://example.org/l/meetup-join/1',
  ],
  ['Join Zoom Meeting\nLINK', 'https://example.org/j/1'],
  ['-::~:~::-\nJoin with Google Meet: LINK', 'https://meet.example.org/abc'],
])('%j is a way to join, and no copy without dial-in details has its codes', async (head, link) => {
  const call = `${head.replace('LINK', `${link}?p=777`)}\n${NUMBERS}`;
  for (const text of [
    `${AGENDA}\n\n${call}`,
    `${call}\n\n${AGENDA}`,
    `${AGENDA}\n\n${call}`.replaceAll('\n', '<br>').replace(/<(http.*?)>/g, ' $1'),
  ]) {
    const read = await invite(text);
    expect(summaryOf(read).items).toEqual(['Reserves', 'Grants']);
    expect(JSON.stringify(read.record).match(/777/g)?.length).toBeGreaterThan(3);
    const { logistics, days } = withoutAccess(read.record);
    expect(read.record.logistics[0]).toMatchObject({ kind: 'link', value: `${link}?p=777` });
    expect(logistics).toMatchObject([{ kind: 'link', value: expect.stringMatching(/^[\w. ]+$/) }]);
    expect(JSON.stringify(days)).not.toContain('777');
  }
});

test('codes among other details are left out of such a copy too', async () => {
  const { record } = await importDocument(
    'a.md',
    `# Budget\n\n## Logistics\n\nBring a pen\n\nJoin now https://example.org/j/1?p=777\n\n${NUMBERS}\n\n## Agenda\n\n1. Grants`,
  );
  const details = JSON.stringify(withoutAccess(record).logistics);
  expect(details).toContain('Bring a pen');
  expect(details).not.toContain('777');
});

test('a booked room is a place, and an embedded file is named', async () => {
  const { record, report } = await invite(
    AGENDA,
    'LOCATION:Hall',
    'ATTENDEE;CUTYPE=ROOM;CN=Hall:mailto:a@example.org',
    'ATTENDEE;CUTYPE=ROOM;CN=Room 2:mailto:b@example.org',
    'ATTACH;ENCODING=BASE64;VALUE=BINARY;X-FILENAME=paper.txt:AAAA',
  );
  expect(record.logistics.map(({ kind, value }) => `${kind} ${value}`)).toEqual([
    'place Hall',
    'place Room 2',
  ]);
  expect(report.findings.filter(({ reason }) => reason.key.endsWith('eventFile'))).toMatchObject([
    { text: 'paper.txt' },
  ]);
});

test('a location keeps its room without the number to dial', async () => {
  const { record } = await invite(AGENDA, 'LOCATION:Room 2, or dial +44 20 7946 0777,,123456#');
  expect(withoutAccess(record).logistics[0]?.value).toBe('Room 2, or dial …');
});

test('codes that were pasted into an item are left out, and other numbers stay', async () => {
  const kept = ['Passcode: change it monthly', 'Meeting ID: 2025-03', 'Ring the roofer on +44 20 7946 0123'];
  const { record } = await importDocument(
    'a.md',
    `# Budget\n\n## Grants\n\n${[...kept, 'Meeting ID: 777 456 789', 'Passcode: x777', '+442079460777,,123777#'].join('\n\n')}`,
  );
  expect(JSON.stringify(record.days)).toContain('777');
  const copy = JSON.stringify(withoutAccess(record));
  expect(copy).not.toContain('777');
  for (const words of kept) expect(copy).toContain(words);
});

test('a location keeps its room without the password in its link', async () => {
  const { record } = await invite(AGENDA, 'LOCATION:Room 2, https://example.org/j/1?pwd=777');
  expect(withoutAccess(record).logistics[0]?.value).toBe('Room 2, [example.org]');
});

test('the frame around a call is in no item', async () => {
  const { record } = await invite(
    `${AGENDA}\n\n-::~:~::-\nJoin with Google Meet: https://meet.example.org/a\n\nPlease do not edit this section.\n-::~:~::-`,
  );
  expect(JSON.stringify(record.days)).not.toMatch(/Please|~/);
});

test.each(['Review of the 2021-12-01 incident', '10:30 stand-up', 'Action items'])(
  'the title %j says nothing about the time',
  async (title) => {
    const lines = ['BEGIN:VEVENT', `SUMMARY:${title}`, 'DTSTART:20270112T190000Z', 'END:VEVENT'];
    const { record } = await importDocument(
      'a.ics',
      ['BEGIN:VCALENDAR', ...lines, 'END:VCALENDAR'].join('\n'),
    );
    expect([record.meta.title, hoursOf(record)]).toMatchObject([
      title,
      [{ date: '2027-01-12', start: 1140 }],
    ]);
  },
);
