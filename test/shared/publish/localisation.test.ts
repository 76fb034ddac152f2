// Exports are in the meeting's language, and documents for people use the user's clock and date order.
import { describe, expect, test } from 'vitest';
import type { MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import { planDay } from '../../../shared/domain/plan/plan-times.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import { exportName } from '../../../shared/publish/export-copy.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { exported, exportedText, reopen, sample, unzipped, withMeta } from './export-samples.ts';
import { at, attendedRecord, day, emptyRecord, item, NOW, sampleRecord } from './sample-record.ts';
import { buildPrintable } from './whole-meeting.ts';

const MINUTES = {
  ...defaultPublishOptions('minutes', NOW),
  timesTable: true,
  comments: true,
  approval: true,
};
const US = { region: { clock: '12', dateOrder: 'month-first' } } as const;

const noon = emptyRecord({
  days: [
    day(
      'd',
      '2026-03-10',
      ['Budget', 'Hiring', 'Offsite'].map((title, index) =>
        item(title, { title, start: at(11 + index), duration: index === 0 ? '1 h' : '30 min' }),
      ),
    ),
  ],
});

const OWN_TEXTS =
  /("(?:title|series|label|value|details|name|organisation|role|remark|apology|presenterNote|text|alt|carriedFrom|deferredTo|cancelled|requestNote|reason|author|note|dates|estimate)":)"(?:[^"\\]|\\.)+"/g;

/** Everything that users wrote is "x" or blank, so any word in an export is Quorum's own. */
function wordless(record: MeetingRecord): MeetingRecord {
  const blank = (one: RecordItem): RecordItem => ({
    ...one,
    title: '',
    duration: '5 min',
    tickets: [],
    slots: one.slots.map(blank),
  });
  const masked: MeetingRecord = JSON.parse(JSON.stringify(record).replace(OWN_TEXTS, '$1"x"'));
  return {
    ...withMeta(masked, { title: '' }),
    days: masked.days.map((one) => ({
      ...one,
      blocks: one.blocks.map((block) => ({ ...block, items: block.items.map(blank) })),
    })),
    attachments: masked.attachments.map((file) => ({ ...file, type: 'application/pdf' })),
    comments: masked.comments.map((comment) => ({ ...comment, by: '' })),
    next: masked.next.map((next) => ({ ...next, mode: 'in person' })),
  };
}

describe('language', () => {
  test('American minutes list who is excused, and British ones the apologies', () => {
    const headings = (options: typeof MINUTES) =>
      JSON.stringify(buildPrintable(sampleRecord(), options).blocks).match(/Apologies|Excused/g);
    expect([headings({ ...MINUTES, ...US }), headings(MINUTES)]).toEqual([['Excused'], ['Apologies']]);
  });

  test('a Spanish export shares no word with an English one', () => {
    const wordsIn = (language: 'en' | 'es'): string[] =>
      [sampleRecord(), attendedRecord()].flatMap((source) =>
        [{ ...MINUTES, roomCounts: true }, defaultPublishOptions('agenda', NOW)].flatMap((options) => {
          const record = withMeta(wordless(source), { language });
          const { blocks, masthead, footer } = buildPrintable(record, options);
          const texts = JSON.stringify(blocks).match(/(?<="text":")[^"]*/g) ?? [];
          const all = [
            ...texts,
            ...masthead,
            ...footer,
            summarize(redact(record, options)).text,
            exportName('csv', record, options),
          ];
          return (
            all
              .join(' ')
              .replace(/\\n|\w+:\S+/g, ' ')
              .match(/\p{L}\p{Ll}{3,}/gu) ?? []
          );
        }),
      );
    const english = new Set(wordsIn('en'));
    expect([...english]).toEqual(
      expect.arrayContaining(['Somebody', 'Untitled', 'Break', 'Actual', 'person', 'room', 'from']),
    );
    expect([...new Set(wordsIn('es'))].filter((word) => english.has(word)).sort()).toEqual([
      'Phoenix',
      'Total',
    ]);
  });

  test('the fallback applies only where none is chosen or detected', () => {
    const options = { ...MINUTES, fallbackLanguage: 'fr' } as const;
    const records = [noon, withMeta(noon, { language: 'en' }), sample('german.json').record];
    expect(records.map((record) => buildPrintable(record, options).language)).toEqual(['fr', 'en', 'de']);
    expect(buildPrintable(noon, MINUTES).language).toBe('en');
  });

  test.each(['de', 'fr', 'es'] as const)(
    'Markdown with the fallback %s reopens as the same meeting',
    async (fallbackLanguage) => {
      const [plain, translated] = [
        await exported('md', noon),
        await exported('md', noon, { fallbackLanguage }),
      ];
      expect(reopen('a.md', translated.bytes)).toMatchObject({
        record: reopen('a.md', plain.bytes).record,
        report: { findings: [] },
      });
    },
  );
});

describe('clock and date order', () => {
  test('apply to web pages, Word and mail', async () => {
    const options = { ...defaultPublishOptions('agenda', NOW), ...US };
    for (const text of [
      await exportedText('html', noon, options),
      unzipped((await exported('docx', noon, options)).bytes)['word/document.xml'],
      summarize(redact(noon, options)).text,
    ])
      for (const part of ['March 10, 2026', '11:00am–12:00pm', '12:00–12:30pm', '1:00–1:30pm'])
        expect(text).toContain(part);
  });

  test('leave no 24-hour time or day-first date in the minutes', () => {
    const fixed = /\d:\d\d(?![ap]m|–\d+:\d\d[ap]m)|\d\sMar/;
    for (const record of [sampleRecord(), attendedRecord()].map(wordless)) {
      expect(JSON.stringify(buildPrintable(record, MINUTES))).toMatch(fixed);
      expect(JSON.stringify(buildPrintable(record, { ...MINUTES, ...US }))).not.toMatch(fixed);
    }
  });

  test('German dates keep the day first', async () => {
    expect(await exportedText('html', withMeta(noon, { language: 'de' }), US)).toContain('10. März 2026');
  });

  test.each(['md', 'csv', 'ics'] as const)('do not change %s', async (format) => {
    expect(await exportedText(format, attendedRecord(), US)).toBe(
      await exportedText(format, attendedRecord()),
    );
  });

  test.each(['html', 'pdf', 'docx'] as const)(
    'a 12-hour %s agenda imports with its date and times',
    async (format) => {
      const { bytes } = await exported(format, noon, { ...US, what: 'agenda', embed: true });
      const opened = await importFile(`a.${format}`, bytes, {
        newId: () => crypto.randomUUID(),
        now: NOW,
        timeZone: null,
      });
      if (!opened.ok) throw new Error(opened.error.message);
      const days = opened.value.record.days.map((one) => [
        one.date,
        ...[...planDay(one, null).slots.values()].map(({ start }) => start),
      ]);
      expect(days).toEqual([['2026-03-10', at(11), at(12), at(13)]]);
    },
  );
});
