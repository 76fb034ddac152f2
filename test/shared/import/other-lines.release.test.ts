import { expect, test } from 'vitest';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import type { Correction } from '../../../shared/import/corrections/corrections.ts';
import type { Role } from '../../../shared/import/tree/corrected.ts';
import { importDocument, summaryOf } from './documents.ts';

/** Each step is a role and the words that its line starts with, or a correction. */
async function corrected(text: string, steps: readonly ([Role, string] | Correction)[]) {
  const { lines = [] } = await importDocument('a.md', text, { corrections: [] });
  const corrections = steps.map((step): Correction => {
    if (!Array.isArray(step)) return step;
    return {
      role: step[0],
      by: 'id',
      values: [lines.find((line) => line.text.startsWith(step[1]))?.id ?? ''],
    };
  });
  const result = await importDocument('a.md', text, { corrections });
  const marked = result.lines?.filter(({ roles }) => roles.length > 0).map((line) => line.text);
  return { ...summaryOf(result), marked };
}

const HEAD = '# Club\n\nDate: 5 May 2025\n\nPresent: Ann Lee, Bo Ek\n\n';
const BODY = 'It leaks when it rains.';
const LIST =
  '# Club\n\n## Attendees\n\n- Ann Lee\n- Bo Ek\n\n## Talks\n\n- June\n- July\n\n## Roof\n\nIt leaks.';

const MINUTES = {
  headings: `${HEAD}## Roof\n\n${BODY}\n\nAction: Bo to call the roofer\n\n## Wall\n\nDecision: Paint it.\n\nIt leans.`,
  'bold lines': `**Club**\n\n**Date: 5 May 2025**\n\n**Attendees**\n\nAnn Lee, Bo Ek\n\n**Roof**\n\n${BODY}\n\n**Wall**\n\nIt leans.`,
  numbers: `${HEAD}1. Roof: ${BODY}\n2. Wall: it leans to the left.\n3. Door: it sticks in the winter.\n\nIt was a short evening.`,
  'an agenda': `${HEAD}## Agenda\n\n- Roof\n  - Gutter\n- Wall\n- Door\n\n## Action items\n\n- Buy tiles\n- Hire a ladder\n- Fetch paint`,
  lists: LIST,
};

test.each(Object.entries(MINUTES))(
  'no correction of minutes with %s changes another line',
  async (_, text) => {
    const before = await corrected(text, []);
    const { lines = [] } = await importDocument('a.md', text, { corrections: [] });
    for (const line of lines) {
      // Labels and the title give other lines their meaning.
      if (/^(?:Club|Date|Attendees|Agenda|Action items)/.test(line.text)) continue;
      const words = line.text.match(/\p{L}{3,}|Bo/gu) ?? [];
      const others = ({ title, date, people, items, actions, decisions }: typeof before) =>
        [[title], [date ?? ''], people, items, actions, decisions].map((values) =>
          values.filter((value) => value !== 'Notes' && !words.some((word) => value.includes(word))).sort(),
        );
      for (const role of ['topic', 'action', 'decision', 'text'] as const) {
        const after = await corrected(text, [{ role, by: 'id', values: [line.id] }]);
        expect(others(after), `${role}: ${line.text}`).toEqual(others(before));
        expect(after.marked).toEqual([line.text]);
      }
    }
  },
);

test('a line that was topic and date keeps the date as text', async () => {
  const text =
    '# Club\n\n**Date of the meeting 18/11/2017**\n\n**Roof**\n\nIt leaks.\n\n**Wall**\n\nIt leans.';
  expect(
    await corrected(text, [
      ['topic', 'Date'],
      ['text', 'Date'],
    ]),
  ).toMatchObject({ date: '2017-11-18' });
});

test.each(['topic', 'text'] as const)('a label that becomes a %s leaves its people', async (role) => {
  expect((await corrected(LIST, [[role, 'Attendees']])).people).toEqual(['Ann Lee', 'Bo Ek']);
});

test('a topic stays when what runs on in its line is marked', async () => {
  expect(await corrected(MINUTES.numbers, [['decision', 'Roof']])).toMatchObject({
    items: ['Roof', 'Wall', 'Door'],
    decisions: [BODY],
  });
});

test('topics that a false heading hid are marked by their style', async () => {
  const text = `${HEAD}## Draft\n\n${['Roof', 'Wall', 'Door'].map((name) => `**${name}**\n\n${BODY}\n\n`).join('')}Gate`;
  const { items } = await corrected(text, [
    ['text', 'Draft'],
    { role: 'topic', by: 'style', values: ['line bold'] },
    ['topic', 'Gate'],
  ]);
  expect(items).toEqual(['Roof', 'Wall', 'Door', 'Gate']);
});

test('actions find the people whose names were typed', async () => {
  const names: Correction = { role: 'attendees', by: 'typed', values: ['Ann Lee', 'Bo Ek'] };
  const text = '# Club\n\n## Roof\n\nBE agreed to call.\n\nAnn will pay.';
  const { actions, people } = await corrected(text, [['action', 'BE'], ['action', 'Ann'], names]);
  expect([people, actions]).toEqual([
    names.values,
    ['open Bo Ek: BE agreed to call. | null', 'open Ann Lee: pay. | null'],
  ]);
});

