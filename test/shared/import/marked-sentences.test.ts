import { describe, expect, test } from 'vitest';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { motionWords } from '../../../shared/domain/voting/motion-words.ts';
import type { Correction } from '../../../shared/import/corrections/corrections.ts';
import { partValue, piecesOfLine } from '../../../shared/import/corrections/line-parts.ts';
import type { Role } from '../../../shared/import/tree/corrected.ts';
import { importDocument, summaryOf } from './documents.ts';

const HEAD = '# Club\n\nDate: 5 May 2025\n\nPresent: Ann Lee, Bo Ek\n\n## Roof\n\n';

/** Each step is a role, and the words that its lines start with, parts of lines in «», or after * words to look for. */
async function marked(body: string, ...steps: [Role, ...string[]][]) {
  const { lines = [] } = await importDocument('a.md', HEAD + body, { corrections: [] });
  const partOf = (quoted: string): string => {
    const words = quoted.slice(1, -1);
    const { id = '', text = '' } = lines.find((line) => line.text.includes(words)) ?? {};
    return partValue(id, { from: text.indexOf(words), to: text.indexOf(words) + words.length });
  };
  const corrections = steps.map(([role, ...starts]): Correction => {
    if (starts[0]?.startsWith('«')) return { role, by: 'part', values: starts.map(partOf) };
    if (starts[0]?.startsWith('*')) return { role, by: 'text', values: [starts[0].slice(1)] };
    const values = starts.map((start) => lines.find(({ text }) => text.startsWith(start))?.id ?? '');
    return { role, by: 'id', values };
  });
  const result = await importDocument('a.md', HEAD + body, { corrections });
  const { record, report } = result;
  const motions = collectRegisters(record).motions.map(({ text, motion: { attrs } }) => {
    const { declared = null, count = null } = attrs.result ?? {};
    const mover = record.people.find(({ id }) => id === attrs.mover)?.name;
    const votes = count && typeof count === 'object' ? `${count.yes}-${count.no}` : count;
    return [text, mover, declared, votes].filter(Boolean).join(' | ');
  });
  const refused = report.findings.filter(({ kind }) => kind === 'correction').map(({ text }) => text);
  const runOn = report.findings.filter(({ reason }) => reason.key.endsWith('runsOn')).map(({ text }) => text);
  return { ...summaryOf(result), runOn, motions, refused, json: JSON.stringify(record) };
}

test.each([
  ['We keep the rules of\n3.4.2021 as they are.', []],
  ['We keep the old tiles\n\nand paint them.', []],
  ['We keep the old tiles on the north side, where nobody except\n\nBo ever looks.', ['Bo ever']],
])('a wrapped sentence is one decision: %j', async (body, more) => {
  expect((await marked(body, ['decision', 'We', ...more])).decisions).toEqual([body.replace(/\n+/, ' ')]);
});

test('lines without a full stop stay apart', async () => {
  expect((await marked('Buy tiles\n\nHire a ladder.', ['action', 'Buy', 'Hire'])).actions).toHaveLength(2);
});

