// A text gives the same meeting however a program has saved it.

import { describe, expect, test } from 'vitest';
import { openFile } from '../../../shared/import/open-file.ts';
import { documentBytes, importDocument } from './documents.ts';
import { importOptions } from './import-fixture.ts';

const utf16 = (text: string) => Buffer.from(text, 'utf16le');

const VARIANTS: Record<string, (text: string) => string | Uint8Array> = {
  'Windows line ends': (text) => text.replaceAll('\n', '\r\n'),
  'old Mac line ends': (text) => text.replaceAll('\n', '\r'),
  'line ends that were converted twice': (text) => text.replaceAll('\n', '\r\r\n'),
  'a byte order mark': (text) => `\ufeff${text}`,
  'two byte order marks': (text) => `\ufeff\ufeff${text}`,
  'UTF-16': (text) => utf16(`\ufeff${text}`),
  'little-endian UTF-16 without a mark': utf16,
  'big-endian UTF-16 without a mark': (text) => utf16(text).swap16(),
  'the end mark of DOS': (text) => `${text}\x1a`,
  'accents apart from their letters': (text) => text.normalize('NFD'),
  'a terminal’s colours': (text) => text.replace(/^.+$/gm, '\x1b[1;32m$&\x1b[0m'),
};

describe.each(['garden.md', 'roll-call.txt', '11-protokoll.md', '15-agenda.csv', '17-meetbot.txt'])(
  '%s as .txt',
  (name) => {
    const text = new TextDecoder().decode(documentBytes(name)).replaceAll('\r\n', '\n');

    test.each(Object.entries(VARIANTS))('is the same with %s', async (_, vary) => {
      const { record } = await importDocument('a.txt', text);
      expect((await importDocument('a.txt', vary(text))).record).toEqual(record);
    });
  },
);

test('small numbers of two bytes each are not taken for UTF-16', () => {
  const bytes = new Uint8Array(Uint16Array.from({ length: 200 }, (_, at) => at + 1).buffer);
  expect(openFile('a.txt', bytes, importOptions())).toMatchObject({ error: { code: 'binary' } });
});
