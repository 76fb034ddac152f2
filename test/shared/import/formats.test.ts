import fc from 'fast-check';
import { strFromU8, strToU8 } from 'fflate';
import { describe, expect, test } from 'vitest';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import { documentBytes, importDocument, summaryOf } from './documents.ts';
import { allItems, importOptions } from './import-fixture.ts';
import { zipBomb } from './over-limit.ts';

const WORD = documentBytes('13-word-minutes.docx');
const EXCEL = documentBytes('16-agenda.xlsx');
const INVITE = strFromU8(documentBytes('14-outlook-invite.ics'));

test('a table reads the same with any separator, letter case, date spelling, empty rows and title', () =>
  fc.assert(
    fc.asyncProperty(
      fc.constantFrom(',', ';', '\t', '|'),
      fc.boolean(),
      fc.constantFrom('2025-06-17', '17.06.2025', '6/17/2025', '"June 17, 2025"'),
      fc.constantFrom('\n', '\r\n', '\n\n', '\n###\n'),
      fc.constantFrom('', 'Bee day\n', 'Bee day###\n\n'),
      async (separator, isUpper, date, end, title) => {
        const head = 'Date#Start#End#Topic';
        const rows = [
          isUpper ? head.toUpperCase() : head,
          `${date}#09:00#09:20#"Hives, frames"`,
          `${date}#09:20:00#10:00:00#Swarms`,
        ];
        const opened = await importDocument(
          'Bee day.csv',
          (title + rows.join(end)).replaceAll('#', separator),
        );
        expect(summaryOf(opened)).toMatchObject({
          title: 'Bee day',
          date: '2025-06-17',
          items: ['Hives, frames', 'Swarms'],
          minutes: [20, 40],
        });
      },
    ),
    { seed: 1 },
  ));

test("Confluence's storage format", async () => {
  const user = '<ac:link><ri:user ri:username="mira" /></ac:link>';
  const opened = await importDocument(
    'Docks.xml',
    `<h2>Date</h2><p><time datetime="2025-03-04" /></p><h2>Participants</h2><ul><li>${user}</li></ul>
<h2>Cranes</h2><ac:structured-macro ac:name="code"><ac:plain-text-body><![CDATA[load <max> 4]]></ac:plain-text-body></ac:structured-macro>
<ac:task-list><ac:task><ac:task-id>7</ac:task-id><ac:task-status>complete</ac:task-status><ac:task-body>${user} oil the winch <time datetime="2025-03-11" /></ac:task-body></ac:task></ac:task-list>`,
  );
  expect(summaryOf(opened)).toMatchObject({
    title: 'Docks',
    date: '2025-03-04',
    people: ['mira'],
    items: ['Cranes'],
    actions: ['done mira: oil the winch | 2025-03-11'],
  });
  expect(JSON.stringify(opened.record)).toContain('load <max> 4');
});

test("Confluence's export to Word", async () => {
  const mime = `Date: Tue, 1 Apr 2025 10:00:00 +0000\nMIME-Version: 1.0\nContent-Type: multipart/related; boundary="b"\n\n--b\nContent-Type: text/html; charset=UTF-8\nContent-Transfer-Encoding: quoted-printable\n\n<h1>2025-03-04 Docks</h1><h2 id=3D"a">Kr=C3=A4=\nne</h2><p>Rusty.</p>\n--b--\n`;
  expect(summaryOf(await importDocument('a.doc', mime))).toMatchObject({
    title: '2025-03-04 Docks',
    date: '2025-03-04',
    items: ['Kräne'],
  });
});

