import { expect, onTestFinished, test, vi } from 'vitest';
import { decodeText } from '../../../shared/import/decode-text.ts';

test.each(['', '<meta charset="iso-8859-1">'])(
  'Windows-1252 keeps its euro and dash where the decoder reads it as Latin-1, declared by "%s"',
  (head) => {
    const { decode } = TextDecoder.prototype;
    const spy = vi.spyOn(TextDecoder.prototype, 'decode').mockImplementation(function (
      this: TextDecoder,
      bytes,
    ) {
      const isLatin = this.encoding === 'windows-1252';
      return isLatin ? Buffer.from(bytes as Uint8Array).toString('latin1') : decode.call(this, bytes);
    });
    onTestFinished(() => spy.mockRestore());
    const bytes = Buffer.from(`${head}\x80500 on 10\x9615 chairs, \x93caf\xe9\x94 \x9f`, 'latin1');
    expect(decodeText(bytes)).toMatchObject({ value: { text: `${head}€500 on 10–15 chairs, “café” Ÿ` } });
  },
);
