// Exporting an import of Quorum's own export states nothing that the first export did not.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { collectRegisters, plainText } from '../../../shared/domain/registers/registers.ts';
import { type MotionResult, NO_RESULT } from '../../../shared/domain/voting/result.ts';
import { outcomeOf } from '../../../shared/domain/voting/tally.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { exported, exportedText, minuted, withMeta } from '../publish/export-samples.ts';
import {
  action,
  at,
  bullets,
  day,
  decision,
  doc,
  emptyRecord,
  instant,
  item,
  motion,
  NOW,
  para,
  person,
  point,
  remark,
  sampleRecord,
} from '../publish/sample-record.ts';
import { importDocument } from './documents.ts';

const voted = (yes: number, no: number, more: Partial<MotionResult> = {}): MotionResult => ({
  ...NO_RESULT,
  count: { yes, no, abstain: 0 },
  ...more,
});
const amending = (id: string) => ({ amendment: true, amends: id as never });

const FEES = minuted(
  motion('a', 'Raise fees by 10%', { result: voted(5, 0, { present: 5 }) }),
  para('Talk.'),
  motion('b', 'Raise fees by 2%', { ...amending('a'), result: voted(4, 1) }),
);

const timed = (record: MeetingRecord): MeetingRecord => ({
  ...withMeta(record, { timeZone: 'UTC' as never }),
  run: [
    { id: 'e1', at: instant('2026-03-10T08:59Z'), by: '', type: 'start', item: 'one' },
    { id: 'e2', at: instant('2026-03-10T09:10Z'), by: '', type: 'end' },
  ] as never,
});

function outcomes(record: MeetingRecord) {
  const { decisions, motions, actions } = collectRegisters(record);
  return {
    decisions: decisions.map(({ text }) => text),
    motions: motions.map(({ motion }) => [plainText(motion), outcomeOf(motion.attrs.result)]),
    actions: actions.map(({ action }) => [
      plainText(action),
      action.attrs.assignees.length,
      action.attrs.due,
    ]),
  };
}

