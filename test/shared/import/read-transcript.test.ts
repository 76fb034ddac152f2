import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseTranscript } from '../../../shared/domain/files/parse-transcript.ts';
import { transcriptDay } from '../../../shared/domain/files/transcript.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import type { RunEvent } from '../../../shared/domain/run/run-event.ts';
import { MINUTE, type TimeZone } from '../../../shared/domain/time.ts';
import { placeTranscript } from '../../../shared/import/place-transcript.ts';
import { readTranscript } from '../../../shared/import/read-transcript.ts';
import { day, emptyRecord, item } from '../publish/sample-record.ts';
import { fileOf, WRITERS, wordFile } from './transcript-samples.ts';

const NAMES = [
  'Jan van der Meer',
  'Ada Voss | Acme',
  'Voss, Ada (she/her)',
  'nixo',
  'alan xu',
  '田中 司恩',
  'R&D Room 4',
  'Dr. Ólafur d’Arcy',
];
const SAID = [
  'Yes.',
  'Note: the nets are torn.',
  'We meet at 10:30',
  'See https://example.org: it is new.',
  'R&D says 3 < 4.',
];
const vtt = (...lines: string[]): string =>
  lines.map((line, i) => `00:0${i}.000 --> 00:0${i}.900\n${line}\n\n`).join('');
const speakers = (text: string): string[] => parseTranscript(text).cues.map(({ speaker }) => speaker);

test.each(Object.entries(WRITERS))('%s gives back every time, speaker and word', async (_, write) => {
  const turn = fc.record({
    gap: fc.integer({ min: 1, max: 900 }),
    speaker: fc.constantFrom(...NAMES),
    text: fc.constantFrom(...SAID),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(turn, { minLength: 1, maxLength: 12 }), async (turns) => {
      let end = 0;
      const cues = turns.map(({ gap, ...said }) => {
        end += gap * 1000;
        return { start: end - gap * 1000, ...said };
      });
      expect(await readTranscript(fileOf(write(cues)))).toMatchObject({ ok: true, value: cues });
    }),
    { numRuns: 40 },
  );
});

test.each([
  ['UTF-8 with a byte order mark', '\ufeff', 'utf8'],
  ['UTF-16', '', 'utf16le'],
  ['Windows-1252', '', 'latin1'],
] as const)('a transcript in %s keeps its accents', async (_, mark, encoding) => {
  const file = new Blob([Buffer.from(`${mark}WEBVTT\n\n${vtt('<v Zoë>The café is shut.')}`, encoding)]);
  expect(await readTranscript(file)).toMatchObject({
    value: [{ speaker: 'Zoë', text: 'The café is shut.' }],
  });
});

test('any mixture of lines gives cues in order, each with a time and words', () => {
  const line = fc.oneof(
    fc.string(),
    fc.constantFrom(
      '',
      '00:05:00',
      '00:00:00',
      'Ann: a',
      'Ann Lee   1:52',
      '[Bo] 10:25:04',
      '[Bo] 00:00:01',
      '0:0:1.0 --> 0:0:2.0',
      'Transcript',
      'Meeting ended after 00:01:00',
    ),
  );
  fc.assert(
    fc.property(fc.array(line, { maxLength: 20 }), (lines) => {
      const { cues } = parseTranscript(lines.join('\n'));
      expect(
        cues.filter(({ start, text }, i) => !(start >= (cues[i - 1]?.start ?? 0)) || text === ''),
      ).toEqual([]);
    }),
  );
});

test('words before a colon are no speaker', () => {
  expect(speakers(vtt('Note: a', 'Note: b', 'Note: c', 'Action Item: d'))).toEqual(['', '', '', '']);
  expect(speakers(vtt('Ann: a', 'The thing is: b', 'For example: c', 'Bo: d'))).toEqual([
    'Ann',
    '',
    '',
    'Bo',
  ]);
  expect(speakers(vtt('Fuel: dear.', 'a', 'b', 'Ann Lee: c', 'd'))).toEqual(['', '', '', 'Ann Lee', '']);
});

