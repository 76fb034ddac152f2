import { describe, expect, test } from 'vitest';
import type { PersonId } from '../../../shared/domain/ids.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { BUILT_IN_TEMPLATES, buildFromTemplate } from '../../../shared/domain/plan/templates.ts';
import { meetingLanguage } from '../../../shared/publish/labels/meeting-language.ts';
import { TRANSLATIONS } from '../../../shared/publish/labels/translations.ts';
import { exported, exportedText, minuted, reopen, SAMPLES, sample, withMeta } from './export-samples.ts';
import { wordsOf } from './read-html.ts';
import {
  attendedRecord,
  bullets,
  instant,
  NOW,
  para,
  point,
  sampleRecord,
  table,
  text,
} from './sample-record.ts';

const { record: weekly } = sample('weekly.json');
const press = (time: string, event: object) => ({
  id: time.replace(':', ''),
  at: instant(`2026-12-21T${time}+01:00`),
  by: '',
  ...event,
});
const held = {
  ...weekly,
  run: [
    press('10:03', { type: 'start', item: 'i1' }),
    press('10:04', { type: 'hand-over', role: 'chair', person: 'p1' }),
    press('10:05', { type: 'hand-over', role: 'note-taker', person: 'p2' }),
    press('10:41', { type: 'end' }),
  ] as never,
};

test('a place that says "online" is not followed by that word', async () => {
  const way = (kind: string, value: string) => ({ id: kind, kind, label: '', value, details: '' });
  const head = async (place: string) => {
    const logistics = [way('place', place), way('link', 'https://meet.example.org/1')] as never;
    return wordsOf(await exportedText('html', { ...held, logistics }));
  };
  expect(await head('Room 4')).toContain('Room 4 · online');
  expect(await head('Online only')).not.toContain('· online');
});

test('namesakes are told apart, never by their email address', async () => {
  const twins = (organisation: string) =>
    held.people.map((person, at) =>
      at < 2
        ? {
            ...person,
            name: 'Sam Lee',
            role: '',
            remark: '',
            email: `sam${at}@example.org`,
            organisation: at ? organisation : '',
          }
        : person,
    );
  const words = wordsOf(await exportedText('html', { ...held, people: twins('Sales') }));
  for (const part of ['Sam Lee (#1), Sam Lee (Sales)', 'ModeratorSam Lee (#1)', 'A1 Sam Lee (Sales):'])
    expect(words).toContain(part);
  expect(words).not.toMatch(/sam\d@|\(Sales\) \(Sales/);
});

test('the header gives the actual times, the chair and the note-taker', async () => {
  const words = wordsOf(await exportedText('html', held));
  for (const fact of ['10:03–10:41 (planned 10:00–10:30) Berlin', 'ChairTobias Renn', 'Minutes byAiko Sato'])
    expect(words).toContain(fact);
  // They were not timed, but they have minutes.
  expect(words).not.toContain('Not reached');
});

test.each([
  ['html', 'minutes'],
  ['html', 'agenda'],
  ['md', 'minutes'],
  ['md', 'agenda'],
  ['ics', 'agenda'],
  ['csv', 'minutes'],
] as const)('a one-day meeting as %s (%s) mentions no days or blocks', async (format, what) => {
  const file = await exportedText(format, held, { what, timesTable: true });
  expect(format === 'html' ? wordsOf(file) : file).not.toMatch(/\b(?:days?|blocks?|contents)\b/i);
});

test('template hints and empty bullets are not printed', async () => {
  for (const template of BUILT_IN_TEMPLATES) {
    let count = 0;
    const use = {
      title: 'T',
      timeZone: null,
      dates: ['2026-03-10'] as never,
      template: false,
      createdAt: NOW,
    };
    expect(
      wordsOf(
        await exportedText(
          'html',
          buildFromTemplate(template, use, () => `n${++count}`),
        ),
      ),
    ).not.toContain('Preparation');
  }
  const page = await exportedText('html', minuted(bullets(point('Said', bullets(point(' '))), point(' '))));
  expect(page.match(/<li/g)).toHaveLength(1);
});

test("one person's actions are those they do or help with, and nothing else", async () => {
  const person = sampleRecord().people.find(({ name }) => name === 'Mara Okafor')?.id as PersonId;
  for (const format of ['html', 'md', 'csv'] as const) {
    const file = await exportedText(format, sampleRecord(), { what: 'actions', person });
    expect(file).toContain('Ask Nagoya and Lyon');
    expect(file).not.toMatch(/cost sheet|Everybody introduced|Lyon moves/);
  }
});

describe('the language', () => {
  test('is detected where none was chosen', () => {
    expect(SAMPLES.map((name) => meetingLanguage(sample(name).record))).toEqual([
      'en',
      'en',
      'de',
      'en',
      'en',
    ]);
    expect(meetingLanguage(minuted(para('Le budget est adopté et les travaux sont prévus pour mars.')))).toBe(
      'fr',
    );
    expect(meetingLanguage(minuted(para('El plan y los gastos se aprueban sin cambios.')))).toBe('es');
    expect(meetingLanguage(withMeta(sample('german.json').record, { language: 'en' }))).toBe('en');
  });

  test.each([
    ['de', 'Tag 1, Dienstag, 10. März', 'ab 11:20'],
    ['fr', 'Jour 1, mardi 10 mars', 'à partir de 11:20'],
    ['es', 'Día 1, martes, 10 de marzo', 'desde las 11:20'],
  ] as const)('%s sets the tag, labels, dates and attendance', async (language, day, late) => {
    const page = await exportedText('html', withMeta(attendedRecord(), { language }), { timesTable: true });
    for (const part of [`<html lang="${language}"`, day, late]) expect(page).toContain(part);
    expect(wordsOf(page)).not.toMatch(/Decision|Attendees|planned|in the room|Draft/);
  });

  test('every translation takes the same values as the English', () => {
    const values = (label: string) => label.match(/\{\d\}/g)?.sort();
    for (const [english, ...others] of Object.values(TRANSLATIONS))
      for (const other of others) expect(values(other)).toEqual(values(english));
  });
});

describe('Markdown', () => {
  test('escapes a pipe in a cell once, and writes no spaces as entities', async () => {
    const record = minuted(table(['a|b'], ['c']), para('  padded ', text('x ', { type: 'bold' })));
    const markdown = await exportedText('md', record);
    expect(markdown).toContain('| a\\|b |');
    expect(markdown + (await exportedText('md', sample('escape.json')))).not.toContain('&#32;');
  });

  test.each(['escape.json', 'secret.quorum'] as const)(
    'of %s comes back with its date, language, sections, kinds and titles',
    async (name) => {
      const record = withMeta(sample(name).record, { language: 'fr' });
      const back = reopen('m.md', (await exported('md', record, { confidential: true })).bytes).record;
      const outline = ({ meta, days }: typeof record) => [
        meta.language,
        days.map(({ date, blocks }) => [
          date,
          blocks.map(({ title, moderators }) => [title, moderators.length]),
        ]),
        agendaItems(days).map(({ kind, title, slots }) => [kind, title, slots.length]),
      ];
      expect(outline(back)).toEqual(outline(record));
    },
  );
});
