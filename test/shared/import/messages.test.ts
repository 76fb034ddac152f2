// What an import says survives the copy out of a worker, and can then be worded in any language.
import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { formatDate } from '../../../shared/domain/calendar/zones.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { loadTranslator } from '../../../shared/i18n/load-translator.ts';
import type { Message } from '../../../shared/i18n/message.ts';
import { defaultTitles } from '../../../shared/import/default-titles.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import { explainFinding } from '../../../shared/import/report/fidelity-report.ts';
import { NOW } from '../publish/sample-record.ts';

const { format } = await loadTranslator('de');
const inGerman = ({ key, values }: Message): string => format(key, values);
const options = { newId: () => crypto.randomUUID(), now: NOW, timeZone: null, titles: defaultTitles(format) };
const read = async (name: string, text: string) =>
  structuredClone(await importFile(name, strToU8(text), options));

test('an error that a reader throws keeps its reason', async () => {
  const result = await read('a.ics', 'BEGIN:VCALENDAR\nEND:VCALENDAR');
  expect(result.ok || [result.error.message, inGerman(result.error.reason)]).toEqual([
    'This calendar file has no events.',
    'Diese Kalenderdatei enthält keine Termine.',
  ]);
});

test('findings, their dates and added titles are translated', async () => {
  const result = await read(
    'a.md',
    '# Hafen\n\nDatum: 3/9/2027\n\nAlles ruhig.\n\n## Beschlüsse\n\n- Kran kaufen',
  );
  if (!result.ok) throw new Error(result.error.message);
  const { record, report } = result.value;
  const texts = report.findings.map((finding) =>
    explainFinding(finding, inGerman, (date, style) => formatDate(date, style, 'de')),
  );
  expect(texts).toContain(
    'Dieses Datum ist mehrdeutig: 3. September 2027 (Tag zuerst) oder 9. März 2027 (Monat zuerst).',
  );
  expect(agendaItems(record.days).map(({ title }) => title)).toEqual(['Notizen', 'Beschlüsse']);
});