describe('sentences', () => {
  const BOTH = 'It leaks. The quote was **accepted. Bo** will ring the roofer. Ann will pay.';

  test('of one paragraph become a decision and two tasks, and the rest stays text', async () => {
    const { json, ...result } = await marked(
      BOTH,
      ['action', '«Bo will ring the roofer.»', '«Ann will pay.»'],
      ['decision', '«The quote was accepted.»'],
    );
    expect(result).toMatchObject({
      decisions: ['The quote was accepted.'],
      actions: ['open Bo Ek: ring the roofer. | null', 'open Ann Lee: pay. | null'],
    });
    expect(json).toContain('{"type":"paragraph","content":[{"type":"text","text":"It leaks."}]}');
    expect(json).toContain('"text":"accepted.","marks":[{"type":"bold"}]');
  });

  test('overrule the mark of their line, and are overruled by it', async () => {
    const body = 'It leaks. We take the quote.';
    expect((await marked(body, ['decision', 'It'], ['text', '«It leaks.»'])).decisions).toEqual([
      'We take the quote.',
    ]);
    expect((await marked(body, ['decision', '«It leaks.»'], ['text', 'It'])).decisions).toEqual([]);
  });

  test('are found by their words, and a label takes those up to the next', async () => {
    expect((await marked(BOTH, ['action', '* will '])).actions).toHaveLength(2);
    expect(
      (await marked('It leaks. Job: buy tiles. Red ones. Job: hire a ladder.', ['action', '*Job:'])).actions,
    ).toEqual(['open : buy tiles. Red ones. | null', 'open : hire a ladder. | null']);
  });

  test.each([
    ['Action: Ann to print them; Bo to send them', 'Bo to send them'],
    ['## Action items\n\n- Ann to print them; Bo to send them', 'Bo to send them'],
    ['- [ ] Ann to print them; Bo to send them', 'Bo to send them'],
  ])('divide the task %j', async (body, second) => {
    for (const parts of [[`«${second}»`], ['«Ann to print them;»', `«${second}»`]]) {
      const { actions, json } = await marked(body, ['action', ...parts]);
      expect(actions).toEqual(['open Ann Lee: print them | null', 'open Bo Ek: send them | null']);
      expect(json).not.toMatch(/☐|Action:/);
    }
  });

  test('leave a run-in topic as it is', async () => {
    const body = '**Wall:** It leans. Bo will prop it.';
    expect(await marked(body, ['topic', 'Wall'], ['action', '«Bo will prop it.»'])).toMatchObject({
      items: ['Roof', 'Wall'],
      actions: ['open Bo Ek: prop it. | null'],
    });
  });

  test('with a label of their own keep it when their paragraph is marked', async () => {
    const body = 'We take the quote. Action: Bo to ring the roofer.';
    const actions = ['open Bo Ek: ring the roofer. | null'];
    expect(await marked(body, ['decision', 'We'])).toMatchObject({
      actions,
      decisions: ['We take the quote.'],
    });
    expect((await marked(body, ['action', 'We'])).actions).toEqual(actions);
  });
});

