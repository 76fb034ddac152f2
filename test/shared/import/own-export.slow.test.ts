// Quorum's Word and PDF exports, imported again.

import { readFileSync } from 'node:fs';
import { gunzipSync, strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { collectRegisters, plainText } from '../../../shared/domain/registers/registers.ts';
import { ended, tasks } from '../publish/ended-meeting.ts';
import { exported, minuted, reopen, sample, withMeta } from '../publish/export-samples.ts';
import { action, day, doc, item, para, remark } from '../publish/sample-record.ts';
import { importDocument } from './documents.ts';

const PAGE = new URL('../../fixtures/pages/spring-review.md', import.meta.url);
const spring = reopen('spring-review.md', readFileSync(PAGE)).record;

function outcomes(record: MeetingRecord) {
  const names = (ids: readonly string[]) => ids.map((id) => record.people.find((one) => one.id === id)?.name);
  const { actions, decisions } = collectRegisters(record);
  return {
    topics: agendaItems(record.days).flatMap(({ kind, title }) => (kind === 'topic' ? title : [])),
    decisions: decisions.map(({ decision }) => plainText([decision])),
    actions: actions.map(({ action: { attrs, content } }) => [
      plainText(content.slice(0, 1)),
      names(attrs.assignees),
      names(attrs.helpers),
      attrs.due,
      attrs.status,
      attrs.deferredTo,
      attrs.carriedFrom,
    ]),
  };
}

const fromWord = async (record: MeetingRecord, options = {}, edit = (xml: string) => xml) => {
  const parts = unzipSync((await exported('docx', record, { approval: true, ...options })).bytes);
  const xml = strToU8(edit(strFromU8(parts['word/document.xml'] ?? new Uint8Array())));
  return importDocument('minutes.docx', zipSync({ ...parts, 'word/document.xml': xml }));
};

const fromPdf = async (record: MeetingRecord, options = {}) =>
  importDocument('minutes.pdf', (await exported('pdf', record, { approval: true, ...options })).bytes);

describe.each([
  ['Word', fromWord, 'docx'],
  ['PDF', fromPdf, 'pdf'],
])('%s', (_, again, ending) => {
  test.each(['en', 'de', 'fr', 'es'] as const)(
    'topics, decisions and actions come back once, from %s',
    async (language) => {
      const { record, report } = await again(withMeta(spring, { language }));
      expect(outcomes(record)).toEqual(outcomes(spring));
      const minutes = agendaItems(record.days).map(({ minutes }) => plainText(minutes.content));
      expect(minutes.join()).toContain('two night runs in a row');
      expect(report.findings.filter(({ message }) => message.includes('generates this table'))).toHaveLength(
        4,
      );
    },
  );

  test.each(['en', 'de', 'fr', 'es'] as const)('motions come back once, from %s', async (language) => {
    const lines = [
      'Motion: Buy a van (Lee/Ek)',
      'Carried 5-2-1',
      'Bo moved to sell the cart, seconded by Ann. Motion failed.',
    ];
    const text = `# Board minutes\n\nDate: 4 March 2026\n\nPresent: Ann Lee, Bo Ek\n\n## Van\n\n${lines.join('\n\n')}`;
    const motions = (record: MeetingRecord) =>
      collectRegisters(record).motions.map(({ text, motion: { attrs } }) => [
        text,
        record.people.find(({ id }) => id === attrs.mover)?.name,
        attrs.result?.declared,
        attrs.result?.count,
      ]);
    const { record } = await again(withMeta((await importDocument('board.md', text)).record, { language }));
    expect(motions(record)).toEqual([
      ['Buy a van (Lee/Ek)', 'Ann Lee', 'carried', { yes: 5, no: 2, abstain: 1 }],
      ['Bo moved to sell the cart, seconded by Ann.', 'Bo Ek', 'lost', null],
    ]);
  });

  test.each(['en', 'de', 'fr', 'es'] as const)(
    'a list of action items keeps who, when and state, from %s',
    async (language) => {
      const { record } = await again(withMeta(spring, { language }), { what: 'actions' });
      // The list does not print where an action item was carried from.
      const listed = (each: MeetingRecord) => outcomes(each).actions.map((facts) => facts.slice(0, -1));
      expect(listed(record)).toEqual(listed(spring));
    },
  );

  test('a list of action items with one column for date and state, as 0.8.0 wrote it, is read alike', async () => {
    const file = new URL(`../../fixtures/export/spring-actions-0.8.0.${ending}`, import.meta.url);
    const [old, today] = [
      await importDocument(`minutes.${ending}`, readFileSync(file)),
      await again(spring, { what: 'actions' }),
    ];
    expect(outcomes(old.record).actions).toEqual(outcomes(today.record).actions);
  });

  test.each(['en', 'de', 'fr', 'es'] as const)(
    'a table after the minutes, and the line that points to it, add nothing, from %s',
    async (language) => {
      const meeting = withMeta(ended(...tasks(40)), { language });
      const [bare, whole] = [await again(meeting, { summary: false }), await again(meeting)];
      expect(outcomes(whole.record)).toEqual(outcomes(meeting));
      expect(whole.record).toEqual(bare.record);
    },
  );

  test('titles that begin with a number come back whole', async () => {
    const titles = ['2027 budget', '3 new cranes', 'Berths', '1:1 talks', '24h rota'];
    const items = titles.map((title) => item(title, { title, minutes: doc(para('It was discussed.')) }));
    const { record } = await again({ ...minuted(), days: [day('d', '2026-03-10', items)] });
    expect(agendaItems(record.days).map(({ title }) => title)).toEqual(titles);
  });

  test('a sentence that goes on over the page, and a link, come back as they were written', async () => {
    const long = `We talked ${'about the roof and then '.repeat(400)}about nothing.`;
    const link = {
      type: 'text',
      text: 'the plan',
      marks: [{ type: 'link', attrs: { href: 'https://example.org/plan' } }],
    };
    const { record } = await again(
      minuted(para(long), { type: 'paragraph', content: [link] } as never, action('a', 'paint')),
    );
    const lines = agendaItems(record.days).flatMap(({ minutes }) => minutes.content.slice(1));
    expect(lines.map((line) => plainText([line]))).toEqual([long, 'the plan', 'paint']);
    expect(lines[1]).toMatchObject({ content: [link] });
  });

  test('a cancelled action stays so, and an action keeps a dot of its own', async () => {
    const record = minuted(
      para('Talk.'),
      action('a', 'paint the door', { status: 'cancelled' }),
      action('b', 'buy salt · pepper', { due: '2026-03-01' as never }),
    );
    expect(outcomes((await again(record)).record).actions).toEqual(outcomes(record).actions);
  });

  test('a one-day meeting keeps its titles, first names, questions and parked topics, and gains no details', async () => {
    const people = ['Jonas', 'Ana'].map((name) => ({
      ...spring.people[0],
      id: name,
      name,
      kind: 'named',
      apology: null,
    }));
    const meeting = {
      ...minuted(
        action('a', 'book the test', { assignees: ['Jonas', 'Ana'] as never }),
        remark('q', 'question', 'Who pays?'),
        remark('t', 'topic', 'The roof'),
      ),
      people,
    } as unknown as MeetingRecord;
    const { record } = await again(meeting);
    expect(outcomes(record)).toEqual(outcomes(meeting));
    const lines = agendaItems(record.days).flatMap(({ minutes }) => minutes.content);
    expect(
      lines.flatMap((line) => (line.type === 'remark' ? [[line.attrs.kind, plainText([line])]] : [])),
    ).toEqual([
      ['question', 'Who pays?'],
      ['topic', 'The roof'],
    ]);
    expect(JSON.stringify(record.logistics)).not.toMatch(/Draft|Page/);
  });
});

test('a PDF that 0.6.0 set is read as it was', async () => {
  const packed = readFileSync(new URL('../../fixtures/export/spring-review-0.6.0.pdf.gz', import.meta.url));
  expect(outcomes((await importDocument('minutes.pdf', gunzipSync(packed))).record)).toEqual(
    outcomes(spring),
  );
});

test('an action item whose last word wraps with its date and state comes back from a PDF as one line', async () => {
  const facts = { due: '2026-04-01', status: 'done' } as never;
  const record = minuted(
    ...Array.from({ length: 12 }, (_, at) =>
      action(`a${at}`, `${'we ask '.repeat(7)}${'it '.repeat(at)}everybody`, facts),
    ),
  );
  expect(outcomes((await fromPdf(record)).record).actions).toEqual(outcomes(record).actions);
});

test('a row that was added to the summary in Word is kept', async () => {
  const { record } = await fromWord(minuted(action('a', 'paint the door')), {}, (xml) =>
    xml.replace(/<w:tr>(?:(?!<w:tr>).)*?paint the door.*?<\/w:tr>/s, (row) =>
      row.concat(
        row.replace('paint the door', 'oil the gate').replace(/<\/?w:(hyperlink|bookmark\w+)[^>]*>/g, ''),
      ),
    ),
  );
  expect(outcomes(record).actions.map(([text]) => text)).toEqual([
    'paint the door',
    expect.stringContaining('oil the gate'),
  ]);
});

describe('a row that was edited only in a summary table in Word', () => {
  const MEETING = minuted(action('a', 'paint the door', { due: '2026-04-01' as never }), action('b', 'mow'));
  /** Up to 0.9.0, rows had no checksums. */
  const asReleased = (xml: string) => xml.replaceAll('w:name="_row', 'w:name="_old');
  const textOf = (record: MeetingRecord) =>
    agendaItems(record.days)
      .map(({ minutes }) => plainText(minutes.content))
      .join('\n');
  const inTable = (from: string | RegExp, to: string) => (xml: string) =>
    xml.replace(/<w:tr>(?:(?!<w:tr>).)*?paint the door.*?<\/w:tr>/s, (row) => row.replace(from, to));

  test.each([
    ['a new word', 'paint the door', 'paint the gate', 'paint the gate'],
    ['a word less', 'paint the door', 'paint door', 'paint door'],
    ['another date', /(?<=<w:t [^>]*>[^<]*)2026/, '2028', '2028'],
  ])('is kept as text, with %s', async (_, from, to, kept) => {
    const { record } = await fromWord(MEETING, {}, inTable(from, to));
    expect(textOf(record)).toContain(kept);
    expect(textOf(record).match(/mow/g)).toHaveLength(1);
    expect(outcomes(record).actions).toEqual(outcomes(MEETING).actions);
  });

  test('is kept from a file without checksums if it has a new word', async () => {
    const edit = (xml: string) => inTable('door', 'gate')(asReleased(xml));
    expect(textOf((await fromWord(MEETING, {}, edit)).record)).toContain('paint the gate');
  });

  test.each(['en', 'de', 'fr', 'es'] as const)(
    'is not found in an unedited file without checksums, from %s',
    async (language) => {
      const meeting = withMeta(spring, { language });
      const [old, today] = [await fromWord(meeting, {}, asReleased), await fromWord(meeting)];
      expect(textOf(old.record)).toEqual(textOf(today.record));
    },
  );

  test('is not confused with a row whose line was edited in the minutes', async () => {
    const edit = (xml: string) => xml.replace(/(paint the door.*)paint the door/s, '$1paint the gate');
    const { record } = await fromWord(MEETING, {}, edit);
    expect(textOf(record).match(/paint the \w+/g)).toEqual(['paint the gate']);
  });

  test('is not found in an unedited file with every table, and text in several scripts', async () => {
    const { record } = await fromWord(sample('awkward.quorum').record, {
      timesTable: true,
      actualTimes: true,
    });
    expect(JSON.stringify(record)).not.toContain('Word · ');
  });

  test('does not become a second decision', async () => {
    const edit = (xml: string) =>
      xml.replace(/(w:name="decisions".*?<w:tr>.*?<w:tr>.*?<w:tc>.*?<w:tc>.*?<w:t [^>]*>)/s, '$1Perhaps ');
    const { record } = await fromWord(spring, {}, edit);
    expect(textOf(record)).toContain('Perhaps ');
    expect(agendaItems(record.days)[0]?.title).toBe('Word · Decisions');
    expect(outcomes(record).decisions).toEqual(outcomes(spring).decisions);
  });

  test('is kept from the approval form too', async () => {
    const edit = (xml: string) =>
      xml.replace(/(w:name="approval".*?<w:tr>.*?<w:t [^>]*>[^<]*)/s, '$1 subject to the audit');
    const { record } = await fromWord(MEETING, {}, edit);
    expect(JSON.stringify(record)).toContain('subject to the audit');
  });
});
