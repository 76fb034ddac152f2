import { expect, test } from 'vitest';
import { suggestedMark } from '../../../../renderer/features/import/source/suggested-marks.ts';
import type { Correction } from '../../../../shared/import/corrections/corrections.ts';
import { isQuestion } from '../../../../shared/import/report/fidelity-report.ts';
import { importDocument } from '../../../shared/import/documents.ts';

async function review(head: string, corrections: readonly Correction[] = []) {
  const text = `# Club minutes\n\nDate: 5 May 2025\n\n${head}\n\n## Roof\n\nIt leaks.\n\n## Van\n\nDrivers: Di Fox and Ed Orr`;
  const { record, report, lines = [] } = await importDocument('a.md', text, { corrections });
  const asked = report.findings.filter(
    (one) => isQuestion(one) && /unread(?:Names|Absent)/.test(one.reason.key),
  );
  const attendees = record.people.flatMap(({ kind, name }) => (kind === 'attendee' ? name : [])).join();
  const absent = record.people.flatMap(({ kind, name }) => (kind === 'absent' ? name : [])).join();
  const remarks = record.people.map(({ remark }) => remark);
  return {
    asked,
    remarks,
    absent,
    attendees,
    answers: asked.flatMap((one) => suggestedMark(one, lines) ?? []),
  };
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
  ['The gang - Bob, Cy and Di', 'Bob,Cy,Di'],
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
  'Roof - Ann and Bo',
  'Not discussed: Roof',
  'Meeting place - Oakby Hall, Kent',
  'Themes: Budget and Marketing',
])('the review asks about no names in %j', async (head) => {
  expect((await review(head)).asked).toEqual([]);
});

test.each([
  "Couldn't make it: Gil Fox, Hal Gee",
  'Couldn’t make it:\n\n- Gil Fox\n- Hal Gee',
  'Away - Gil Fox, Hal Gee',
  'Verhindert: Gil Fox und Hal Gee',
  'N’ont pas pu venir : Gil Fox et Hal Gee',
  'No pudieron venir: Gil Fox y Hal Gee',
])('%j is proposed as absent, and each other list is asked about until it is answered', async (away) => {
  const head = `${away}\n\nIn the room: Ann Lee, Bob Ray\n\nOn Zoom: Cy Dunn, Flo Hart`;
  const { answers } = await review(head);
  expect(await review(head, answers)).toMatchObject({
    absent: 'Gil Fox,Hal Gee',
    attendees: 'Ann Lee,Bob Ray,Cy Dunn,Flo Hart',
    asked: [],
  });
  expect((await review(head, answers.slice(-1))).answers).toEqual(answers.slice(0, -1));
});

test('one person under a label of absence is proposed as absent, also where the attendees were read', async () => {
  const head = "Present: Ann Lee, Bo Ek\n\nCouldn't make it: Gil Fox";
  expect((await review(head, (await review(head)).answers)).absent).toBe('Gil Fox');
});

test.each([
  ['Round the table: Ann Lee, Bo Ek', ['', '']],
  ['**Crew:** Ann Lee (chair), Bo Ek', ['chair', '']],
  ['Mit dabei: Ann Lee und Bo Ek', ['', '']],
  ['Autour de la table : Ann Lee et Bo Ek', ['', '']],
  ['En la mesa: Ann Lee y Bo Ek', ['', '']],
  ["Couldn't make it: Gil Fox", ['']],
  ['- Crew: Ann Lee, Bo Ek\n- On deck: Cy Orr, Di Fox', ['', '', '', '']],
  ['Kitchen staff: Ann Lee, Bo Ek', ['Kitchen staff', 'Kitchen staff']],
  ['Acme: Ann Lee, Bo Ek', ['Acme', 'Acme']],
  ['From the bakery: Ann Lee, Bo Ek', ['From the bakery', 'From the bakery']],
  ['Film crew: Ann Lee, Bo Ek', ['Film crew', 'Film crew']],
  ['- Acme: Ann Lee, Bo Ek\n- Oakby: Cy Orr, Di Fox', ['Acme', 'Acme', 'Oakby', 'Oakby']],
  ['On Zoom: Ann Lee, Bo Ek', ['On Zoom', 'On Zoom']],
  ['On leave: Ann Lee, Bo Ek', ['On leave', 'On leave']],
])('once %j is marked, its people have the remarks %j', async (head, remarks) => {
  expect((await review(head, (await review(head)).answers)).remarks).toEqual(remarks);
});
