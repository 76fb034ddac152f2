// Minutes say what happened: who chaired, which breaks were taken, who was absent, and which option had which number.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8 } from 'fflate';
import { describe, expect, test } from 'vitest';
import { readEmbeddedMeeting } from '../../../shared/domain/files/embedded-meeting.ts';
import { mediaType } from '../../../shared/domain/files/file-kinds.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { EXPORT_FORMATS } from '../../../shared/publish/export-formats.ts';
import { textOf } from '../../../shared/publish/layout/blocks.ts';
import { paginate } from '../../../shared/publish/layout/pages.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import type { ListItem, RichBlock } from '../../../shared/text/rich-text.ts';
import { exported, exportedText, minuted, unzipped, withMeta } from './export-samples.ts';
import { wordsOf } from './read-html.ts';
import {
  at,
  attendedRecord,
  bullets,
  day,
  doc,
  emptyRecord,
  ids,
  instant,
  item,
  NOW,
  para,
  person,
  point,
  table,
} from './sample-record.ts';
import { buildPrintable, ofRevision } from './whole-meeting.ts';

const people = [person('n', 'Nora'), person('s', 'Sam'), person('j', 'Jo')];
const agenda = [
  item('one', { start: at(9) }),
  item('Coffee', { kind: 'break', duration: '15' }),
  item('two'),
  item('closed', { confidential: true }),
];

type Timed = readonly [time: string, event: object];

function held(log: readonly Timed[], { moderators = [] as string[], items = agenda } = {}): MeetingRecord {
  const blocks = [{ id: 'b', title: '', moderators: ids(...moderators), items }] as never;
  const run = log.map(([time, event], index) => ({
    id: `e${index}`,
    at: instant(`2026-03-10T${time}Z`),
    by: '',
    ...event,
  }));
  return withMeta(
    emptyRecord({ people, run: run as never, days: [day('d', '2026-03-10', [], { blocks })] }),
    {
      timeZone: 'UTC' as never,
    },
  );
}
const start: Timed = ['09:00:00', { type: 'start', item: 'one' }];
const end: Timed = ['10:00:00', { type: 'end' }];
const next = (time: string, from: string, to: string): Timed => [time, { type: 'next', from, to }];
const hand = (time: string, person: string, role = 'chair'): Timed => [
  time,
  { type: 'hand-over', role, person },
];
const read = async (record: MeetingRecord, options = {}) =>
  textOf(buildPrintable(record, { ...defaultPublishOptions('minutes', NOW), ...options }).blocks);

describe('chairs', () => {
  const handedOver = held([hand('09:00:00', 'n'), start, hand('09:58:00', 's'), end]);

  test('each is named, in every document, and each signs', async () => {
    const line = 'Nora, Sam (from 09:58)';
    expect(wordsOf(await exportedText('html', handedOver))).toContain(`Chair${line}`);
    expect(await exportedText('md', handedOver)).toContain(`- Chair: ${line}\n`);
    expect(await read(handedOver, { actualTimes: false })).toContain('Chair\nNora, Sam\n');
    expect(await read(handedOver, { approval: true })).toContain(
      'Chair\nNora\nSignature\nChair\nSam\nSignature',
    );
  });

  test.each<[string, Timed[], string]>([
    ['the moderator until the first hand-over', [start, hand('09:30:00', 's'), end], 'Jo, Sam (from 09:30)'],
    [
      'who takes it back',
      [start, hand('09:10:00', 's'), hand('09:20:00', 'j'), end],
      'Jo (until 09:10 and from 09:20), Sam (09:10–09:20)',
    ],
    [
      'only the names of those who keep taking turns',
      [
        start,
        hand('09:10:00', 's'),
        hand('09:20:00', 'j'),
        hand('09:30:00', 's'),
        hand('09:40:00', 'j'),
        end,
      ],
      'Jo, Sam',
    ],
    [
      'not the moderator, where the chair was picked at the start',
      [start, hand('09:02:00', 's'), end],
      'Sam',
    ],
    ['not who was picked by mistake', [start, hand('09:10:00', 's'), hand('09:10:05', 'j'), end], 'Jo'],
    [
      'not whose hand-over was undone',
      [start, hand('09:10:00', 's'), ['09:20:00', { type: 'undo', event: 'e1' }], end],
      'Jo',
    ],
    [
      'not who chaired only a confidential item',
      [start, next('09:30:00', 'one', 'closed'), hand('09:31:00', 's'), end],
      'Jo',
    ],
  ])('%s', async (_, log, chairs) => {
    expect(await read(held(log, { moderators: ['j'] }))).toContain(`Chair\n${chairs}\n`);
  });

  test('a version of an earlier release names somebody for each of their turns', async () => {
    const record = held([start, hand('09:10:00', 's'), hand('09:20:00', 'j'), end], { moderators: ['j'] });
    expect(await read(ofRevision(record, 8))).toContain('Chair\nJo, Sam (from 09:10), Jo (from 09:20)\n');
  });

  test('each note-taker is named too', async () => {
    const log = [hand('09:00:00', 'j', 'note-taker'), start, hand('09:40:00', 'n', 'note-taker'), end];
    expect(await read(held(log))).toContain('Minutes by\nJo, Nora (from 09:40)');
  });
});

