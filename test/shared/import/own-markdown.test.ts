import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../shared/domain/language.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { mapItems } from '../../../shared/domain/versions/said.ts';
import { isOwnMarkdown } from '../../../shared/import/formats/quorum/own-markdown.ts';
import { exportedText, minuted, withMeta } from '../publish/export-samples.ts';
import { doc, para, sampleRecord } from '../publish/sample-record.ts';
import { importText } from './import-fixture.ts';

test.each([
  ['', '_10:00_'],
  ['', '_from 10:00–10:15_'],
  ['- **Time:** 10:00 CET (UTC+1)', '_10:00_'],
  ['- **Time:** planned 10:00', ''],
  ['- **Time:** 10:00, all times in CET', '_10:00_'],
  ['- **Hora:** 10:00, hora de Madrid', ''],
])('handwritten minutes with %j and %j are read by their labels', (head, time) => {
  const text = `# Minutes\n\n- **Date:** 4 March 2026\n${head}\n\n## 1. News\n\n${time}\n\nDecision: Buy it\n\nAction: Pay`;
  expect(collectRegisters(importText('a.md', text).record)).toMatchObject({
    decisions: [{ text: 'Buy it' }],
    actions: [{ text: 'Pay' }],
  });
});

test.each(LANGUAGES)('an export without a numbered line is known by its times, in %s', async (language) => {
  for (const record of [minuted(), sampleRecord()])
    for (const timeZone of [null, 'UTC', 'Europe/Berlin', 'Etc/GMT+3'] as never[]) {
      const plain = mapItems(record, (item) => ({ ...item, prep: doc(), minutes: doc(para('Talk')) }));
      expect(await exportedText('readable', withMeta(plain, { language, timeZone }))).toSatisfy(
        isOwnMarkdown,
      );
    }
});
