import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { countQuestions, isQuestion } from '../../../shared/import/report/fidelity-report.ts';
import { importText, WIKI_PAGE } from './import-fixture.ts';

const questionsOf = (text: string, name = 'minutes.md'): string[] =>
  importText(name, text)
    .report.findings.filter(isQuestion)
    .map(({ kind }) => kind);

test('minutes that were read right ask only for their time zone', () => {
  const text = `# Club minutes\n\nDate: 5 May 2025\n\n## Roof\n\n${'It leaks. '.repeat(12)}\n\n## Action items\n\n- Buy tiles`;
  expect(questionsOf(text)).toEqual(['time-zone']);
});

test('a three-day page of a wiki asks at most five questions', () => {
  expect(questionsOf(readFileSync(WIKI_PAGE, 'utf8'), 'page.md').length).toBeLessThanOrEqual(5);
});

test('the name of a file adds no question', () => {
  const text = readFileSync(WIKI_PAGE, 'utf8');
  expect(questionsOf(text, 'minutes.md')).toEqual(questionsOf(text, 'page.md'));
});

test('lines with the same doubt are one question', () => {
  const text =
    '# Club minutes\n\nDate: 5 May 2025\n\n## Roof\n\nCall the roofer -> Ann\n\nWrite to the bank -> Bo';
  expect(questionsOf(text)).toEqual(['time-zone', 'action', 'action']);
  expect(countQuestions(importText('a.md', text).report.findings)).toBe(2);
});
