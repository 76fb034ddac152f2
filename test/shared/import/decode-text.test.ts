import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { decodeText } from '../../../shared/import/formats/decode-text.ts';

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

const textOf = (bytes: Uint8Array): string | null => {
  const decoded = decodeText(bytes);
  return decoded.ok ? decoded.value.text : null;
};

test.each([
  [
    'GBK',
    '港口俱乐部会议\n屋顶漏水。我们决定下周修理。',
    'b8dbbfdabee3c0d6b2bfbbe1d2e90aceddb6a5c2a9cbaea1a3ced2c3c7bef6b6a8cfc2d6dcd0dec0eda1a3',
  ],
  [
    'Big5',
    '理事會會議\n屋頂漏水，決定下週修理。',
    'b27aa8c6b77cb77cc4b30aabceb3bbba7ca4f4a141a84da977a455b667add7b27aa143',
  ],
  [
    'CP850',
    'Vorstandssitzung im März\nJürgen Müller prüft die Größe der Räume. Über die Gebühren wird später beschlossen.',
    '566f727374616e64737369747a756e6720696d204d84727a0a4a817267656e204d816c6c65722070728166742064696520477294e16520646572205284756d652e209a6265722064696520476562816872656e2077697264207370847465722062657363686c6f7373656e2e',
  ],
  [
    'CP850',
    "Réunion du comité\nHélène a présenté le budget prévu pour l'été. La décision sera prise après la fête, à la rentrée.",
    '5282756e696f6e20647520636f6d6974820a48826c8a6e6520612070728273656e7482206c652062756467657420707282767520706f7572206c278274822e204c61206482636973696f6e2073657261207072697365206170728a73206c6120668874652c2085206c612072656e747282652e',
  ],
  ['Shift-JIS', '議題,担当,分\n予算,田中,10', '8b6391e82c925393962c95aa0a975c8e5a2c936392862c3130'],
  ['EUC-JP', '理事会\n屋根の修理を来週行う。', 'cdfdbbf6b2f10ab2b0baaca4cebda4cdfda4f2cde8bdb5b9d4a4a6a1a3'],
  ['ISO-2022-JP', '理事会の議題', '1b24424d7d3b763271244e3544426a1b2842'],
  ['EUC-KR', '안건,담당자,분\n예산,김민수,10', 'bec8b0c72cb4e3b4e7c0da2cbad00abfb9bbea2cb1e8b9cebcf62c3130'],
  [
    'Windows-1250',
    'Rozpočet;Jiří Dvořák\nOprava střechy;Věra Černá',
    '526f7a706fe865743b4a69f8ed2044766ff8e16b0a4f7072617661207374f8656368793b56ec726120c865726ee1',
  ],
  ['Windows-1251', 'Тема;Кто\nБюджет;Иванов', 'd2e5ece03bcaf2ee0ac1fee4e6e5f23bc8e2e0edeee2'],
  [
    'Windows-1253',
    'Θέμα;Υπεύθυνος\nΠροϋπολογισμός;Νίκος',
    'c8ddece13bd5f0e5fde8f5edeff20ad0f1effbf0efebefe3e9f3ecfcf23bcddfeaeff2',
  ],
  [
    'Windows-1254',
    'Bütçe;Ayşe Yılmaz\nÇatı onarımı;Oğuz Doğan',
    '42fc74e7653b4179fe652059fd6c6d617a0ac76174fd206f6e6172fd6dfd3b4ff0757a20446ff0616e',
  ],
])('a short file in %s is legible', (_, text, hex) => {
  expect(textOf(Buffer.from(hex, 'hex'))).toBe(text);
});

test('a short Western table stays Windows-1252, though its few accents fit other encodings', () => {
  const topic = fc.constantFrom('Budget', 'Café rota', 'Fees £20', '3 × 4', '§ 4', 'Größe', '½ day', '¿Qué?');
  const owner = fc.constantFrom('Ann Lee', 'Iñaki Muñoz', 'Niccolò Forlì', 'Søren Kjær', 'Hélène', 'Zoë');
  fc.assert(
    fc.property(fc.array(fc.tuple(topic, owner), { minLength: 1, maxLength: 5 }), (rows) => {
      const text = [['Topic', 'Owner'], ...rows].map((row) => row.join(';')).join('\r\n');
      expect(textOf(Buffer.from(text, 'latin1'))).toBe(text);
    }),
    { seed: 1 },
  );
});

test('UTF-8 with a stray byte keeps its other letters, and counts as a guess', () => {
  const bytes = Buffer.concat([Buffer.from('Zoë – Müller '), Buffer.of(0x96)]);
  expect(decodeText(bytes)).toMatchObject({ value: { text: 'Zoë – Müller \ufffd', sure: false } });
});

test.each([
  ['iso-8859-15', '\xa4', '€'],
  ['iso-8859-16', '\xba', 'ș'],
  ['macintosh', '\x8e', 'é'],
  ['windows-874', '\xa1', 'ก'],
  ['euc-kr', '\x8c\x63', '똠'],
  ['iso-8859-1', '\xc3\xa9', 'é'],
])('a page that declares %s is read so, unless it is valid UTF-8', (label, bytes, text) => {
  const head = `<meta charset="${label}">`;
  expect(decodeText(Buffer.from(head + bytes, 'latin1'))).toMatchObject({
    value: { text: head + text, sure: true },
  });
});