test('Google Docs HTML', async () => {
  const list = (level: number, text: string): string =>
    `<ul class="lst-kix_a-${level}"><li>${text}</li></ul>`;
  const opened = await importDocument(
    'a.html',
    `<style>.c1{font-weight:700}.c2{text-decoration:line-through}</style><p class="title">Docks</p>
<p>Attendees: Ann Lee, <span class="c2">Bo Ek</span></p><p><span class="c1">Agenda</span></p>
${list(0, 'Cranes')}${list(1, '<a href="https://www.google.com/url?q=https://example.org/?a%3D1&amp;sa=D">Rusty</a>')}${list(0, 'Tides')}`,
  );
  expect(summaryOf(opened)).toMatchObject({
    title: 'Docks',
    people: ['Ann Lee'],
    absent: ['Bo Ek'],
    items: ['Cranes', 'Tides'],
  });
  expect(JSON.stringify(opened.record)).toContain('"https://example.org/?a=1"');
});

describe('an invitation', () => {
  const invite = (lines: string): string => INVITE.replace('UID:', `${lines}\r\nUID:`);

  test.each([
    [null, 'Asia/Dubai', 14],
    ['UTC', 'UTC', 10],
  ])('keeps its moment in the zone %s', async (chosen, zone, hour) => {
    const { record } = await importDocument('a.ics', INVITE, { timeZone: chosen as TimeZone | null });
    expect([record.meta.timeZone, allItems(record)[0]?.start]).toEqual([zone, hour * 60]);
  });

  test('lists the upcoming dates of its series, and who declined', async () => {
    const opened = await importDocument(
      'a.ics',
      invite(
        'RRULE:FREQ=WEEKLY;BYDAY=TU;UNTIL=20260325T000000Z\r\nEXDATE;TZID=Arabian Standard Time:20260317T140000\r\nATTENDEE;CN="Ek, Bo";PARTSTAT=DECLINED:mailto:bo@example.org',
      ),
    );
    expect(opened.record.meta.series).toBe('Warehouse move');
    expect(opened.record.next.map(({ dates }) => dates)).toEqual(['2026-03-10', '2026-03-24']);
    expect(summaryOf(opened).absent).toEqual(['Bo Ek']);
  });

  const event = (...lines: string[]): string =>
    ['BEGIN:VCALENDAR', 'BEGIN:VEVENT', 'SUMMARY:1:1 budget', ...lines, 'END:VEVENT', 'END:VCALENDAR'].join(
      '\r\n',
    );
  const START = 'DTSTART:20270316T143000Z';
  const timesOf = async (...lines: string[]) =>
    allItems((await importDocument('a.ics', event(...lines))).record).map(({ start, duration }) => [
      start,
      duration,
    ]);

  test.each([
    [[START, 'DTEND:20270316T151500Z']],
    [[START, 'DURATION:PT45M', 'DESCRIPTION:Bring the figures.']],
    [['DTSTART:2027-03-16T14:30Z', 'DTEND:20270316T1515Z']],
  ])('without an agenda keeps its start and length: %s', async (lines) => {
    expect(await timesOf(...lines)).toEqual([[14 * 60 + 30, '45']]);
  });

  test('keeps its attachments and the way to join in its details', async () => {
    const text =
      'DESCRIPTION:Agenda\\n1. Costs\\n2. AOB\\n\\n____________\\nMicrosoft Teams meeting\\nPasscode: abc';
    const { record } = await importDocument(
      'a.ics',
      event(START, text, 'ATTACH:https://example.org/costs.xlsx'),
    );
    expect(JSON.stringify(record.days)).not.toContain('Passcode');
    for (const words of ['abc', 'costs.xlsx']) expect(JSON.stringify(record.logistics)).toContain(words);
  });

  test.each([
    ['"(UTC-05:00) Eastern Time (US & Canada)"', 'America/New_York'],
    ['(UTC-05:00) Eastern Time', 'America/New_York'],
    ['"(UTC+01:00) Amsterdam, Berlin, Bern, Rom, Stockholm, Wien"', 'Europe/Berlin'],
    ['"(GMT+01.00) Brussels / Copenhagen / Madrid / Paris"', 'Europe/Paris'],
    ['"(UTC) Dublin, Edinburgh, Lisbon, London"', 'Europe/London'],
    ['"(UTC-07:00) Arizona"', 'America/Phoenix'],
    ['"(UTC) Coordinated Universal Time"', 'UTC'],
    ['Eastern Standard Time 1', 'America/New_York'],
    ['/mozilla.org/20050126_1/Europe/Berlin', 'Europe/Berlin'],
    ['"(UTC+10:00) Eastern Time"', null],
  ])('in the zone %s', async (name, zone) => {
    const { record } = await importDocument('a.ics', event(`DTSTART;TZID=${name}:20270316T143000`));
    expect([record.meta.timeZone, allItems(record)[0]?.start]).toEqual([zone, 14 * 60 + 30]);
  });

  test.each([
    'DTEND:soon',
    'DTEND:20271345T100000Z',
    'DURATION:an hour',
    'RRULE:FREQ=SOMETIMES',
    'ATTENDEE;CN="Bo:x',
    'stray words',
  ])('with the line %s is read, and names the line', async (line) => {
    const opened = await importDocument('a.ics', event(START, line));
    expect(summaryOf(opened)).toMatchObject({ title: '1:1 budget', date: '2027-03-16' });
    expect(opened.report.findings.map(({ text }) => text)).toContain(line);
  });

  test.each(['\r\n', '\n', '\r'])('joins lines folded with %j', async (end) => {
    const folded = event(START).replace('budget', 'bud\r\n get').replaceAll('\r\n', end);
    expect(summaryOf(await importDocument('a.ics', folded)).title).toBe('1:1 budget');
  });

  test('keeps a description whose line breaks are not escaped', async () => {
    const opened = await importDocument(
      'a.ics',
      event(START, 'DESCRIPTION:Agenda\r\n1. Rent\r\n2. Wages: part-time'),
    );
    expect(summaryOf(opened).items).toEqual(['Rent', 'Wages: part-time']);
  });

  test('with a rule that never matches has no next dates', async () => {
    expect(
      (await importDocument('a.ics', invite('RRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30'))).record.next,
    ).toEqual([]);
  });
});