describe('a break', () => {
  test.each([
    ['the meeting ended before it', [start, end]],
    ['it was passed over', [start, next('09:30:00', 'one', 'two'), end]],
    ['it was passed over and the meeting goes on', [start, next('09:30:00', 'one', 'two')]],
    [
      'somebody clicked through it',
      [start, next('09:30:00', 'one', 'Coffee'), next('09:30:02', 'Coffee', 'two'), end],
    ],
  ])('is not recorded where %s', async (_, log) => {
    expect(await read(held(log))).not.toContain('Coffee');
    expect(await read(held(log), { actualTimes: false })).not.toContain('Coffee');
    expect(await read(held(log), { what: 'agenda' })).toContain('Coffee');
  });

  test('that was taken has its times, and not its planned length', async () => {
    const log = [start, next('09:35:00', 'one', 'Coffee'), next('09:40:00', 'Coffee', 'two'), end];
    expect(await read(held(log))).toContain('09:35–09:40 (planned 09:30–09:45) · Coffee\n');
  });

  test('stays as planned while it is to come, and where no timer ran', async () => {
    for (const log of [[], [start]]) expect(await read(held(log))).toContain('09:30–09:45 · Coffee · 15 min');
  });

  test('that was not taken keeps its preparation notes', async () => {
    const items = agenda.map((each) =>
      each.kind === 'break' ? { ...each, prep: doc(para('Bring cake')) } : each,
    );
    expect(await read(held([start, end], { items }))).toMatch(/\nCoffee · Not reached\n.*\nBring cake/);
  });
});

test.each(['html', 'md', 'csv'] as const)(
  'reasons for absence are in %s only when asked for',
  async (format) => {
    const attended = attendedRecord();
    const record = {
      ...attended,
      people: [
        ...attended.people,
        person('a', 'Ann Away', { kind: 'absent', apology: 'ZZSURGERY' }),
        person('b', 'Ben Gone', { kind: 'absent', remark: 'ZZSUSPENDED' }),
        person('c', 'Cy Unticked', { kind: 'attendee', remark: 'ZZILL' }),
      ],
      attendance: attended.attendance.map((span) => ({
        ...span,
        note: span.to === null ? span.note : 'ZZDENTIST',
      })),
    };
    const asked = await exportedText(format, record, { absenceReasons: true });
    for (const word of ['ZZSURGERY', 'ZZSUSPENDED', 'ZZDENTIST', 'ZZILL']) expect(asked).toContain(word);
    const without = await exportedText(format, record);
    expect(without).toContain('by phone');
    if (format !== 'csv') expect(without).toMatch(/Left out.*\d passages/);
    expect(without).not.toContain('ZZ');
    expect(without).toMatch(/apologies[\s\S]*Ann Away|Ann Away.*apolog/i);
    expect(without).toContain('Ben Gone');
  },
);

describe('lists', () => {
  const numbered = (start: number, ...content: ListItem[]) =>
    ({ type: 'orderedList', attrs: { start }, content }) as const;

  test('keep their numbers past an empty item', async () => {
    const record = minuted(numbered(1, point('Repair'), point(' '), point('Rebuild')));
    expect(await exportedText('html', record)).toMatch(/<ol start="3"><li[^>]*><p>Rebuild/);
    expect(await exportedText('md', record)).toContain('3. Rebuild');
  });

  test('keep numbers and bullets below the deepest indent of a page', () => {
    let list = bullets(point('Bullet', numbered(3, point('Third'), point('Fourth'))));
    for (let level = 0; level < 8; level += 1) list = bullets(point('Level', list));
    const [run] = paginate(buildPrintable(minuted(list), defaultPublishOptions('minutes', NOW)));
    expect(textOf(run?.blocks ?? [])).toContain('• Bullet\n3. Third\n4. Fourth');
  });

  test('keep in Word the bullet of an item that begins with a table or another list', async () => {
    const starting = (block: RichBlock) => ({ type: 'listItem', content: [para(), block] }) as const;
    const record = minuted(bullets(starting(table(['a'], ['b'])), starting(bullets(point('Inner')))));
    const xml = unzipped((await exported('docx', record)).bytes)['word/document.xml'];
    expect(xml?.match(/(?<=<w:ilvl w:val=")\d/g)).toEqual(['0', '0', '1']);
  });
});

describe('a .quorum file', () => {
  const type = 'application/vnd.quorum+zip';

  test('has one media type: saved, attached, embedded and registered', async () => {
    expect([EXPORT_FORMATS.quorum.mediaType, mediaType('a.quorum')]).toEqual([type, type]);
    for (const file of ['electron-builder.yml', 'linux/app.quorum.Quorum.desktop', 'linux/quorum.xml'])
      expect(readFileSync(join(import.meta.dirname, '../../../build', file), 'utf8')).toContain(type);
    const { bytes } = await exported('pdf', minuted(para('Notes')), { embed: true });
    expect(Buffer.from(bytes).toString('latin1')).toContain('/application#2Fvnd.quorum+zip');
    expect(unzipped(readEmbeddedMeeting(bytes) ?? bytes)['meeting.json']).toContain('Notes');
  });

  test('is still found in the PDF of an earlier release', () => {
    const pdf =
      '1 0 obj\n<< /Length 3 /Type /EmbeddedFile /Subtype /application#2Fx-quorum >>\nstream\nzip\nendstream';
    expect(readEmbeddedMeeting(strToU8(pdf))).toEqual(strToU8('zip'));
  });
});

test('an empty last bullet is not printed', async () => {
  const empty: ListItem = { type: 'listItem', content: [{ type: 'paragraph' }] };
  const printed = (...items: ListItem[]) =>
    exportedText('readable', held([], { items: [item('one', { minutes: doc(bullets(...items)) })] }));
  expect(await printed(point('Roof'), empty)).toBe(await printed(point('Roof')));
});
