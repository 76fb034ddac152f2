import { expect, test } from 'vitest';
import { type Choices, optionsOf } from '../../../../renderer/features/publish/choices.ts';
import { readSetting } from '../../../../shared/settings/settings.ts';
import { emptyRecord, NOW, sampleRecord } from '../../../shared/publish/sample-record.ts';

const usual = { now: NOW, paper: 'Letter' } as const;
const readChoices = (series: unknown, meeting: unknown): Choices => ({
  series: readSetting('publish.single.m', series) ?? {},
  meeting: readSetting('publish.meeting.m', meeting) ?? {},
});

test('an agenda chosen before the meeting gives way to the minutes, which have their own switches', () => {
  const choices = readChoices(
    { agenda: { dialIn: true }, minutes: { preparation: false } },
    { what: 'agenda', begun: false },
  );
  expect(optionsOf(choices, 'pdf', emptyRecord(), usual)).toMatchObject({
    what: 'agenda',
    dialIn: true,
    preparation: true,
  });
  expect(optionsOf(choices, 'pdf', sampleRecord(), usual)).toMatchObject({
    what: 'minutes',
    dialIn: false,
    preparation: false,
  });
});

test('a series cannot switch confidential items on, and unreadable choices count as none', () => {
  const choices = readChoices({ footer: 'Ours', minutes: { confidential: true } }, 'damaged');
  expect(optionsOf(choices, 'pdf', sampleRecord(), usual)).toMatchObject({
    footer: 'Ours',
    confidential: false,
    paper: 'Letter',
  });
});