describe('motions', () => {
  const VAN = 'Ann Lee moved to buy a van.';

  test('keep their vote when marked as a decision, and the talk before them stays text', async () => {
    expect(
      await marked(`Prices rose. ${VAN} Bo Ek seconded. Carried 5-2.`, ['decision', 'Prices']),
    ).toMatchObject({
      motions: [`${VAN} | Ann Lee | carried | 5-2`],
      decisions: [VAN],
    });
  });

  test.each(['Ann', 'Carried'])('are one decision when the line %j is marked', async (start) => {
    expect(await marked(`${VAN}\n\nCarried 5-2.`, ['decision', start])).toMatchObject({
      motions: [`${VAN} | Ann Lee | carried | 5-2`],
      decisions: [VAN],
    });
  });

  test('without an outcome carry when marked as a decision, but not against the text', async () => {
    expect((await marked(VAN, ['decision', 'Ann'])).motions).toEqual([`${VAN} | Ann Lee | carried`]);
    expect(await marked(`${VAN}\n\nThe motion failed 2-5.`, ['decision', 'Ann'])).toMatchObject({
      motions: [`${VAN} | Ann Lee | lost | 2-5`],
      decisions: [],
      refused: [VAN],
    });
  });

  test.each([
    'There was no seconder.',
    'The vote was put off until May.',
    'Carried 3-2. Later the motion was lost 2-3.',
  ])('do not carry when marked as a decision before %j', async (end) => {
    expect(await marked(`${VAN} ${end}`, ['decision', `«${VAN}»`])).toMatchObject({
      decisions: [],
      refused: [VAN],
    });
  });

  test.each([
    ['Carried 3-1 with two abstentions.', 'Carried: 3 for, 1 against, 2 abstentions'],
    ['Motion carried: 3 in favour, 1 against, one abstention.', 'Carried: 3 for, 1 against, 1 abstention'],
    ['Carried 3-1 (Bo abstained).', 'Carried'],
    ['Carried 4-0. Bo abstained.', 'Carried'],
    ['Carried 3-1.', 'Carried: 3 for, 1 against'],
    ['The vote was 3 for, 2 against, short of the two thirds needed.', undefined],
  ])('state no more of the vote than %j', async (end, words) => {
    const [{ motion } = { motion: null }] = collectRegisters(
      (await importDocument('a.md', `${HEAD}${VAN} ${end}`)).record,
    ).motions;
    expect(motion?.attrs.result ? motionWords(motion.attrs, 'en', () => '').result : undefined).toBe(words);
    expect(motion).not.toBeNull();
  });

  test('with a change of mind in words get a warning', async () => {
    const { report } = await importDocument('a.md', `${HEAD}${VAN} She took a lease instead. Carried.`);
    expect(report.findings.map(({ reason }) => reason.key)).toContain('import.finding.motionAmended');
  });

  test('that were lost keep their vote when marked as an action', async () => {
    expect((await marked(`${VAN} It was lost 1-4.`, ['action', 'Ann'])).motions).toEqual([
      `${VAN} | Ann Lee | lost | 1-4`,
    ]);
  });

  test.each([
    ['Carried 5-2.', `open : ${VAN} | null`],
    ['Carried 5-2. Bo will order it.', 'open Bo Ek: order it. | null'],
  ])('keep their vote when marked as an action: %j', async (end, action) => {
    expect(await marked(`${VAN} ${end}`, ['action', 'Ann'])).toMatchObject({
      motions: [`${VAN} | Ann Lee | carried | 5-2`],
      actions: [action],
    });
  });

  test.each([
    [
      'Dues go up. They are 5 euros. Moved by Bo Ek, seconded by Ann Lee. Defeated 2-5.',
      'Bo Ek | lost | 2-5',
    ],
    ['Dues go up. They are 5 euros.\n\nBo Ek moved to approve. Carried.', 'Bo Ek | carried'],
    ['Dues go up. They are 5 euros.\n\nIn favour 5, against 2. Carried.', 'carried | 5-2'],
    [
      'Moved by Bo Ek, seconded by Ann Lee.\n\nDues go up. They are 5 euros.\n\nWithdrawn.',
      'Bo Ek | withdrawn',
    ],
  ])('can be marked, and take mover and vote from the text around them: %j', async (body, rest) => {
    expect((await marked(body, ['motion', 'Dues'])).motions).toEqual([
      `Dues go up. They are 5 euros. | ${rest}`,
    ]);
  });
});

test.each([
  ['The board elected:\n\n- Ann\n- Bo', ['The board elected: Ann; Bo']],
  [
    'We buy it if:\n\n(a) it runs, and\n\n(b) it is red.\n\nIt was late.',
    ['We buy it if: (a) it runs, and (b) it is red.'],
  ],
  ['We agreed:\n\n1. Dues\n2. Rent', ['We agreed: 1. Dues; 2. Rent']],
  ['Outcomes:\n\n- Dues rise\n- We move', ['Dues rise', 'We move']],
])('a lead-in and its list are one decision, unless it is a label: %j', async (body, decisions) => {
  expect((await marked(body, ['decision', body.slice(0, 6)])).decisions).toEqual(decisions);
});

test('a decision keeps its topic', async () => {
  expect(await marked('It leaks.\n\n## Budget passed', ['decision', 'Budget'])).toMatchObject({
    items: ['Roof', 'Budget passed'],
    decisions: ['Budget passed'],
  });
});

