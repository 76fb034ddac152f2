// Word, calendar, mail, CSV and the JSON Schema, each read back by a library that did not write it.

import { Ajv2020 } from 'ajv/dist/2020.js';
import fc from 'fast-check';
import ICAL from 'ical.js';
import mammoth from 'mammoth';
import PostalMime from 'postal-mime';
import { describe, expect, test } from 'vitest';
import { instantOf } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { CalendarDate, Instant, TimeZone } from '../../../shared/domain/time.ts';
import { meetingJsonSchema } from '../../../shared/import/formats/quorum/json-schema.ts';
import { mailtoLink, writeEml } from '../../../shared/publish/mail/write-mail.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { exported, exportedText, minuted, SAMPLES, sample, unzipped, withMeta } from './export-samples.ts';
import { attendedRecord, emptyRecord, longRecord, NOW, para, person, sampleRecord } from './sample-record.ts';

const { record: weekly } = sample('weekly.json');
const minutes = defaultPublishOptions('minutes', NOW);
const awkwardText = fc
  .array(
    fc.constantFrom(
      '\r\n',
      '\n',
      'Bcc: x@example.org',
      'END:VEVENT',
      '=?UTF-8?B?QQ==?=',
      '--quorum-mixed',
      '&bcc=',
      '\\n',
      ...';,"<ü予🎉 ',
    ),
    { maxLength: 9 },
  )
  .map((parts) => `a${parts.join('')}z`);

describe('Word', () => {
  const asHtml = async (record: Parameters<typeof exported>[1]) =>
    (
      await mammoth.convertToHtml({ buffer: Buffer.from((await exported('docx', record)).bytes) })
    ).value.replace(/<a id="[^"]*"><\/a>/g, '');

  test('has real headings, lists, tables and links', async () => {
    const html = await asHtml(sampleRecord());
    for (const part of [
      '<h1>Decisions</h1>',
      '<h2>1.1 Welcome</h2>',
      '<li>Count the weeks.<ul><li>Per site.',
      '<ol><li>third',
      '<thead>',
      '<a href="https://log.example.org/a">',
    ]) {
      expect(html).toContain(part);
    }
  });

  test('has pictures, landscape sections, right-to-left tables, and one id for each bookmark', async () => {
    const xml = unzipped((await exported('docx', sample('awkward.quorum'))).bytes)['word/document.xml'] ?? '';
    for (const part of ['<w:drawing>', 'w:orient="landscape"', '<w:bidiVisual']) expect(xml).toContain(part);
    const ids = xml.match(/<w:bookmarkEnd[^>]*>/g) ?? [];
    expect(ids.length).toBeGreaterThan(10);
    expect(new Set(ids).size).toBe(ids.length);
  });

  test('keeps markup and field codes as text, and drops what XML cannot hold', async () => {
    const attack = '</w:t><w:fldSimple w:instr="X"/>&\u0001\uffff';
    const record = withMeta(minuted(para(attack), para('CURRENT')), { title: attack });
    expect(await asHtml(record)).toContain(
      '<p>&lt;/w:t&gt;&lt;w:fldSimple w:instr="X"/&gt;&amp;</p><p>CURRENT</p>',
    );
    const xml = Object.values(unzipped((await exported('docx', record, { footer: attack })).bytes)).join();
    for (const part of ['<w:fldSimple', '\u0001', '\uffff']) expect(xml).not.toContain(part);
  });
});

describe('calendar', () => {
  const eventsOf = async (record: MeetingRecord, options = {}) =>
    ICAL.Component.fromString(await exportedText('ics', record, options))
      .getAllSubcomponents('vevent')
      .map((event) => new ICAL.Event(event));
  const starts = async (record: MeetingRecord, count: number, options = {}) => {
    const occurrences = (await eventsOf(record, options))[0]?.iterator();
    return Array.from({ length: count }, () => occurrences?.next()).flatMap((time) => time ?? []);
  };

  test('has the times, the agenda and the way in', async () => {
    const [event] = await eventsOf(weekly);
    expect([event?.startDate, event?.endDate].map((time) => time?.toJSDate().toISOString())).toEqual([
      '2026-12-21T09:00:00.000Z',
      '2026-12-21T09:30:00.000Z',
    ]);
    expect(event?.description).toContain('10:05–10:20 Release 4.2 (Mara Lind)');
    expect(event?.location).toContain('?pwd=');
    expect(await eventsOf(sampleRecord())).toHaveLength(2);
  });

  test.each([
    'Europe/Berlin',
    'America/Phoenix',
    'America/St_Johns',
    'Australia/Lord_Howe',
    'Africa/Casablanca',
    'Asia/Kathmandu',
    'Asia/Jerusalem',
    'America/Santiago',
  ] as TimeZone[])(
    'a weekly meeting in %s stays at 10:00 through two years of clock changes',
    async (timeZone) => {
      const times = await starts(withMeta(weekly, { timeZone, repeat: '2026-12-21/weekly/1' }), 104);
      expect(times).toHaveLength(104);
      for (const time of times)
        expect(time.toUnixTime() * 1000).toBe(
          instantOf(time.toString().slice(0, 10) as CalendarDate, 600, timeZone),
        );
    },
  );

  test('repeats monthly by weekday; not when switched off', async () => {
    const monthly = withMeta(weekly, { repeat: '2026-12-21/monthly/3' });
    expect((await starts(monthly, 3)).map(({ day }) => day)).toEqual([21, 18, 15]);
    expect(await starts(monthly, 3, { recurring: false })).toHaveLength(1);
  });

  test('a renamed and moved meeting is an update of the same event', async () => {
    const moved = {
      ...withMeta(weekly, { title: 'Other' }),
      days: weekly.days.map((day) => ({ ...day, date: '2027-01-04' as CalendarDate })),
    };
    const [[before], [after]] = [
      await eventsOf(weekly),
      await eventsOf(moved, { now: Date.UTC(2027, 0) as Instant }),
    ];
    expect(after?.uid).toBe(before?.uid);
    expect(after?.sequence).toBeGreaterThan(before?.sequence ?? 0);
  });

  test('is refused without a date', () => expect(exported('ics', emptyRecord())).rejects.toThrow('no date'));

  test('any title stays a title, in lines of at most 75 octets', () =>
    fc.assert(
      fc.asyncProperty(awkwardText, async (words) => {
        const record = withMeta(weekly, { title: words.repeat(4) });
        expect((await eventsOf(record)).map(({ summary }) => summary)).toEqual([
          words.repeat(4).replaceAll('\r', ''),
        ]);
        for (const line of (await exportedText('ics', record)).split('\r\n'))
          expect(Buffer.byteLength(line)).toBeLessThanOrEqual(75);
      }),
      { seed: 1, numRuns: 30 },
    ));
});

