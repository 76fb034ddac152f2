import { expect, test } from 'vitest';
import { aboutFile, whereabouts, whereWords } from '../../../../renderer/features/attachments/file-words.ts';
import type { Attachment } from '../../../../shared/domain/meeting.ts';

const FILE = {
  name: 'a.pdf',
  label: 'Slides',
  author: 'Mara Okafor',
  date: '2026-03-11',
  type: 'application/pdf',
  size: 40_000_000,
  sha256: 'a'.repeat(64),
} as unknown as Attachment;
const HERE = { here: true, copies: 0, fetched: null, problem: '' };
const AWAY = { ...HERE, here: false };

const words = (state: typeof HERE | undefined, isShared = true) =>
  whereWords(whereabouts(FILE, state, isShared));

test('what is said of a file leaves out what nobody knows', () => {
  expect(aboutFile(FILE)).toBe('Slides · 40.0 MB · Mara Okafor · 11 March 2026');
  expect(aboutFile({ ...FILE, label: '', size: null, type: 'PDF File', author: '', date: null })).toBe(
    'PDF File',
  );
  expect(aboutFile({ ...FILE, label: '', size: null, author: '', date: null })).toBe('');
});

test('where the bytes are is said when somebody may have to act', () => {
  expect(words(HERE)).toBe('Only on this device');
  expect(words(HERE, false)).toBe('');
  expect(words({ ...HERE, copies: 1 })).toBe('');
  expect(words(AWAY)).toBe('Not on this device');
  expect(words({ ...AWAY, copies: 2 })).toBe('On 2 other devices');
  expect(words({ ...AWAY, fetched: 12_000_000 } as never)).toBe('Downloading, 12.0 MB of 40.0 MB');
  expect(words({ ...AWAY, problem: 'Nobody with this file is online.' })).toBe(
    'Nobody with this file is online.',
  );
  expect(words(undefined)).toBe('');
  expect(whereWords(whereabouts({ ...FILE, sha256: null }, undefined, true))).toBe('File missing');
});