test('a label word or a shared label is not the name of a topic', async () => {
  expect((await marked('**SUBJECT:** New gutters', ['topic', 'SUBJECT'])).items).toContain('New gutters');
  const { items } = await marked('**Case:** Wall\n\n**Case:** Door', ['topic', 'Case: W', 'Case: D']);
  expect(items).toEqual(['Roof', 'Case: Wall', 'Case: Door']);
});

test('a label before marked names is no person', async () => {
  expect((await marked('Night Owls: Cy, Di', ['attendees', 'Night'])).people).toEqual([
    'Ann Lee',
    'Bo Ek',
    'Cy',
    'Di',
  ]);
});

test.each([
  [
    'Everyone to send photos. Bo will print them.',
    'open : Everyone to send photos. Bo will print them. | null',
  ],
  ['2025-05-05: order tiles', 'open : 2025-05-05: order tiles | null'],
  ['Bids are due 9 May 2025.', 'open : Bids are due 9 May 2025. | 2025-05-09'],
  ['[Ann] Order tiles', 'open Ann Lee: Order tiles | null'],
  ['[Old] Bo will pay', 'open Bo Ek: [Old] Bo will pay | null'],
  ['We asked Warden Ek to pay', 'open Bo Ek: We asked Warden Ek to pay | null'],
])('the action %j is %j', async (line, action) => {
  expect((await marked(line, ['action', line])).actions).toEqual([action]);
});

test.each([
  'On deck: [Cy Orr (CO), Di Fox]',
  'roll-call: Cy Orr (CO), Di Fox',
  'ATTENDANCE\n\nCy Orr, Di Fox',
])('the label in %j is no person', async (body) => {
  expect((await marked(body, ['attendees', body.slice(0, 5)])).people).toEqual([
    'Ann Lee',
    'Bo Ek',
    'Cy Orr',
    'Di Fox',
  ]);
});

test.each(['Bo:', 'Before the fair Bo will:'])('a task listed under %j is his', async (above) => {
  expect((await marked(`${above}\n\n- Order tiles`, ['action', 'Order'])).actions).toEqual([
    'open Bo Ek: Order tiles | null',
  ]);
});

test('a row that is taken apart keeps its headings, and the rows after it stay', async () => {
  const table =
    '| Action | Owner | Site |\n|-|-|-|\n| Buy tiles | Ann | Barn |\n| Hire a ladder | Bo | Yard |';
  const { json, actions } = await marked(table, ['topic', 'Buy']);
  expect(json).toContain('Site: Barn');
  expect(actions.join()).toContain('Bo Ek: Hire a ladder');
});

test.each([
  'report by 1 June 2025 on the new fence.',
  'bis 30.06.2025 Trikots bestellen.',
  'pay by 30 June 2025 unless the roof leaks.',
  'Say that forms are due 5 June 2025 at the latest.',
])('a due date inside %j does not cut the task', async (words) => {
  const { actions } = await marked(`Action: ${words}`);
  expect(actions).toEqual([expect.stringMatching(new RegExp(`${words} \\| 2025-06`))]);
});

test('a decision does not take the vote of the next motion', async () => {
  expect(
    await marked('Decision: Paint the door.\n\nBo Ek moved to buy a van, seconded by Ann Lee. Carried 5-2.'),
  ).toMatchObject({
    decisions: ['Paint the door.', 'Bo Ek moved to buy a van, seconded by Ann Lee.'],
    motions: ['Bo Ek moved to buy a van, seconded by Ann Lee. | Bo Ek | carried | 5-2'],
  });
});

test('a motion with a bare "LOST" far below it does not take a later "Carried"', async () => {
  const body =
    'Ann Lee moved to change these dates:\n\n- May\n- June\n- July\n- August\n\nLOST\n\nThe report was read.\n\nCarried';
  expect((await marked(body)).decisions).toEqual([]);
});

test("a part of a short topic's line can be a task", async () => {
  expect(
    await marked('Dinner — book a table', ['topic', 'Dinner'], ['action', '«book a table»']),
  ).toMatchObject({
    items: ['Roof', 'Dinner'],
    actions: ['open : book a table | null'],
  });
});