/** The printed words from the first motion on. */
async function printed(record: MeetingRecord): Promise<string> {
  const text = await exportedText('readable', record);
  return text
    .slice(text.search(/\*\*\S+ M\d/))
    .replace(/^_.*2026.*|^.*09:10.*|[^\p{L}\d\n]+/gmu, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}

const TALK = [
  'What happened to last year’s grant application?',
  'Rejected',
  'Carried 5-2',
  'Angenommen',
  'Decision: wait',
  'Ann moved to sell the cart, seconded by Bo.',
  'RESOLVED, that we stop.',
  'Action: Ann Lee to call',
  'The motion failed.',
];
const votes = fc.nat(4);
const results = fc.option(
  fc
    .record({
      count: fc.oneof(
        fc.constantFrom(null, 'unanimous' as const),
        fc.record({ yes: votes, no: votes, abstain: fc.nat(1) }),
      ),
      declared: fc.constantFrom(null, null, null, 'carried', 'lost', 'withdrawn', 'postponed'),
      present: fc.constantFrom(null, 5),
      wording: fc.constantFrom('', '', '', 'Buy a bus'),
      rules: fc.constantFrom(NO_RESULT.rules, { ...NO_RESULT.rules, threshold: 'two-thirds' as const }),
    })
    .map((result): MotionResult => ({ ...NO_RESULT, ...result })),
);
const steps = fc.record({
  result: results,
  isAmendment: fc.boolean(),
  mover: fc.constantFrom(null, 'ann' as never),
  seconder: fc.constantFrom(null, 'bo' as never),
  length: fc.nat(9),
  talk: fc.subarray(TALK, { maxLength: 2 }),
});

describe.each(['pdf', 'docx', 'readable', 'html'] as const)('%s', (format) => {
  async function again(record: MeetingRecord, options: Partial<PublishOptions> = {}): Promise<MeetingRecord> {
    const { bytes } = await exported(format, record, options);
    const read = await importDocument(`export.${format === 'readable' ? 'md' : format}`, bytes, {
      now: NOW,
      corrections: [],
    });
    return withMeta(read.record, { language: record.meta.language ?? 'en' });
  }

  test('an amended motion keeps its wording and number, and has its result once', async () => {
    const numbers = ['a', 'b'].map((id, i) => ({ line: `M-${id}`, number: `${18 + i}`, at: NOW, day: null }));
    const record = await again({ ...FEES, numbers });
    expect(outcomes(record).decisions).toEqual(['Raise fees by 2%']);
    expect(await printed(record)).toBe(await printed({ ...FEES, numbers }));
  });

  test('plain lines neither make nor undo an outcome', async () => {
    const record = minuted(
      motion('a', 'Fix the roof'),
      ...TALK.map((line) => para(line)),
      decision('d', 'Ask again'),
      para('The motion failed.'),
      para('[x] (AL) Summer fair'),
      para('Decisions:'),
      bullets(point('are hard')),
      remark('q', 'question', 'Who pays?'),
    );
    const read = await again(record);
    expect(outcomes(read)).toEqual(outcomes(record));
    expect(await printed(read)).toBe(await printed(record));
  });

  // A web page carries the meeting, with its real plan.
  if (format !== 'html')
    test('no measured time becomes a start, on one day or several', async () => {
      for (const record of [timed(FEES), sampleRecord()]) {
        const read = await again(record, { timesTable: true });
        expect(agendaItems(read.days).flatMap(({ start }) => start ?? [])).toEqual([]);
        expect(JSON.stringify(read)).toMatch(/(08:59–09:10|11:04–11:36) \(planned/);
      }
    });

  test('items keep their titles, and action items their words', async () => {
    const items = ['Tasks', 'Decisions', 'Apologies'].map((title) =>
      item(title, {
        start: at(9),
        minutes: doc(para('Talk'), action(title, `Ann Lee to list ${title} by Friday`)),
      }),
    );
    const record = emptyRecord({ days: [day('d', '2026-03-10', items)], next: sampleRecord().next });
    const read = await again(record);
    expect(agendaItems(read.days).map(({ title }) => title)).toEqual(items.map(({ title }) => title));
    expect(outcomes(read)).toEqual(outcomes(record));
  });

  test('action items keep their state, helpers and due date', async () => {
    const facts = (record: MeetingRecord) =>
      collectRegisters(record).actions.map(({ action: { attrs, content } }) => [
        plainText(content.slice(0, 1)),
        attrs.status,
        attrs.helpers.length,
        attrs.due,
      ]);
    const record = {
      ...minuted(
        action('a', 'paint, then dry', { status: 'cancelled' }),
        action('b', 'call', {
          assignees: ['ann'] as never,
          helpers: ['bo'] as never,
          due: '2026-04-01' as never,
          status: 'done',
        }),
        action('c', 'book', { status: 'deferred', deferredTo: 'the May meeting' }),
      ),
      people: [person('ann', 'Ann Lee'), person('bo', 'Bo Ek')],
    };
    expect(facts(await again(record))).toEqual(facts(record));
  });

  test.each(LANGUAGES)('the headings of a list of decisions are no decision, in %s', async (language) => {
    const read = await again(withMeta(FEES, { language }), { what: 'decisions' });
    expect(outcomes(read).decisions).toEqual([expect.stringContaining('Raise fees by 2%')]);
  });

  test.each(LANGUAGES)('random motions come back as they were printed, in %s', async (language) => {
    const comesBack = fc.asyncProperty(fc.array(steps, { minLength: 4, maxLength: 8 }), async (all) => {
      const blocks = all.flatMap(({ isAmendment, length, talk, ...attrs }, i) => [
        motion(`m${i}`, `Buy ${i} vans${' and a Red Cart'.repeat(length)}`, {
          ...attrs,
          ...(isAmendment && i > 0 && amending('m0')),
        }),
        ...talk.map((line) => para(line)),
      ]);
      const people = [person('ann', 'Annabella Lee-Montgomery'), person('bo', 'Bonaventura Ekelund')];
      const record = timed(withMeta({ ...minuted(...blocks), people }, { language }));
      const read = await again(record);
      expect(outcomes(read)).toEqual(outcomes(record));
      const words = async (one: MeetingRecord) => (await printed(one)).split(' ').sort();
      expect(await words(read)).toEqual(await words(record));
      expect(await exportedText('readable', read)).not.toMatch(/(planned|geplant|prévu|previsto) (?!09:00)/);
    });
    const seed = Number(process.env.QUORUM_SEED ?? 1) + LANGUAGES.indexOf(language);
    await fc.assert(comesBack, {
      numRuns: Number(process.env.QUORUM_MEETINGS ?? 2),
      seed,
      endOnFailure: true,
    });
  });
});

test('a result stays text where the amendment that gave the wording is missing', async () => {
  const text = (await exportedText('readable', FEES)).replace(/\*\*Amendment.*/s, '');
  const { record } = await importDocument('minutes.md', text);
  expect(outcomes(record).decisions).toEqual([]);
  expect(await printed(record)).toContain('As amended Raise fees by 2 Carried 5 for');
});

test('other people’s Markdown with a similar head is read by its labels', async () => {
  const text =
    '# Minutes\n\n- **Date:** 4 March 2026\n- **Time:** 10:00 CET (UTC+1)\n\n## 1. Van\n\nDecision: Buy it';
  expect(outcomes((await importDocument('minutes.md', text)).record).decisions).toEqual(['Buy it']);
});

test('Markdown is still recognised with spaces at the ends of its lines', async () => {
  const text = (await exportedText('readable', FEES)).replace(/(?<![\\ ])$/gm, ' ');
  expect(outcomes((await importDocument('minutes.md', text)).record).decisions).toEqual(['Raise fees by 2%']);
});