describe('bad files', () => {
  const understated = (): Uint8Array => {
    const bytes = Buffer.from(zipBomb(['word/document.xml'], 21));
    bytes.writeUInt32LE(100, bytes.lastIndexOf('PK\x01\x02') + 24);
    return bytes;
  };
  const compound = (): Uint8Array => Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1);

  test.each([
    ['cut.docx', () => WORD.subarray(0, 5000), 'damaged'],
    ['text.xlsx', () => strToU8('words'), 'damaged'],
    ['cut.ics', () => strToU8(INVITE.slice(0, 400)), 'damaged'],
    ['empty.docx', () => new Uint8Array(), 'empty'],
    ['locked.docx', compound, 'encrypted'],
    ['old.doc', compound, 'unsupported'],
    ['sheet.ods', () => EXCEL, 'unsupported'],
    ['understated.docx', understated, 'damaged'],
    ['scan.pdf', () => strToU8('%PDF-1.7'), 'no-meeting'],
  ])('%s', { timeout: 60_000 }, async (name, bytes, code) => {
    expect(await importFile(name, bytes(), importOptions())).toMatchObject({
      error: { code, message: expect.stringMatching(/^.{20,250}$/) },
    });
  });

  test.each(['13-word-minutes.docx', '16-agenda.xlsx', '14-outlook-invite.ics'])(
    '%s with any byte changed gets an answer',
    { timeout: 60_000 },
    (name) => {
      const bytes = new Uint8Array(documentBytes(name));
      return fc.assert(
        fc.asyncProperty(fc.nat(bytes.length - 1), fc.nat(255), async (at, byte) => {
          await expect(importFile(name, bytes.with(at, byte), importOptions())).resolves.toHaveProperty('ok');
        }),
        { seed: 1, numRuns: 30 },
      );
    },
  );
});
