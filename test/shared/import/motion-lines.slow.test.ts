// Motions become motion lines, with the outcome that the text gives and no other.

import { expect, test } from 'vitest';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { changedFrom } from '../../../shared/domain/voting/motions.ts';
import { outcomeOf } from '../../../shared/domain/voting/tally.ts';
import { accountedWords, missingWords, visibleWords } from './accounting.ts';
import { importText, namesOf } from './import-fixture.ts';

/** Each motion as "wording | mover/seconder | outcome count", and the warnings about lines. */
function read(body: string): { motions: string[]; warnings: string[] } {
  const text = `# Board minutes\n\nDate: 4 March 2026\n\nPresent: Ann Lee, Bo Ek\n\n## Van\n\n${body.replaceAll(' / ', '\n\n')}\n\n## Rent\n\nPaid.`;
  const result = importText('minutes.md', text);
  expect(missingWords(visibleWords(text, 'markdown'), accountedWords(result))).toEqual([]);
  const motions = collectRegisters(result.record).motions.map(({ text, motion: { attrs } }) => {
    expect(changedFrom(attrs.result, text)).toBe('');
    const people = namesOf(result.record, [attrs.mover ?? [], attrs.seconder ?? []].flat());
    const count = attrs.result?.count ?? '';
    const figures = typeof count === 'string' ? count : Object.values(count).join('-');
    return `${text} | ${people.join('/')} | ${outcomeOf(attrs.result) ?? 'open'} ${figures}`.trim();
  });
  const doubts = result.report.findings.filter(({ kind, line }) => kind === 'action' && line !== null);
  return { motions, warnings: doubts.map(({ reason }) => reason.key.replace('import.finding.', '')) };
}

const MOVED = 'Ann moved to buy a van, seconded by Bo.';
const TALK = 'Bo likes red. / Ann likes blue. / The garage is small. / Diesel is dear.';

test.each([
  ['Motion carried.', 'carried'],
  ['The motion passed unanimously.', 'carried unanimous'],
  ['All in favour.', 'carried unanimous'],
  ['The Parish Council was all in favour.', 'carried unanimous'],
  ['This was unanimously agreed to.', 'carried unanimous'],
  ['All other trustees were in favour.', 'carried'],
  ['All in favour, apart from Cy.', 'carried'],
  ['With the exception of Cy, all were in favour.', 'carried'],
  ['Carried with 9 votes for and nil against.', 'carried 9-0-0'],
  ['**CARRIED** (5-2-1)', 'carried 5-2-1'],
  [`${TALK} / On a vote, the motion was approved 5 to 2.`, 'carried 5-2-0'],
  ['Vote: 4 in favor, 0 opposed, 1 abstention. Carried.', 'carried 4-0-1'],
  ['Ayes 5 Noes 2. Motion carried.', 'carried 5-2-0'],
  ['Ja: 16 / Nein: 0 / Enthaltung: 1 / Der Antrag wird angenommen.', 'carried 16-0-1'],
  ['La motion est adoptée à l’unanimité.', 'carried unanimous'],
  ['The motion failed, 1-2.', 'lost 1-2-0'],
  ['The motion failed for want of a 2/3 majority.', 'lost'],
  ['Defeated 5-2.', 'lost'],
  ['Carried: All in favour', 'carried unanimous'],
  ['Tied 2-2, carried on the Chair’s casting vote.', 'carried'],
  ['The motion was unanimously rejected.', 'lost'],
  ['The motion did not pass.', 'lost'],
  ['The motion was not accepted.', 'lost'],
  ['The motion not to wait for spring was carried.', 'carried'],
  ['Motion carried with no objections.', 'carried'],
  ['The motion carried, though not unanimously.', 'carried'],
  ['Mehrheitlich angenommen.', 'carried'],
  ['Der Antrag wurde einstimmig beschlossen.', 'carried unanimous'],
  ['Dem Antrag wird zugestimmt.', 'carried'],
  ['Dem Antrag wird nicht zugestimmt.', 'lost'],
  ['Der Antrag wurde zurückgestellt.', 'postponed'],
  ['La proposition est acceptée à la majorité.', 'carried'],
  ['La motion n’a pas été acceptée.', 'lost'],
  ['La motion est refusée.', 'lost'],
  ['Se aprueba por unanimidad.', 'carried unanimous'],
  ['La moción no fue aprobada.', 'lost'],
  ['Se rechaza la moción.', 'lost'],
  ['Ann withdrew the motion.', 'withdrawn'],
  ['Tabled until May.', 'postponed'],
  ['Carried. / The bid for the roof failed. / The garage is open 9-5.', 'carried'],
])('the outcome in %j', (verdict, outcome) => {
  const expected = { motions: [`${MOVED} | Ann Lee/Bo Ek | ${outcome}`], warnings: [] };
  expect(read(`${MOVED} / ${verdict}`)).toEqual(expected);
  expect(read(`The old one is dead. ${MOVED} ${verdict}`)).toEqual(expected);
});

