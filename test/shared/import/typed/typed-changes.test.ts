import { expect, test } from 'vitest';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import { changedFrom } from '../../../../shared/domain/voting/motions.ts';
import type { Correction } from '../../../../shared/import/corrections/corrections.ts';
import { formOf } from '../../../../shared/import/corrections/typed/places.ts';
import { findingKey, meetingKeys } from '../../../../shared/import/corrections/typed/typed-changes.ts';
import { detailsOf, typedCorrections } from '../../../../shared/import/corrections/typed/typed-details.ts';
import type { ImportResult } from '../../../../shared/import/import-page.ts';
import { importDocument, summaryOf } from '../documents.ts';

const HEAD = '# Club minutes\n\nDate: 5 May 2025\n\nPresent: Ann Lee, Bo Ek\n\n## Roof\n\n';

const read = (text: string, ...corrections: Correction[]) => importDocument('a.md', text, { corrections });
const typed = (role: Correction['role'], values: string[], more = {}): Correction => ({
  role,
  by: 'typed',
  values,
  ...more,
});
const warnings = ({ report }: ImportResult, key: string) =>
  report.findings.filter(({ reason }) => reason.key.endsWith(key));

/** Changes the nth line, counting tasks before decisions. */
function change({ record, lines: source = [] }: ImportResult, nth: number, fields: object) {
  const { actions, decisions } = collectRegisters(record);
  const lines = [...actions.map(({ action }) => action), ...decisions.map(({ decision }) => decision)];
  return typed('action', [], { task: { ...formOf(record, source, lines[nth]?.attrs.id ?? ''), ...fields } });
}

test('of two equal tasks, one is assigned, and keeps its link, state and notes', async () => {
  const text = `${HEAD}- [ ] read the quote\n- [x] read the [quote](https://example.org/q)\n  - too dear`;
  const result = await read(
    text,
    change(await read(text), 1, { assignees: ['bo ek', 'Cy Orr'], due: '2025-06-01' }),
  );
  expect(summaryOf(result).actions).toEqual([
    'open : read the quote | null',
    expect.stringMatching(/^done Bo Ek.+Cy Orr: read the quote \| 2025-06-01.*too dear/),
  ]);
  expect(JSON.stringify(result.record)).toContain('example.org/q');
  expect(summaryOf(result).people).toEqual(['Ann Lee', 'Bo Ek']);
  expect(warnings(result, 'noAssignee')).toHaveLength(1);
});

test('a misread assignee goes with their last task', async () => {
  const text = `${HEAD}Action: Caretaker will sweep\n\nAction: Caretaker will mop`;
  const first = await read(text);
  const edits = [0, 1].map((nth) => change(first, nth, { assignees: ['Bo Ek'] }));
  expect((await read(text, ...edits.slice(0, 1))).record.people).toHaveLength(3);
  expect((await read(text, ...edits)).record.people).toHaveLength(2);
});

test('a decision gets a task, which can be changed, and whose assignee can be renamed', async () => {
  const text = `${HEAD}Decision: Cy buys tiles`;
  const added = change(await read(text), 0, { assignees: ['Cy'] });
  const edited = change(await read(text, added), 0, { text: 'Buy tiles' });
  const result = await read(text, added, edited, typed('text', ['Cy']), typed('attendees', ['Cy Orr']));
  expect(summaryOf(result)).toMatchObject({
    decisions: ['Cy buys tiles'],
    actions: ['open Cy Orr: Buy tiles | null'],
    people: ['Ann Lee', 'Bo Ek', 'Cy Orr'],
  });
  expect(warnings(result, 'noActions')).toEqual([]);
});

test('an edit whose line became text is reported, and does not pass to its twin', async () => {
  const text = `${HEAD}Action: sweep up\n\nAction: sweep up`;
  const result = await read(text, change(await read(text), 0, { assignees: ['Bo Ek'] }), {
    role: 'text',
    by: 'id',
    values: ['5'],
  });
  expect(summaryOf(result).actions).toEqual(['open : sweep up | null']);
  expect(warnings(result, 'correctedGone')).toHaveLength(1);
});