test('a decision that tells of its vote is not taken for the vote on the one before', async () => {
  const body = 'We keep the plan.\n\nNew sign, voted, accepted';
  expect((await marked(body, ['decision', 'We', 'New'])).decisions).toHaveLength(2);
});

test('a task in a table keeps its due date when it is marked again', async () => {
  const table = '| Action | Owner | Due |\n|-|-|-|\n| Buy tiles | Ann | 9 May 2025 |';
  expect((await marked(table, ['action', 'Buy'])).actions).toEqual(['open Ann Lee: Buy tiles | 2025-05-09']);
});

test.each([
  'It was proposed by Bo to raise the dues and this was seconded by Ann.',
  'Bo moved to sell the kitchen table, seconded by Ann.',
  'Bo moved to paint the shed, seconded by Ann.',
])('a marked decision does not take the vote on %j', async (moved) => {
  const agreed = 'It was agreed to paint the kitchen.';
  expect(await marked(`${agreed}\n\n${moved} Carried 2-1.`, ['decision', agreed])).toMatchObject({
    decisions: [agreed, moved],
    motions: [`${moved} | Bo Ek | carried | 2-1`],
  });
});

test('a second is never the wording of a motion', async () => {
  const moved = 'Bo Ek (Dock 4) proposed we buy tiles.';
  const body = `${moved} This was seconded by Ann Lee (Dock 2) and all present were in favour.`;
  const motions = [`${moved} | Bo Ek | carried | unanimous`];
  expect(await marked(body)).toMatchObject({ motions });
  expect((await marked(body, ['decision', `«${moved}»`])).decisions).toEqual([moved]);
});

test('joint assignees are not divided', async () => {
  const { lines = [] } = await importDocument('a.md', 'It leaks. Ann and Bo will mend it.', {
    corrections: [],
  });
  expect(lines.flatMap(piecesOfLine).map(({ from }) => from)).toEqual([0, 10]);
});

test('words that are marked as text leave a topic with a shared label', async () => {
  const { items } = await marked('Snag: Noise\n\nSnag: Dust', ['topic', '*Snag:'], ['text', '«Noise»']);
  expect(items).toEqual(['Roof', 'Snag', 'Snag: Dust']);
});

test('a motion that is marked as a decision keeps its wording before a resolution', async () => {
  const moved = 'Bo moved to buy tiles, seconded by Ann.';
  const { decisions } = await marked(`${moved}\n\nRESOLVED that dues rise.`, ['decision', 'Bo moved']);
  expect(decisions).toContain(moved);
});

test('a count of three figures needs no word beside it', async () => {
  const { motions } = await marked(
    'Ann moves to buy tiles. Bo seconds.\n\n10-1-0 the tiles have been approved.',
  );
  expect(motions).toEqual(['Ann moves to buy tiles. | Ann Lee | 10-1']);
});

test('the boxes of a form are no tasks', async () => {
  expect((await marked('☐ Regular ☒ Special\n\n☐ Yes\n\n☐ Paint')).actions).toEqual(['open : Paint | null']);
});