test('Meet’s lines are spread between its markers', () => {
  const text = `abc-defg-hij (2026-03-10 11:02 GMT-4) - Transcript\nAttendees\nAnn, Bo\nTranscript\nAnn: One.\nBo:  Two.\nBo: \n00:05:00\nAnn: Six.\nMeeting ended after 00:06:00 👋`;
  expect(parseTranscript(text).cues).toEqual([
    { start: 0, speaker: 'Ann', text: 'One.', between: [0, 300_000] },
    { start: 150_000, speaker: 'Bo', text: 'Two.', between: [0, 300_000] },
    { start: 300_000, speaker: 'Ann', text: 'Six.', between: [300_000, 360_000] },
  ]);
});

test('a turn of Teams that was joined into one line keeps its speaker', () => {
  expect(speakers('Transcript\nAnn   0:03\nHello.\nBo   0:05\nLunch is at 1:30\nAnn 0:09 Yes.')).toEqual([
    'Ann',
    'Bo',
    'Ann',
  ]);
});

test.each([
  'Ann Lee   0:03 Okay\nBo Ek   0:12 At 10:30 then.',
  'Ann Lee   0:03 Okay\nBo Ek   0:12 At 10:30\nthen.',
  'Ann Lee   0:03\nOkay\nBo Ek   0:12 At 10:30\nthen.',
  'Ann Lee   0:03Okay\nBo Ek   0:12At 10:30 then.',
  'Transcript\nMarch 10, 2026, 9:00AM\n**Ann Lee** 0:03 Okay\n\n**Bo Ek** 0:12\nAt 10:30 then.',
  'Transcript\n![](data:image/png;base64,AA) **Ann Lee** 0:03 Okay\n![](b.png){width="1in"}**Bo Ek** 0:12 At 10:30 then.',
  'Transcript\nAnn Lee   0:03\nOkay\nBo Ek 0:12 At 10:30\nthen.',
])('a turn of Teams may have its words on the same line: %j', (text) => {
  expect(parseTranscript(text).cues).toEqual([
    { start: 3000, speaker: 'Ann Lee', text: 'Okay' },
    { start: 12_000, speaker: 'Bo Ek', text: 'At 10:30 then.' },
  ]);
});

test('a time that is spoken starts no turn, and a turn without a name is nobody’s', () => {
  expect(
    speakers(
      'Transcript\nAnn   0:03 So.\nNext Monday 10:30 suits.\n9:15\nAnn   0:09 Bo?\n   0:11\nYes.\nAnn   0:14 Good.',
    ),
  ).toEqual(['Ann', 'Ann', '', 'Ann']);
});

test('a title of Meet that has a time in it is no turn of Teams', () => {
  const title = 'Crew Call 11:02 CET';
  expect(speakers(`${title}\nTranscript\n${title}\nAnn: One.\n00:05:00\nBo: Two.`)).toEqual(['Ann', 'Bo']);
});

test('older documents of Teams have the name below the times', () => {
  expect(speakers('0:0:0.0 --> 0:0:2.5\nAnn Lee\nHello.\n0:2:31.270 --> 0:2:33.780\nBo\nYes.')).toEqual([
    'Ann Lee',
    'Bo',
  ]);
});

