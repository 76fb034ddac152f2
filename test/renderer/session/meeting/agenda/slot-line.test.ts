import { expect, test } from 'vitest';
import { readSlotLine } from '../../../../../renderer/session/meeting/agenda/slot-line.ts';
import type { PersonId } from '../../../../../shared/domain/ids.ts';
import { BLANK_PERSON } from '../../../../../shared/domain/people/blank-person.ts';

const people = ['Ada Lee', 'Ben Osei', 'Ben Cruz'].map((name) => ({
  ...BLANK_PERSON,
  kind: 'attendee' as const,
  id: name as PersonId,
  name,
}));

test.each([
  ['Loans(Ada Lee)', 'Loans', 'Ada Lee', ''],
  ['Loans (EU) (Ada, Ben Cruz)', 'Loans (EU)', 'Ada Lee,Ben Cruz', ''],
  ['Loans – Ada and Ben Osei, 10 min', 'Loans', 'Ada Lee,Ben Osei', '10 min'],
  ['10m Loans @ada', 'Loans', 'Ada Lee', '10m'],
  ['Loans 10m (Ada)', 'Loans', 'Ada Lee', '10m'],
  ['Loans (Ben)', 'Loans (Ben)', '', ''],
  ['Ada:', 'Ada', 'Ada Lee', ''],
  ['Reading rooms:', 'Reading rooms', '', ''],
])('“%s” is a team', (line, title, presenters, duration) => {
  const read = readSlotLine(line, people);
  expect({ ...read, presenters: read.presenters.join() }).toEqual({
    title,
    presenters,
    duration,
    isTeam: true,
  });
});

test.each(['About ten minutes each:', 'Fines are down.', 'We meet again in May so keep it short'])(
  '“%s” is none',
  (line) => {
    expect(readSlotLine(line, people).isTeam).toBe(false);
  },
);