test.each([
  ['Proposed by AL Seconded BE to get quotes.', 'Ann Lee', 'Bo Ek'],
  ['Proposed AL Seconded BE that we meet.', 'Ann Lee', 'Bo Ek'],
  ['Proposed Ann Lee\n\nSeconded Bo Ek', 'Ann Lee', 'Bo Ek'],
  ['Ann Lee moved to accept the changes proposed by Bo Ek.', 'Ann Lee', undefined],
  ['Motion: Mend it (Lee/van Dijk).', 'Ann Lee', 'van Dijk'],
  ['On a motion by the Treasurer, seconded by Bo Ek, we pay.', 'Treasurer', 'Bo Ek'],
  ["Bo Ek seconded Ann Lee's motion to pay.", 'Ann Lee', 'Bo Ek'],
  ['Member Lee moved to pay. Member Ek seconded.', 'Ann Lee', 'Bo Ek'],
  ['Motion: to pay.\n\nMOVED BY:\n\nSECONDED BY:', undefined, undefined],
  ['Motion: to pay.\n\nMOVED BY: Ann Lee\n\nSECONDED BY: I. Orr', 'Ann Lee', 'I. Orr'],
])('who moves and seconds in %j', async (text, ...names) => {
  const { record } = await importDocument('a.md', `${HEAD + text}\n\nMotion carried.`);
  const { mover, seconder } = collectRegisters(record).motions[0]?.motion.attrs ?? {};
  expect([mover, seconder].map((one) => record.people.find(({ id }) => id === one)?.name)).toEqual(names);
});

test.each([
  ['Ann and Faizal to draft it, Bo to assist', 'Ann Lee, Faizal, Bo Ek'],
  ['Action AL, BE to meet', 'Ann Lee, Bo Ek'],
  ['(Ann) Run ads', 'Ann Lee'],
  ['1\\. Ann - print posters', 'Ann Lee'],
])('the marked action %j is for %s', async (text, names) => {
  const { actions } = await marked(text, ['action', text.slice(0, 3).replace('\\', '')]);
  expect(actions.map((one) => one.split(':')[0])).toEqual([`open ${names}`]);
});

test('a motion has all of its clauses', async () => {
  const { decisions } = await marked('MOTION: THAT we pay,\n\nAND THAT we borrow.\n\nMOTION CARRIED.');
  expect(decisions).toEqual(['THAT we pay, AND THAT we borrow.']);
});

test('a marked decision does not take over the next election', async () => {
  const text = 'Cy wins.\n\nNominated Di for Treasurer. Ann moves Bo Ek second.\n\nUnanimous.';
  const { decisions, refused } = await marked(text, ['decision', 'Cy wins']);
  expect([decisions.length, refused]).toEqual([2, []]);
});

test('a motion that is marked together with its outcome is one decision', async () => {
  const text = 'Motion to accept the budget.\n\nSecond and voted- passed';
  expect((await marked(text, ['decision', 'Motion', 'Second'])).decisions).toEqual([
    'Motion to accept the budget.',
  ]);
});

test('a resolution that is marked as a decision does not become a motion', async () => {
  expect(await marked('RESOLVED that the roof be mended.', ['decision', 'RES'])).toMatchObject({
    motions: [],
    decisions: ['that the roof be mended.'],
  });
});

test('a marked label before "none" is no task', async () => {
  expect((await marked('Chase-up: none\n\nFine. Chase-up: none.', ['action', '*Chase-up:'])).actions).toEqual(
    [],
  );
});

test.each([
  ['It leaks. Chase-up: ', [['action', '*Chase-up:']]],
  ['Chase-up: ', [['action', '*Chase-up:']]],
  ['It leaks. Action: ', []],
] as [string, [Role, string][]][])(
  'a task after "%s" warns of the sentences that it takes, until they are text',
  async (head, steps) => {
    const task = `${head}Bo to buy red tiles.`;
    expect((await marked(task, ...steps)).runOn).toEqual([]);
    const body = `${task} Tea was served.`;
    expect((await marked(body, ...steps)).runOn).toEqual(['Bo to buy red tiles. Tea was served.']);
    expect(await marked(body, ...steps, ['text', '«Tea was served.»'])).toMatchObject({
      runOn: [],
      actions: (await marked(task, ...steps)).actions,
    });
  },
);

test.each([
  ['Apologies: Cy Orr', 'Apologies'],
  ['## Apologies\n\nCy Orr', 'Cy'],
])('marking %j as absent keeps the apology', async (body, start) => {
  expect(JSON.parse((await marked(body, ['absent', start])).json).people.at(-1)).toMatchObject({
    name: 'Cy Orr',
    apology: '',
  });
});