test.each([
  '00:01:34\tnixo:\tgm\n00:02:10\tAnn Lee:\tat 10:30\n00:02:13\tnixo:\tat 10:45\n',
  '10:25:04 From Ann Lee to Everyone:\n\tHello\n10:25:09 From Ann Lee to Everyone:\n\tYes\n',
  'Ann Lee 9:30 AM:\nHello\nAnn Lee 9:31 AM:\nYes\n',
  '00:01:02.000,00:01:05.000\nAnn Lee: Hello\n\n00:01:07.000,00:01:09.000\nAnn Lee: Yes\n',
  'Agenda\nWelcome   9:00\nAnn\nBreak   10:00\nTea\nBudget   10:15\nBo\nBreak   12:00\nSoup',
  'Ann Lee   1:00 Welcome\nBo Ek   1:15 Budget\nAnn Lee   1:45 Nets\nBo Ek   2:00 Close',
  'Ann Lee   10:32 Hello\nAnn Lee   10:33 Anyone?',
  'Transcript\nAnn Lee   1:32 PM\nHello\nAnn Lee   1:33 PM\nAnyone?',
  'Readings\nJohn 3:16 Ann\nJohn 3:21 Bo',
  'Overture   0:43 Strings\nFirst Dance   4:12 Band\nFinale   3:07 All',
  'Transcript rules\nWelcome 9:00\nAnn\nBudget 10:15\nBo',
  '# Minutes\n\nAnn Lee: The nets are torn.\n\nBo Ek: Which?\n\nAnn Lee: Both.',
  wordFile(['Budget', 'Nets cost more.']),
  wordFile(['Ann Lee   0:03\nHello']).slice(0, 60),
])('chat logs, agendas, minutes and damaged files are no transcripts: %#', async (content) => {
  expect(await readTranscript(fileOf(content))).toMatchObject({ ok: false });
});

const BERLIN = 'Europe/Berlin' as TimeZone;
const days = [day('d1', '2026-03-10', [item('tue')]), day('d2', '2026-03-11', [item('wed')])];
const tuesday = Date.parse('2026-03-10T09:02:00Z');
const run = [
  { id: 'a', at: tuesday, by: '', type: 'start', item: 'tue' },
  { id: 'b', at: tuesday + 24 * 60 * MINUTE, by: '', type: 'next', from: 'tue', to: 'wed' },
] as RunEvent[];
const record = emptyRecord({ days, run });
const meeting = { ...record, meta: { ...record.meta, timeZone: BERLIN } };
const TURNS = '\nAnn started transcription\nAnn   0:03\nHello\nAnn   0:09\nYes';

test.each([
  ['GMT20260310-085930_Recording.transcript.vtt', vtt('a'), 'wed', '2026-03-10', 150],
  ['GMT20260311-091200_Recording.transcript.vtt', vtt('a'), null, '2026-03-11', -600],
  ['GMT20260310-180000_Recording.transcript.vtt', vtt('a'), null, '2026-03-10', undefined],
  ['Crew.txt', `Crew-20260310_100130-Meeting Recording${TURNS}`, null, '2026-03-10', 30],
  [
    'Crew.txt',
    `Crew-20260310_040130-Meeting Recording\nMarch 10, 2026, 9:01AM${TURNS}`,
    null,
    '2026-03-10',
    60,
  ],
  ['Crew.txt', `Crew-20260310_040130-Meeting Recording${TURNS}`, null, '2026-03-10', undefined],
  ['Crew.txt', `Crew\nMarch 11, 2026${TURNS}`, null, '2026-03-11', undefined],
  ['Crew (2026-03-10 05_00 GMT-4) - Transcript.txt', 'Ann: a\n00:05:00\nAnn: b', null, '2026-03-10', 120],
  ['captions.txt', '[Ann] 10:01:50\nHello', 'wed', '2026-03-11', 10],
  ['captions.txt', '[Ann] 10:01:50\nHello', null, null, undefined],
  ['call.vtt', vtt('a'), 'tue', null, undefined],
])('takes day and offset from %s: %#', (name, text, on, date, offset) => {
  const file = { name, item: on } as Attachment;
  expect(placeTranscript(meeting, file, parseTranscript(text), BERLIN)).toEqual({ date, offset });
});

test('a transcript is of the day that it names, else of its item’s day, never of the day it was attached', () => {
  const dayOf = (file: object) =>
    transcriptDay(days, { name: 'call.vtt', item: null, date: null, ...file } as Attachment)?.id;
  expect(dayOf({ transcript: true, item: 'tue' })).toBe('d1');
  expect(dayOf({ transcript: true, item: 'tue', date: '2026-03-11' })).toBe('d2');
  expect(dayOf({ transcript: true })).toBeUndefined();
  // As 0.3.0 stored them.
  expect(dayOf({ item: 'tue', date: '2026-03-11' })).toBe('d1');
  expect(dayOf({ item: 'tue', date: '2026-03-11', offset: 5 })).toBe('d2');
});
