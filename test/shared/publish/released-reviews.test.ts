// The three weeks of a series as release 0.5.0 saved them, whose reviews wrote into the earlier meetings.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { upgrade } from '../../../shared/doc/upgrade.ts';
import { decode } from '../../../shared/doc/without-deleted.ts';
import { seriesIn } from '../../../shared/domain/series/series-registers.ts';
import { withSeries } from '../../../shared/domain/series/with-series.ts';
import { readBundle } from '../../../shared/import/bundle.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { date, present } from '../doc/peers.ts';
import { exportedText, reopen } from './export-samples.ts';
import { docOf, SERIES } from './sample-series.ts';

const frozen = (name: string) =>
  readFileSync(new URL(`../../fixtures/released-d4c33b5c/${name}`, import.meta.url));
const EXPECTED = JSON.parse(String(frozen('expected.json')));

test.each(['json', 'quorum'])(
  'each note of the .%s files is printed once, and no published version has changed',
  async (ending) => {
    const docs = [1, 2, 3].map((week) => {
      const file = frozen(`week-${week}.${ending}`);
      if (ending === 'json') return docOf(reopen('a.json', file).record);
      const bundle = readBundle(file);
      return decode(present(bundle.ok ? bundle.value.history : null).state);
    });
    for (const doc of docs) upgrade(doc);
    const registers = docs.map((doc, i) => ({
      ...readRegister(EXPECTED.weeks[i].id, doc),
      seriesId: SERIES,
    }));
    for (const [i, doc] of docs.entries()) {
      const record = withSeries(
        readRecord(doc),
        present(registers[i]),
        seriesIn({ registers, series: [] }, SERIES),
        date('2026-12-17'),
      );
      expect(latestPublished(record)?.isAmended).toBe(false);
      for (const confidential of [false, true]) {
        const printed = await exportedText('readable', record, { confidential });
        for (const words of EXPECTED.never) expect(printed).not.toContain(words);
        for (const { text, week, isLate, isConfidential } of EXPECTED.notes)
          expect(printed.split(text).length - 1, text).toBe(
            Number(week === i + 1 && !isLate && (confidential || !isConfidential)),
          );
      }
    }
  },
);
