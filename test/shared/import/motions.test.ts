// A decision that failed, or may have, stays text unless somebody moved it (motion-lines.slow.test.ts).

import { expect, test } from 'vitest';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { summaryOf } from './documents.ts';
import { allItems, importText } from './import-fixture.ts';

const DUES = 'RESOLVED, that we double the dues.';
const read = (body: string, title = 'Dues') =>
  importText(
    'minutes.md',
    `# Board minutes\n\nDate: 10 March 2026\n\n## ${title}\n\n${body.replaceAll(' / ', '\n\n')}\n\n## Rent\n\nPaid.\n`,
  );

test.each([
  ...[
    'The motion failed, 1-2.',
    'Defeated.',
    'Motion lost.',
    'NOT CARRIED',
    'The motion did not pass.',
    'It wasn’t adopted.',
    'Arno withdrew the motion.',
    'Withdrawn by the mover.',
    'Tabled until May.',
    'Mira moved to table. Carried.',
    'The motion died for lack of a second.',
    'No vote was taken.',
    'Vote: 2-5',
    'Vote: 3-3',
    '2 in favor, 5 opposed',
    'For: 2, Against: 5, Abstain: 1',
    'Ayes 2 Noes 5',
    'Arno spoke. / Mira spoke. / Tobin spoke. / After a long debate the resolution was rejected.',
    'The amendment carried. / The main motion failed.',
    'RESOLVED, that we bill monthly. / Both motions were defeated.',
    'Der Antrag wurde abgelehnt.',
    'La motion est rejetée.',
    'La moción fue rechazada.',
  ].map((verdict) => `${DUES} / ${verdict}`),
  `${DUES} Motion defeated.`,
  `${DUES}\nFailed 2–5.`,
  'RESOLVED, that we double the dues (defeated 2–5)',
  'Resolution: double the dues — withdrawn',
  'Beschluss: double the dues / Ja: 2, Nein: 5',
  'Decision: double the dues?',
  'Decision: the motion to double the dues was defeated',
  `- ${DUES}\n  - Defeated`,
  `~~${DUES}~~`,
  `The following motion was defeated: / ${DUES}`,
  `Proposed resolution: / ${DUES}`,
  `Arno read out the proposed wording. / ${DUES}`,
  `The board saw a draft resolution. / ${DUES}`,
  `Moved by Arno, seconded by Mira: / ${DUES}`,
  `### Defeated motions / ${DUES}`,
  `| Text | Result |\n|---|---|\n| ${DUES} | Failed |`,
])('no decision from %j', (body) => {
  const result = read(body);
  expect(summaryOf(result).decisions).toEqual([]);
  expect(JSON.stringify(result.record.days)).toContain('double the dues');
  expect(result.report.findings.map(({ reason }) => reason.key)).toContain('import.finding.notDecided');
});

test('the line stays as it was written, with its label and number', () => {
  const [dues] = allItems(read(`4. ${DUES} / Defeated.`).record);
  expect(dues && plainText(dues.minutes)).toBe(`4. ${DUES}\nDefeated.`);
});

test.each(['Dues (withdrawn)', 'Motion on dues: defeated', 'Tabled motions'])(
  'no decision under "%s"',
  (title) => {
    expect(summaryOf(read(DUES, title)).decisions).toEqual([]);
  },
);

test.each([
  '- Paint the gate\n- Double the dues (defeated)',
  '| Decision | Status |\n|---|---|\n| Paint the gate | |\n| Double the dues | Rejected |',
])('a list of decisions keeps a failed one as text: %j', (body) => {
  const result = read(`Talk. / ## Decisions / ${body}`);
  expect(summaryOf(result).decisions).toEqual(['Paint the gate']);
  expect(
    allItems(result.record)
      .map(({ minutes }) => plainText(minutes))
      .join('\n'),
  ).toMatch(/^Double the dues.*(?:defeated|Rejected)/m);
});

test.each([
  DUES,
  `${DUES} / Carried unanimously.`,
  `The proposed budget has a gap. / ${DUES}`,
  `Arno showed a draft leaflet for members. / ${DUES}`,
  `Moved by Arno, seconded by Mira: / ${DUES} / Motion carried 3-0.`,
  `Moved by Arno: / ${DUES} / 5 in favor, 2 opposed`,
  `Moved by Arno: / ${DUES} / For: 5, Against: 2`,
  `On a motion duly made and seconded, it was / ${DUES}`,
  `The following resolution was adopted: / ${DUES}`,
  `${DUES} / An amendment to triple them failed. The motion carried.`,
  `${DUES} / Carried. / Mira moved to sell the pool. The motion failed.`,
  `RESOLVED, that we sell the pool. / The motion failed. / ${DUES} / Carried.`,
  `${DUES} / Carried. / The following motion was defeated: / RESOLVED, that we sell the pool.`,
  'Decision: double the dues and retry failed payments / The export failed twice last week.',
  'Decision: reject the offer and double the dues',
  'DECISION to postpone the party and double the dues',
])('one decision from %j', (body) => {
  expect(summaryOf(read(body)).decisions).toEqual([expect.stringContaining('double the dues')]);
});
