// What Quorum prints beside names and titles comes back as the facts that it was, and only once.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { exported, reopen, withMeta } from '../publish/export-samples.ts';
import { at, day, doc, emptyRecord, item, para, person } from '../publish/sample-record.ts';
import { importDocument } from './documents.ts';

const ids = (...list: string[]) => list as never;
const notes = (text: string) => ({ prep: doc(para(text)) });
const block = (id: string, moderators: string[], items: ReturnType<typeof item>[], title = '') => ({
  id: id as never,
  title,
  moderators: ids(...moderators),
  items,
});

const MEETING: MeetingRecord = emptyRecord({
  people: [
    person('ann', 'Ann Lee'),
    person('bo', 'Bo Ek'),
    person('cy', 'María de los Ángeles Fernández-Villaverde'),
    person('di', 'Di Moss', { kind: 'guest', organisation: 'EPO', guestOf: ids('roof', 'vans') }),
  ],
  days: [
    day('d1', '2026-03-10', [], {
      blocks: [
        block(
          'b1',
          ['ann'],
          [
            item('roof', { start: at(9), presenters: ids('cy'), ...notes('Di Moss (EPO) will join') }),
            item('Data products', { tickets: ['RFC-662'], ...notes('Read the draft.') }),
            item('Update', notes('The first one.')),
            item('Update on COVID-19', notes('Masks.')),
          ],
        ),
        block(
          'b2',
          ['bo', 'cy'],
          [
            item('pause', { kind: 'break', title: '' }),
            item('update', { title: 'Update', ...notes('The second one.') }),
            item('Schema', {
              tickets: ['DM-1', 'DM-2'],
              presenters: ids('ann', 'bo'),
              presenterNote: 'if back',
            }),
          ],
          'Afternoon',
        ),
      ],
    }),
    day('d2', '2026-03-11', [], {
      blocks: [
        block(
          'b3',
          ['bo'],
          [
            item('vans', { start: at(9) }),
            item('Flight Cancelled'),
            item('Boats', { cancelled: 'Bo is away.', tickets: ['DM-3'], ...notes('Bring oars.') }),
            item('Carts', { cancelled: '' }),
          ],
        ),
      ],
    }),
  ],
  logistics: [
    { id: 'w' as never, kind: 'link', label: 'Browser', value: 'https://example.org/call', details: '' },
  ],
  next: [
    { id: 'n1' as never, title: 'Oslo', dates: '2026-05-12/14', mode: 'in person', note: 'Book early.' },
    { id: 'n2' as never, title: 'Autumn', dates: 'to be agreed', mode: 'virtual', note: '' },
  ],
});

function factsOf(record: MeetingRecord) {
  const names = (list: readonly string[]) =>
    list.map((id) => record.people.find((one) => one.id === id)?.name);
  const items = agendaItems(record.days);
  return {
    people: record.people.map(({ name, kind, organisation, remark, guestOf }) => [
      name,
      kind,
      [organisation, remark].filter(Boolean),
      guestOf.map((id) => items.find((one) => one.id === id)?.title),
    ]),
    blocks: record.days.map(({ blocks }) =>
      blocks.map(({ title, moderators }) => [title, names(moderators)]),
    ),
    topics: items
      .filter(({ kind }) => kind === 'topic')
      .map((one) => [one.title, names(one.presenters), one.presenterNote, one.tickets, one.cancelled]),
    next: record.next.map(({ title, mode, note }) => [title, mode, note]),
  };
}

describe.each(['pdf', 'docx'] as const)('%s', (format) => {
  const again = async (record: MeetingRecord, options: Partial<PublishOptions>) =>
    (
      await importDocument(`export.${format}`, (await exported(format, record, options)).bytes, {
        corrections: [],
      })
    ).record;

  describe.each(['minutes', 'agenda'] as const)('%s', (what) => {
    test.each(LANGUAGES)(
      'guests, moderators, items and next meetings come back, from %s',
      async (language) => {
        expect(factsOf(await again(withMeta(MEETING, { language }), { what }))).toEqual(factsOf(MEETING));
      },
    );

    test('a second round trip adds nothing', async () => {
      const read = await again(await again(MEETING, { what }), { what });
      expect(factsOf(read)).toEqual(factsOf(MEETING));
      const calls = what === 'agenda' ? ['https://example.org/call'] : [];
      expect(read.logistics.map(({ value }) => value)).toEqual(calls);
    });
  });

  test.each(['America/Phoenix', 'America/Los_Angeles', 'Asia/Tokyo'])(
    'the zone %s comes back',
    async (timeZone) => {
      const read = await again(withMeta(MEETING, { timeZone } as never), { what: 'agenda' });
      expect(read.meta.timeZone).toBe(timeZone);
    },
  );

  test('the notes of an agenda are the preparation of the items with their numbers', async () => {
    const texts = ({ days }: MeetingRecord) =>
      agendaItems(days).map(({ prep, minutes }) => [plainText(prep), plainText(minutes)]);
    expect(texts(await again(MEETING, { what: 'agenda' }))).toEqual(texts(MEETING));
  });

  test.each(LANGUAGES)('a way to join keeps its lines, and a file its author, from %s', async (language) => {
    const logistics = [
      { id: 'a', kind: 'place', label: 'Location', value: `A room ${'far '.repeat(16)}away.`, details: '' },
      ...MEETING.logistics,
      {
        id: 'p',
        kind: 'phone',
        label: 'Phone Dial-in',
        value: '+1 555 0142',
        details: 'Or:\n+1 555 0143 (free)\nID: 12',
      },
    ] as MeetingRecord['logistics'];
    const file = { id: 'f', name: 'a.pdf', label: '', author: 'Bo Ek', date: null, type: '', size: null };
    const attachments = [{ ...file, sha256: null, item: null }] as never;
    const read = await again(withMeta({ ...MEETING, logistics, attachments }, { language }), {
      what: 'agenda',
    });
    expect(read.logistics).toMatchObject(logistics.map(({ id: _, ...way }) => way));
    expect(read.attachments).toMatchObject([{ name: 'a.pdf', author: 'Bo Ek' }]);
  });
});

test('a PDF that 0.6.0 set gives its moderators, presenters and guests', async () => {
  const fixture = (path: string) => readFileSync(new URL(`../../fixtures/${path}`, import.meta.url));
  const page = factsOf(reopen('spring-review.md', fixture('pages/spring-review.md')).record);
  const pdf = gunzipSync(fixture('export/spring-review-0.6.0.pdf.gz'));
  const { blocks, topics, next } = factsOf((await importDocument('minutes.pdf', pdf)).record);
  expect({ blocks, topics, next }).toEqual({ blocks: page.blocks, topics: page.topics, next: page.next });
});
