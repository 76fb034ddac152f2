import { expect, test } from 'vitest';
import { exportedText } from '../publish/export-samples.ts';
import { importText } from './import-fixture.ts';

test.each([
  ['Closed session (confidential)', true],
  ['Staffing – Confidential', true],
  ['Confidential: Staffing', true],
  ['Personal (nicht öffentlich)', true],
  ['Personnel (huis clos)', true],
  ['Confidential waste contract', false],
  ['Rules for a closed session', false],
  ['Staffing (non-confidential)', false],
])('the imported item "%s" is confidential: %s', async (title, isSecret) => {
  const notes = `# Trustees\n\n## Roof\n\nTiles.\n\n## ${title}\n\nVerger dismissed.\n\n## Fete\n\nSunday.\n`;
  const { record, report } = importText('notes.md', notes);
  const text = await exportedText('html', record);
  expect(['Tiles', 'Verger', 'Sunday'].map((word) => text.includes(word))).toEqual([true, !isSecret, true]);
  expect(report.findings.some(({ kind }) => kind === 'confidential')).toBe(isSecret);
});
