// A document that is dated in the future, and not called minutes, may still record what happened.

import { expect, test } from 'vitest';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { isQuestion } from '../../../shared/import/report/fidelity-report.ts';
import { importText } from './import-fixture.ts';

const NAMES = ['Round the table: Ann Lee, Bob Ray', "Couldn't make it: Dev Patel, Eva Novak"];
const read = (body: string) =>
  importText(
    'a.md',
    `# Garden club\nDate: 4 January 2037\n\n${NAMES.join('\n')}\n\n## 1. Fees\n\n${body}\n\n## 2. Shed`,
  );

test.each([
  ['Motion: Raise the fees, carried 2-1 (Bob against)', 'minutes'],
  ['Motion: Raise the fees\n\nVote: 1-2', 'minutes'],
  ['- Ann moved to raise the fees, seconded by Bob. The motion failed.', 'minutes'],
  ['Antrag: Neues Dach, einstimmig angenommen', 'minutes'],
  ['Motion : Acheter un bus, adoptée 4-1', 'minutes'],
  ['Moción: Comprar un bus, rechazada', 'minutes'],
  ['Motion: Raise the fees', 'prep'],
  ['Motion: That the accounts be approved', 'prep'],
  ['Motion: Raise the fees\n\nDeferred from March.', 'prep'],
  ['Motion: Raise the fees\n\nLast year the motion failed 1-2.', 'prep'],
] as const)('%j is imported as %s', (body, field) => {
  expect(plainText(agendaItems(read(body).record.days)[0]?.[field] ?? [])).not.toBe('');
});

test('unread names get a warning', () => {
  const asked = read('Decision: Buy a shed.').report.findings.filter(isQuestion);
  expect(asked.filter(({ reason }) => reason.key.includes('unread')).map(({ text }) => text)).toEqual(NAMES);
});
