import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../shared/domain/language.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { exported, minuted, withMeta } from '../publish/export-samples.ts';
import { para, remark } from '../publish/sample-record.ts';
import { importDocument } from './documents.ts';

const record = minuted(
  remark('q1', 'question', 'Who pays?'),
  para('Answer: We do.'),
  remark('q2', 'question', 'When?', true),
  remark('q3', 'question', 'Where?'),
  para('Answer: TBD'),
);

async function questionsIn(format: 'readable' | 'docx' | 'md', language: (typeof LANGUAGES)[number]) {
  const { bytes } = await exported(format, withMeta(record, { language }));
  const opened = await importDocument(format === 'docx' ? 'a.docx' : 'a.md', bytes);
  return collectRegisters(opened.record).remarks.map(({ text, remark }) => [text, remark.attrs.settled]);
}

test.each(LANGUAGES)(
  'printed questions that are answered or ticked come back settled, in %s',
  async (language) => {
    for (const format of ['readable', 'docx'] as const)
      expect(await questionsIn(format, language)).toEqual([
        ['Who pays?', true],
        ['When?', true],
        ['Where?', false],
      ]);
  },
);

test('Quorum Markdown brings a question back as it was stored', async () => {
  expect((await questionsIn('md', 'en')).map(([, isSettled]) => isSettled)).toEqual([false, true, false]);
});