test.each([
  '',
  'If the motion is carried, Bo drives.',
  'The motion will be approved by email.',
  'All in favour?',
  'Abstimmung: 5 Ja, 4 Nein. Die erforderliche Zweidrittelmehrheit wurde verfehlt.',
  'Abstimmung: 5 Ja, 4 Nein. Die nötige Mehrheit wurde nicht erreicht.',
  'Vote: 5 pour, 4 contre. La majorité requise n’est pas atteinte.',
  'Vote: 5 for, 4 against. The required majority was not reached.',
  'The motion would have passed with one more vote.',
  'The motion was not unanimously approved.',
  'The motion has not yet been approved.',
  'The motion nearly passed.',
  'No motion was passed.',
  'Bo hopes that the motion passes.',
  'A similar motion was carried 2019.',
  'Der Antrag wurde noch nicht angenommen.',
  'Wird der Antrag angenommen, fährt Bo.',
  'Wenn der Antrag abgelehnt wird, läuft Bo.',
  'Si la motion est adoptée, Bo conduit.',
  'La motion sera adoptée par courriel.',
  'La moción será aprobada por correo.',
  'The motion was tabled.',
  'No vote was taken.',
  'The budget was approved last year.',
  `${TALK} / Agreed.`,
  'Motion carried. / The motion failed.',
  '### Paint / Motion carried.',
])('no outcome from %j', (after) => {
  const { motions, warnings } = read(`${MOVED} / ${after}`);
  expect(motions).toEqual([`${MOVED} | Ann Lee/Bo Ek | open`]);
  expect(warnings).toContain('motionOpen');
});

test.each([
  ['Motion: buy a van (Lee/Ek) / Carried.', 'buy a van (Lee/Ek)'],
  ['**Motion:** buy a van\n- **Moved by:** Ann\n- **Seconded by:** Bo\n- **Result:** PASSED', 'buy a van'],
  ['Motion: / Buy a van / Moved Ann Lee / Seconded Bo Ek / Motion passed', 'Buy a van'],
  ['- Motion to buy a van by AL\n- Seconded by BE\n- Motion carried', 'Motion to buy a van by AL'],
  ['Moved by Ann, seconded by Bo: / RESOLVED, that we buy a van. / Carried.', 'that we buy a van.'],
  ['RESOLVED, that we buy a van. / Proposed Cllr Lee, seconded Cllr Ek. Carried.', 'that we buy a van.'],
  ['It was resolved to buy a van. Proposed Cllr Lee, seconded Cllr Ek. Agreed.', 'to buy a van.'],
  ['Antrag: Bus kaufen / Gestellt von Ann, unterstützt von Bo / Angenommen', 'Bus kaufen'],
  ['Motion : acheter un bus / Proposée par Ann, appuyée par Bo / Adoptée', 'acheter un bus'],
  ['Moción: comprar un bus / Propuesta por Ann, secundada por Bo / Aprobada', 'comprar un bus'],
  ['Ann proposed a van, and Bo seconded. / RESOLVED: to buy a van.', 'to buy a van.'],
  ['We are to buy a van. Ann moved, Bo seconded. Carried.', 'We are to buy a van. Ann moved, Bo seconded.'],
  ['Motion: buy a red van (Lee/Ek) / Vote: carried. / Resolved: the van is ordered.', 'the van is ordered.'],
  [`${MOVED} / Carried. / Decision: buy a van`, 'buy a van'],
  ['Mrs. Lee proposed a van. Mr. Ek seconded. The motion carried.', 'Mrs. Lee proposed a van.'],
  [
    'On motion by Ann, seconded by Bo, it was resolved to buy a van.',
    'On motion by Ann, seconded by Bo, it was resolved to buy a van.',
  ],
  [
    'Ann moved to buy a van, which was seconded by Bo and carried.',
    'Ann moved to buy a van, which was seconded by Bo and carried.',
  ],
])('the wording and people of %j', (body, wording) => {
  expect(read(body)).toEqual({ motions: [`${wording} | Ann Lee/Bo Ek | carried`], warnings: [] });
});

test('a resolution that was moved and failed is a lost motion', () => {
  expect(
    read('Moved by Ann, seconded by Bo: / RESOLVED, that we buy a van. / The motion failed, 1-2.'),
  ).toEqual({
    motions: ['that we buy a van. | Ann Lee/Bo Ek | lost 1-2-0'],
    warnings: [],
  });
});