describe('mail', () => {
  const people = [
    person('p1', 'Tobias Renn', { email: 'tobias@example.org' }),
    person('b', 'Away', { email: 'away@example.org', kind: 'absent' }),
    person('c', 'Guest', { email: 'guest@example.org', kind: 'guest' }),
    person('d', 'Typo', { email: 'x@example.org\r\nBcc: y@example.org' }),
  ];

  test('goes to the attendees, with the summary and the PDF', async () => {
    const mail = await PostalMime.parse((await exported('eml', { ...weekly, people })).bytes);
    expect(mail.to?.map(({ address }) => address)).toEqual(['tobias@example.org', 'away@example.org']);
    expect(mail.text).toContain('- A1 Tobias Renn: Update the help pages');
    expect(mail.html).toContain('<li>D1 We ship on Thursday.</li>');
    expect(mail.attachments.map(({ filename }) => filename)).toEqual([
      'Web team weekly, 2026-12-21, minutes, draft.pdf',
    ]);
    const pdf = await exported('pdf', { ...weekly, people });
    expect(Buffer.from(mail.attachments[0]?.content as ArrayBuffer).equals(pdf.bytes)).toBe(true);
  });

  test('no title adds a header, a part or a parameter', () =>
    fc.assert(
      fc.asyncProperty(awkwardText, async (title) => {
        const copy = redact(withMeta({ ...weekly, people }, { title }), minutes);
        const mail = await PostalMime.parse(writeEml(copy, { name: title, bytes: new Uint8Array(3) }));
        expect(mail.headers.map(({ key }) => key).sort()).toEqual([
          'content-type',
          'date',
          'mime-version',
          'subject',
          'to',
          'x-unsent',
        ]);
        expect(mail.subject).toBe(`Draft minutes: ${title.replace(/\s+/g, ' ')}, 21 December 2026`);
        expect(mail.attachments).toHaveLength(1);
        expect([...new URL(mailtoLink(copy).href).searchParams.keys()]).toEqual(['subject', 'body']);
      }),
      { seed: 1, numRuns: 30 },
    ));

  test('a long summary is shortened to fit a link, and says so', () => {
    const { href, isShortened } = mailtoLink(redact(longRecord(), minutes));
    expect([href.length <= 2000, isShortened]).toEqual([true, true]);
  });
});

test('attendance as CSV says who came when, claims nothing that was not recorded, and holds no formula', async () => {
  const csv = await exportedText('csv', attendedRecord());
  expect(csv).toContain('2026-03-11,Jonas Lindqvist,,,no,partly present,11:20,11:36,16,off and on');
  expect(csv).toContain('Mara Okafor,,,no,absent');
  expect(await exportedText('csv', { ...weekly, people: [person('a', '=1+1')] })).toContain(
    "2026-12-21,'=1+1,,,no,not recorded",
  );
});

test('the JSON Schema accepts what Quorum writes and refuses damaged files', () => {
  const validate = new Ajv2020().compile(JSON.parse(meetingJsonSchema()));
  for (const record of [attendedRecord(), ...SAMPLES.map((name) => sample(name).record)]) {
    validate(JSON.parse(writeMeetingJson(record)));
    expect(validate.errors).toBeNull();
  }
  for (const word of ['quorum.meeting', 'attendee', 'bulletList', 'open', '2027-01-18', 'title']) {
    expect(validate(JSON.parse(writeMeetingJson(weekly).replace(`"${word}"`, '"x"'))), word).toBe(false);
  }
});
