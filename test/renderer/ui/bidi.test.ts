import { expect, test } from 'vitest';
import { withIsolation } from '../../../renderer/ui/bidi.ts';
import { ENGLISH } from '../../../shared/i18n/message.ts';

const { format } = withIsolation(ENGLISH);

test('only right-to-left values are isolated', () => {
  expect(format('run.history.entry', { name: 'דנה', event: 'Started Roof' })).toBe(
    '\u2068דנה\u2069: Started Roof',
  );
});

test('file names and stored titles get no invisible characters', () => {
  for (const key of [
    'actions.file.actions',
    'attachments.zip.name',
    'run.times.fileName',
    'desktop.restore.copyTitle',
  ] as const)
    expect(format(key, { title: 'עדכון', time: '9:00' })).toMatch(/^עדכון[ ,]/);
});