test('a resolution on another matter does not replace a carried motion', () => {
  expect(read(`${MOVED} / Carried. / Resolved: to buy paint for the hall.`).motions).toEqual([
    `${MOVED} | Ann Lee/Bo Ek | carried`,
  ]);
});

test('a verdict belongs to the last motion, and words within a motion are none', () => {
  const minutes = 'Bo moved that the minutes be approved and the report be adopted.';
  expect(read(`${minutes} ${MOVED} Carried.`).motions).toEqual([
    `${minutes} | Bo Ek | open`,
    `${MOVED} | Ann Lee/Bo Ek | carried`,
  ]);
});

test.each([
  [
    'Bo moved to amend it to a bus. Ann seconded. Motion failed. / The main motion carried.',
    'carried',
    ['motionAmended'],
  ],
  ['Bo moved to amend it to a bus. The amendment carried.', 'open', ['motionOpen', 'motionAmended']],
  ['Vote: 5-4', 'open 5-4-0', ['motionOpen']],
  ['Vote: 4-5', 'lost 4-5-0', []],
  ['Vote: 10-1-0', 'carried 10-1-0-true', []],
  ['Vote: 4-4', 'open 4-4-0', ['motionOpen']],
  ['Vote: 2-0-7', 'open 2-0-7', ['motionOpen']],
  ['Vote: 9-0', 'carried 9-0-0', []],
])('warns of %j', (after, outcome, warnings) => {
  expect(read(`${MOVED} / ${after}`)).toEqual({
    motions: [`${MOVED} | Ann Lee/Bo Ek | ${outcome}`],
    warnings,
  });
});

test.each([
  'The meeting moved to a second room.',
  'Ann moved to Oslo.',
  'Discussion moved to parking.',
  'Ann proposed a picnic.',
  'Bo was seconded to the depot.',
  'The motion sensor failed.',
])('no motion in %j', (body) => {
  expect(read(body)).toEqual({ motions: [], warnings: [] });
});

test.each([
  'A van was discussed, and it was agreed to buy one.',
  'The board voted to approve a van.',
  'Members agreed to buy a van.',
])('warns of a decision in %j', (body) => {
  expect(read(body)).toEqual({ motions: [], warnings: ['unreadDecision'] });
});

test('a motion does not take the vote on a later proposal', () => {
  const later = 'It was proposed by Bo and supported by Ann that dues rise.';
  expect(read(`${MOVED} / Nobody wanted it. / ${later} Passed 7-2.`)).toEqual({
    motions: [`${MOVED} | Ann Lee/Bo Ek | open`, `${later} | Bo Ek/Ann Lee | carried 7-2-0`],
    warnings: ['motionOpen'],
  });
  const { motions, warnings } = read(`${MOVED} / Bo proposed that dues rise. Passed 7-2.`);
  expect(motions).toEqual([`${MOVED} | Ann Lee/Bo Ek | open`]);
  expect(warnings).toContain('motionOpen');
  expect(read(`${MOVED} / Bo suggested that it be red. The motion passed 7-2.`).motions).toEqual([
    `${MOVED} | Ann Lee/Bo Ek | carried 7-2-0`,
  ]);
});

test.each([
  [
    'The motion',
    'was not|wasn’t|was never|was neither debated nor',
    '|formally|unanimously',
    'carried|passed|adopted|approved|accepted|agreed|resolved',
  ],
  [
    'Der Antrag',
    'wurde nicht|wurde nie|wird auch heute nicht',
    '|so|einstimmig',
    'angenommen|beschlossen|genehmigt',
  ],
  ['La motion', 'n’est pas|n’a jamais été', '|formellement', 'adoptée|approuvée|acceptée'],
  ['La moción', 'no fue|no ha sido|nunca fue', '|formalmente', 'aprobada|aceptada'],
])('%s never carries by a negated verb', (...parts) => {
  const sentences = parts.reduce(
    (starts, part) => starts.flatMap((start) => part.split('|').map((word) => `${start} ${word}`.trim())),
    [''],
  );
  for (const sentence of sentences) {
    const { motions, warnings } = read(`${MOVED} / ${sentence}.`);
    expect(`${motions} ${warnings}`, sentence).toMatch(/ \| (?:lost|open motionOpen)/);
  }
});

test.each(['Cy declined.', 'Cy declined the nomination.', 'Cy did not accept.', 'Cy withdrew.'])(
  'a nomination takes no later vote after %j',
  (answer) => {
    const nomination = 'Ann nominated Cy as chair, seconded by Bo.';
    const { motions, warnings } = read(`${nomination} ${answer} / Di stood. All in favour.`);
    expect(motions).toEqual([expect.stringMatching(/ \| open$/)]);
    expect(warnings).toContain('motionOpen');
  },
);
