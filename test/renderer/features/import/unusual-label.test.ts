import { expect, test } from 'vitest';
import { suggestedMark } from '../../../../renderer/features/import/source/suggested-marks.ts';
import type { Correction } from '../../../../shared/import/corrections/corrections.ts';
import { isQuestion } from '../../../../shared/import/report/fidelity-report.ts';
import { importDocument } from '../../../shared/import/documents.ts';

async function review(head: string, corrections: readonly Correction[] = []) {
  const text = `# Club minutes\n\nDate: 5 May 2025\n\n${head}\n\n## Roof\n\nIt leaks.\n\n## Van\n\nDrivers: Di Fox and Ed Orr`;
  const { record, report, lines = [] } = await importDocument('a.md', text, { corrections });
  const asked = report.findings.filter(
    (one) => isQuestion(one) && one.reason.key === 'import.finding.unreadNames',
  );
  const attendees = record.people.flatMap(({ kind, name }) => (kind === 'attendee' ? name : [])).join();
  return { asked, attendees, answers: asked.flatMap((one) => suggestedMark(one, lines) ?? []) };
}

test.each([
  ['**Crew:** Ann, Bo and Cy', 'Ann,Bo,Cy'],
  ['Around the table: Ann Lee (chair), Bo Ek', 'Ann Lee,Bo Ek'],
  ['Around the table:\n\n- Ann Lee\n- Bo Ek', 'Ann Lee,Bo Ek'],
  ['**On deck**\n\n- Ann\n- James\n- Bo', 'Ann,James,Bo'],
  ['## Who came\n\n- Ann Lee (chair)\n- Bo Ek – treasurer', 'Ann Lee,Bo Ek'],
  ['- Crew:\n  - Ann Lee\n  - Bo Ek', 'Ann Lee,Bo Ek'],
  ['Crew\nAnn Lee\nBo Ek', 'Ann Lee,Bo Ek'],
  ['| Crew | Ann Lee; Bo Ek |\n|--|--|\n| Place | Hall |', 'Ann Lee,Bo Ek'],
  ['Mit dabei: Ann Lee und Bo Ek', 'Ann Lee,Bo Ek'],
  ['Autour de la table : Ann Lee et Bo Ek', 'Ann Lee,Bo Ek'],
  ['En la mesa: Ann Lee y Bo Ek', 'Ann Lee,Bo Ek'],
])('the review asks about %j, and its answer adds %s', async (head, attendees) => {
  const first = await review(head);
  expect(first.attendees).toBe('');
  expect(await review(head, first.answers)).toMatchObject({ attendees, asked: [] });
});

test.each([
  '',
  'Present: Ann Lee, Bo Ek\n\n## Cake\n\nBakers: Cy and Di',
  'Apologies: Ann Lee and Bo Ek',
  'Agenda:\n\n- Roof\n- Van',
  'Themes: Budget and Marketing',
])('the review asks about no names in %j', async (head) => {
  expect((await review(head)).asked).toEqual([]);
});
