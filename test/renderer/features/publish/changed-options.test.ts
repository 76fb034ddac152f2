import { expect, test } from 'vitest';
import { changedOptions } from '../../../../renderer/features/publish/changed-options.ts';
import { type Choices, optionsOf } from '../../../../renderer/features/publish/choices.ts';
import { FORMAT_IDS, type FormatId } from '../../../../shared/publish/export-formats.ts';
import { PUBLISH_WHATS } from '../../../../shared/publish/publish-options.ts';
import { NOW, sampleRecord } from '../../../shared/publish/sample-record.ts';

const record = sampleRecord();

function changes(format: FormatId, { series = {}, meeting = {} }: Partial<Choices>): readonly string[] {
  const options = optionsOf({ series, meeting }, format, record, { now: NOW, paper: 'A4' });
  return changedOptions(record, format, options, 'A4');
}

test('no usual copy lists a change', () => {
  for (const format of FORMAT_IDS)
    for (const what of PUBLISH_WHATS) expect(changes(format, { meeting: { what, begun: true } })).toEqual([]);
});

test('each choice is named, in the formats that it changes', () => {
  const series = { paper: 'Letter', footer: 'Ours', minutes: { dialIn: true, preparation: false } } as const;
  const meeting = { day: record.days[0]?.id ?? '' };
  expect(changes('pdf', { series, meeting })).toEqual([
    'Day 1 only',
    'Paper: Letter',
    'With: Dial-in details and Footer',
    'Without: Preparation notes',
  ]);
  expect(changes('md', { series })).toEqual(['With: Dial-in details', 'Without: Preparation notes']);
  expect(changes('json', { series, meeting })).toEqual([]);
});

test('a person is named only for their action items', () => {
  const [{ id: person = '', name = '' } = {}] = record.people;
  expect(changes('pdf', { meeting: { what: 'actions', begun: true, person } })).toEqual([`Only for ${name}`]);
  expect(changes('pdf', { meeting: { person } })).toEqual([]);
});
