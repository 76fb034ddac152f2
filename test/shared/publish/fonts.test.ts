// Font fallback when some font files cannot be had, as in a browser that is offline.
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { commonFonts } from '../../../build/pdf-fonts.ts';
import { describeWarnings } from '../../../shared/publish/exported.ts';
import { createFontPicker } from '../../../shared/publish/pdf/fonts.ts';

const { resolve } = createRequire(import.meta.url);

async function print(text: string, has: (path: string) => boolean, isCode = false) {
  const fonts = await createFontPicker(async (path) => (has(path) ? readFile(resolve(path)) : null));
  const runs = await fonts.split(text, isCode);
  await fonts.files();
  return { text: runs.map((run) => run.text).join(''), warnings: fonts.warnings() };
}

const common = [...commonFonts().keys()];
const isCommon = (path: string) => common.some((each) => each.endsWith(`/${path}`));

test.for([false, true])('the common fonts print names, symbols and alphabets (code: %s)', async (isCode) => {
  const text = 'Łukasz Nguyễn → ≤ ✓ ★ € Αθήνα Київ שלום مرحبا नमस्ते สวัสดี বাজেট அறிக்கை በጀቱ';
  expect(await print(text, isCommon, isCode)).toEqual({ text, warnings: [] });
});

test('a character without a font is told apart from one whose font is not here', async () => {
  expect(await print('会 ᚠ', isCommon)).toEqual({
    text: '□ □',
    warnings: [
      { code: 'glyph-not-loaded', subject: '会' },
      { code: 'missing-glyph', subject: 'ᚠ' },
    ],
  });
});

test('a missing face is named', async () => {
  const { text, warnings } = await print('npm ci', (path) => !/mono|italic/i.test(path), true);
  expect(text).toBe('npm ci');
  expect(describeWarnings(warnings)).toEqual([
    expect.stringMatching(/downloaded: (Inter, Noto Sans Mono|Noto Sans Mono, Inter)\.$/),
  ]);
});

test('without the text font the export fails with advice', async () => {
  await expect(print('a', () => false)).rejects.toThrow('Reconnect and try again');
});

test('whichever other files are missing, each character is printed or reported', async () => {
  const characters = [...'aŁ→Ωжש✓'];
  await fc.assert(
    fc.asyncProperty(fc.func(fc.boolean()), async (has) => {
      const { text, warnings } = await print(
        characters.join(''),
        (path) => path.endsWith('Inter_400Regular.ttf') || has(path),
      );
      const lost = warnings.filter(({ code }) => code === 'glyph-not-loaded').map(({ subject }) => subject);
      expect(text).toBe(characters.map((each) => (lost.includes(each) ? '□' : each)).join(''));
    }),
    { seed: 33, numRuns: 15 },
  );
});
