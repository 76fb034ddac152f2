import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { RecordOutline } from '../../../../renderer/features/import/record-outline.tsx';
import { NO_RESULT } from '../../../../shared/domain/voting/result.ts';
import { importText } from '../../../shared/import/import-fixture.ts';
import { minuted } from '../../../shared/publish/export-samples.ts';
import { motion } from '../../../shared/publish/sample-record.ts';

test('the review shows each vote and due date before they are stored', () => {
  const lines = [
    '# Club minutes\n\nDate: 4 March 2026\n\nPresent: Ann Lee, Bo Ek\n\n## Van',
    'Ann moved to buy a van, seconded by Bo. Carried 5-2-1.',
    'Bo moved to paint it, seconded by Ann. The motion failed.',
    'Action: Bo to ring the dealer by 9 June 2026',
  ];
  const { record } = importText('club.md', lines.join('\n\n'));
  const shown = renderToStaticMarkup(<RecordOutline record={record} isDated />).replace(/<.*?>/g, '');
  expect(shown).toContain('seconded by Bo. · Carried: 5 for, 2 against, 1 abstention');
  expect(shown).toContain('seconded by Ann. · Lost');
  expect(shown).toMatch(/ring the dealer · Bo Ek · Due (?:9 June|June 9,) 2026/);
});

test('a carried amendment of a lost motion is shown as an amendment', () => {
  const result = (declared: 'carried' | 'lost') => ({ ...NO_RESULT, declared });
  const record = minuted(
    motion('m', 'Fix the roof', { result: result('lost') }),
    motion('a', 'Fix the roof in May', { amendment: true, amends: 'm' as never, result: result('carried') }),
  );
  const shown = renderToStaticMarkup(<RecordOutline record={record} isDated />).replace(/<.*?>/g, '');
  expect(shown).toMatch(/Motion Fix the roof.* · Lost.*Amendment Fix the roof in May · Carried/);
});

test('a result that the wording gives is shown once', () => {
  const { record } = importText(
    'a.md',
    '# Minutes\n\n## Fees\n\nMotion: Raise them, carried 2-1 (Bob against)',
  );
  expect(
    renderToStaticMarkup(<RecordOutline record={record} isDated />)
      .replace(/<.*?>/g, '')
      .match(/carried|2 for/gi),
  ).toEqual(['carried']);
});