test('a dismissed warning stays away after other corrections', async () => {
  const text = `${HEAD}Bo will turn fifty.\n\nGutter\n\nAnn will pay.`;
  const [dismissed] = warnings(await read(text), 'unreadAction').map(findingKey);
  const result = await read(text, typed('text', [], { dismissed }), {
    role: 'topic',
    by: 'id',
    values: ['6'],
  });
  expect(warnings(result, 'unreadAction')).toMatchObject([{ text: 'Ann will pay.' }]);
});

test('names are typed for one meeting of rolling notes', async () => {
  const text = `# Crew\n\n${['14 May', '9 April'].map((day) => `## ${day} 2024\n\nPresent: Ann Lee\n\n`).join('')}`;
  const first = await read(text);
  const edit = typed('attendees', ['Cy Orr'], { meeting: meetingKeys([first, ...(first.earlier ?? [])])[1] });
  const result = await read(text, edit);
  expect([result, ...(result.earlier ?? [])].map((one) => summaryOf(one).people)).toEqual([
    ['Ann Lee'],
    ['Ann Lee', 'Cy Orr'],
  ]);
  const joined = await read(text, edit, { role: 'date', by: 'id', values: ['2'] });
  expect(warnings(joined, 'correctedGone')).toMatchObject([{ text: 'Cy Orr' }]);
});

test('an edited task follows a name that is completed later, and takes a first name', async () => {
  const text = `${HEAD}Action: sweep up\n\nAction: Zoe will pay`;
  const edit = change(await read(text), 0, { assignees: ['Zoe', 'Bo'] });
  const result = await read(text, edit, typed('text', ['Zoe']), typed('action', ['Zoe Park']));
  expect(summaryOf(result).actions[0]).toMatch(/^open Zoe Park\W+Bo Ek: sweep up/);
});

test('a name that is split in rolling notes gives its task to the right half', async () => {
  const text =
    '# Crew\n\n## 14 May 2024\n\nPresent: Ann Lee, Bo Ek Cy Orr\n\nAction: Bo to sweep\n\n## 9 April 2024\n\nPresent: Ann Lee';
  const meeting = { meeting: '2024-05-14/0' };
  const result = await read(
    text,
    typed('text', ['Bo Ek Cy Orr'], meeting),
    typed('attendees', ['Bo Ek', 'Cy Orr'], meeting),
  );
  expect(summaryOf(result).actions).toEqual(['open Bo Ek: sweep | null']);
  expect(result.earlier?.[0]?.record.people).toHaveLength(1);
});

test('a respelt councillor keeps their task, and a task of somebody taken off the list is reported', async () => {
  const text = `${HEAD.replace('Bo Ek', 'Cllr Cy Dunn')}Action: Cy to sweep`;
  const renamed = (name: string) => read(text, typed('text', ['Cllr Cy Dunn']), typed('attendees', [name]));
  expect(summaryOf(await renamed('Cyril Dunn')).actions).toEqual(['open Cyril Dunn: sweep | null']);
  expect(warnings(await renamed('Sid Marsh'), 'stillNamed')).toMatchObject([{ text: 'Cllr Cy Dunn' }]);
});

test('a topic is renamed, and a reworded motion keeps its vote and its mover', async () => {
  const text = `${HEAD}Proposed by Ann, seconded by Bo. Carried 5-2.`;
  const first = await read(text);
  const [old] = collectRegisters(first.record).motions;
  const reword = (id = '', words = '') =>
    typed('text', [], { words: { place: formOf(first.record, first.lines ?? [], id)?.place, text: words } });
  const edits = [reword(old?.item, 'Tiles'), reword(old?.motion.attrs.id, 'Buy tiles')];
  const result = await read(text, ...edits);
  expect(result.lines).toEqual(first.lines);
  expect(summaryOf(result)).toMatchObject({ items: ['Tiles'], decisions: ['Buy tiles'] });
  const attrs = collectRegisters(result.record).motions[0]?.motion.attrs;
  expect(attrs).toMatchObject({ mover: result.record.people[0]?.id, result: { count: { yes: 5, no: 2 } } });
  expect(changedFrom(attrs?.result ?? null, 'Buy tiles')).toBe('');
  expect([first, result].map((one) => warnings(one, 'motionWording').length)).toEqual([1, 0]);
});