test('a wrapped decision does not jump over a line with a marked sentence', async () => {
  const text = `${HEAD}## Roof\n\nWe offer $750, but it is too\n\nlate for us. Ann will reply proposing\n\nthis deal.`;
  const { decisions } = await corrected(text, [
    { role: 'action', by: 'part', values: ['6:13-37'] },
    ['decision', 'We offer'],
  ]);
  expect(decisions).toEqual(['We offer $750, but it is too']);
});

test.each([
  'Ann Lee introduced a motion to buy tiles. The motion was seconded by Bo and passed unanimously.',
  'A motion to approve the tiles was made. The motion was seconded by Bo and passed unanimously.',
  'Motion to amend rule 2. Moved by Ann, seconded by Bo. Carried.',
  'Ann moved the above motion on tiles, seconded by Bo. Carried.',
])('a marked decision with its own vote leaves the next motion alone: %s', async (motion) => {
  const text = `${HEAD}## Roof\n\nThe nominees were approved unanimously.\n\n${motion}`;
  expect((await corrected(text, [['decision', 'The nominees']])).decisions).toHaveLength(2);
});

test('the date stays when a line above it becomes a topic, until it is marked as text', async () => {
  const text = '# Club\n\nOutings\n\nDate: 6 May 2025';
  expect(await corrected(text, [['topic', 'Outings']])).toMatchObject({
    date: '2025-05-06',
    items: ['Outings'],
  });
  const corrections: Correction[] = [
    { role: 'topic', by: 'id', values: ['2'] },
    { role: 'text', by: 'id', values: ['3'] },
  ];
  const { record } = await importDocument('a.md', text, { corrections });
  expect(JSON.stringify(record.days)).toContain('Date: 6 May 2025');
});

test('an entry of a list of actions stays one when its second sentence becomes text', async () => {
  const text = `${HEAD}## Action items\n\n- Buy tiles. They are dear.`;
  const { actions } = await corrected(text, [{ role: 'text', by: 'part', values: ['5:11-25'] }]);
  expect(actions).toEqual(['open : Buy tiles. | null | They are dear.']);
});

test('an agenda of plain lines is corrected line by line', async () => {
  const text = 'Crew\n09:00 Nets\n  Two are torn\n09:30 Fuel\n  Bo will order diesel\n10:00 Rota';
  const corrections: Correction[] = [
    { role: 'action', by: 'text', values: ['Bo will'] },
    { role: 'text', by: 'text', values: ['Rota'] },
  ];
  const read = await importDocument('a.txt', text, { corrections });
  expect(summaryOf(read)).toMatchObject({
    items: ['Nets', 'Fuel'],
    actions: ['open Bo: order diesel | null'],
  });
  expect(read.lines?.map(({ kinds }) => kinds.join())).toEqual([
    'title',
    'topic',
    '',
    'topic',
    'action',
    'text',
  ]);
});

test.each([
  [
    '| Name | Present |\n|-|-|\n| Ann Lee | Yes |\n| Cy Orr | x |\n| Bo Ek | No |',
    'Yes',
    ['Ann Lee', 'Cy Orr'],
  ],
  ['- [x] Ann Lee\n- [ ] Bo Ek', '[x] Ann', []],
])('who was present does not depend on a corrected tick: %j', async (list, tick, people) => {
  const result = await corrected(`# Club\n\n## Attendees\n\n${list}\n\n## Roof`, [['text', tick]]);
  expect(result).toMatchObject({ people, absent: ['Bo Ek'] });
});

test('a warning below a corrected line of its paragraph keeps its line number', async () => {
  const text =
    'Minutes\nDate: 5 May 2025\n\n1. Roof\nIt leaks.\nWall\nIt leans.\nAction: paint it\n\n2. Door\nIt sticks.';
  const read = (corrections: Correction[]) => importDocument('a.txt', text, { corrections });
  const wall = (await read([])).lines?.find((line) => line.text === 'Wall')?.id ?? '';
  const { report } = await read([{ role: 'topic', by: 'id', values: [wall] }]);
  expect(report.findings.find((finding) => finding.text === 'paint it')?.line).toBe(8);
});

test('an amendment that is marked as a motion gets its own count', async () => {
  const lines = [
    'Motion: Drop it',
    'Amendment: Limit it',
    'The amendment was carried 3-1.',
    'The motion as amended was carried 4-0.',
  ];
  const text = `${HEAD}## Roof\n\n${lines.join('\n\n')}`;
  const read = (corrections: Correction[]) => importDocument('a.md', text, { corrections });
  const id = (await read([])).lines?.find((line) => line.text === lines[1])?.id ?? '';
  const { record } = await read([{ role: 'motion', by: 'id', values: [id] }]);
  expect(collectRegisters(record).motions.at(-1)?.motion.attrs.result?.count).toEqual({
    yes: 3,
    no: 1,
    abstain: 0,
  });
});

test('the review asks whether "Mr Lee" is the Lee on the list', async () => {
  const { report } = await importDocument('a.md', `${HEAD}## Roof\n\nAction: Mr Lee to call the roofer`);
  expect(report.findings.find(({ text }) => text === 'Mr Lee')?.reason.key).toBe('import.finding.shortName');
});