test('turning several false topics into text brings out no others', async () => {
  const bold = ['Rent', 'Heat', 'Light'].map((name) => `**${name}**`);
  const leads = ['Oak', 'Elm', 'Ash', 'Yew'].map((name) => `**${name}:** it grows well.`);
  const text = HEAD.replace('## Roof', [...bold, ...leads].join('\n\n'));
  expect(summaryOf(await read(text, { role: 'text', by: 'id', values: ['4', '5', '6'] })).items).toEqual([
    'Notes',
  ]);
});

test('a task whose words were edited follows a name that is split later', async () => {
  const text = `${HEAD.replace('Bo Ek', 'Bo Ek Cy Orr')}Action: Bo to sweep`;
  const edit = change(await read(text), 0, { text: 'mop', assignees: undefined });
  const result = await read(
    text,
    edit,
    typed('text', ['Bo Ek Cy Orr']),
    typed('attendees', ['Bo Ek', 'Cy Orr']),
  );
  expect(summaryOf(result).actions).toEqual(['open Bo Ek: mop | null']);
});

test('a name that replaces another can take over its tasks', async () => {
  const text = `${HEAD}Action: Bo Ek to buy tiles`;
  const renamed = [typed('text', ['Bo Ek']), typed('attendees', ['Robert Oakes'])];
  const [accepted] = warnings(await read(text, ...renamed), 'stillNamed');
  const result = await read(text, ...renamed, typed('text', [], { accepted }));
  expect(summaryOf(result).actions).toEqual(['open Robert Oakes: buy tiles | null']);
  expect(warnings(result, 'stillNamed')).toEqual([]);
  expect(warnings(await read(text, typed('text', [], { accepted })), 'correctedGone')).toHaveLength(1);
});

test.each([
  ['Bo Ek', { attendees: 'Ann Lee\nAnn Lee' }],
  ['Cy Orr', { others: 'Ann Lee' }],
])('typing a listed name over %s merges the two', async (name, fields) => {
  const text = `${HEAD}Action: ${name} will buy tiles`;
  const before = detailsOf((await read(text)).record, true);
  const { people, actions } = summaryOf(
    await read(text, ...typedCorrections(before, { ...before, ...fields })),
  );
  expect(people).toEqual(['Ann Lee', 'Bo Ek'].filter((one) => one !== name));
  expect(actions).toEqual(['open Ann Lee: buy tiles | null']);
});

test('new wording keeps the links of words that stay', async () => {
  const text = `${HEAD}Decision: Pay [Acme](https://example.org/d) 300\n\nAction: Ring [Acme](https://example.org/a)`;
  const before = await read(text);
  const place = formOf(
    before.record,
    before.lines ?? [],
    collectRegisters(before.record).decisions[0]?.decision.attrs.id ?? '',
  )?.place;
  const result = await read(
    text,
    typed('text', [], { words: { place, text: 'Offer Acme 350' } }),
    change(before, 0, { text: 'Visit Acme' }),
  );
  expect(summaryOf(result)).toMatchObject({
    decisions: ['Offer Acme 350'],
    actions: ['open : Visit Acme | null'],
  });
  expect(JSON.stringify(result.record).match(/example.org\/./g)).toEqual(['example.org/d', 'example.org/a']);
});

test('says when new wording has dropped a link', async () => {
  const text = `${HEAD}Action: Ring [Acme](https://example.org/a)`;
  const result = await read(text, change(await read(text), 0, { text: 'Ring the shop' }));
  expect(warnings(result, 'linkDropped').map((one) => one.text)).toEqual(['https://example.org/a']);
});
