import { describe, expect, test } from 'vitest';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import type { SELECTORS } from '../../../shared/import/corrections/corrections.ts';
import type { OpenedFile } from '../../../shared/import/open-file.ts';
import type { Role } from '../../../shared/import/tree/corrected.ts';
import { documentBytes, importDocument, summaryOf } from './documents.ts';
import { outline } from './import-fixture.ts';

/** A role, a selector, and the words that the selected line starts with. */
type Step = readonly [Role, (typeof SELECTORS)[number], string];

async function corrected(text: string, ...steps: readonly Step[]): Promise<OpenedFile> {
  const name = text.startsWith('<') ? 'a.html' : 'a.md';
  const { lines = [] } = await importDocument(name, text, { corrections: [] });
  const corrections = steps.map(([role, by, words]) => {
    const value = by === 'text' ? words : lines.find((line) => line.text.startsWith(words))?.[by];
    if (value === undefined) throw new Error(`No line starts with "${words}"`);
    return { role, by, values: [value] };
  });
  return importDocument(name, text, { corrections });
}

const minutesOf = ({ record }: OpenedFile) =>
  Object.fromEntries(
    agendaItems(record.days).map(({ title, prep, minutes }) => [
      title,
      outline([...prep.content, ...minutes.content]).filter(Boolean),
    ]),
  );
const refused = ({ report }: OpenedFile) =>
  report.findings.filter(({ kind }) => kind === 'correction').map(({ text }) => text);
const row = (...cells: string[]): string => `<tr>${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`;

const HEAD = '# Parish council minutes\n\nDate: 5 May 2025\n\nPresent: Ann Lee, Bo Ek\n\n';

describe('topics', () => {
  test.each([
    ['bold', '**24/101 Bus shelter** The roof leaks.'],
    ['a colon', '24/101 Bus shelter: The roof leaks.'],
    ['a dash', '24/101 Bus shelter – The roof leaks.'],
    ['a full stop', '24/101 Bus shelter. The roof leaks.'],
    ['capitals', '24/101 BUS SHELTER The roof leaks.'],
  ])('end before text that runs on after %s', async (_, line) => {
    const [[title, text] = []] = Object.entries(
      minutesOf(await corrected(HEAD + line, ['topic', 'id', '24'])),
    );
    expect([title?.toLowerCase(), text]).toEqual([
      expect.stringMatching(/bus shelter$/),
      ['The roof leaks.'],
    ]);
  });

  test('of one style leave out the title, labels and lower numbers', async () => {
    const text =
      '*Parish council*\n\n*Present: Ann Lee*\n\n*Roof*\n\nIt leaks.\n\n*4.1 Tiles*\n\n*Wall*\n\nIt leans.';
    const result = await corrected(text, ['topic', 'style', 'Roof']);
    expect(summaryOf(result)).toMatchObject({ title: 'Parish council', people: ['Ann Lee'] });
    expect(minutesOf(result)).toEqual({ Roof: ['It leaks.', '4.1 Tiles'], Wall: ['It leans.'] });
  });

  test.each([
    '## Present\n\nAnn Lee, Bo Ek\n\n## Roof\n\n## Wall',
    '1) Present: Ann Lee, Bo Ek\n2) Roof\n3) Wall',
  ])('of one style leave the attendees as they are: %j', async (text) => {
    const result = await corrected(`# Club\n\n${text}`, ['topic', 'style', 'Roof']);
    expect(summaryOf(result)).toMatchObject({ people: ['Ann Lee', 'Bo Ek'], items: ['Roof', 'Wall'] });
  });

  test('that the user has named are not joined by new guesses when a heading becomes text', async () => {
    const text = `${HEAD}*Roof*\n\n*Wall*\n\n## Annex\n\n**Income**\n\n**Costs**`;
    const result = await corrected(text, ['topic', 'style', 'Roof'], ['text', 'id', 'Annex']);
    expect(summaryOf(result).items).toEqual(['Roof', 'Wall']);
  });

  test('can be added to those that were found, in a list too', async () => {
    const text = `${HEAD}## Agenda\n\n1. Roof\n   - Gutter\n     - Blocked\n2. Wall`;
    expect(minutesOf(await corrected(text, ['topic', 'id', 'Gutter']))).toEqual({
      Roof: [],
      Gutter: ['- Blocked'],
      Wall: [],
    });
  });

  test('in a column take the rest of their row, and the rows that continue it', async () => {
    const table = `<h1>Minutes</h1><table>${row('1', '<p>Roof</p><p>It leaks.</p>', 'Ann')}${row('', '', 'Soon.')}${row('2', 'Wall', 'It leans.')}</table>`;
    expect(minutesOf(await corrected(table, ['topic', 'column', 'Roof']))).toEqual({
      Roof: ['It leaks.', 'Ann', 'Soon.'],
      Wall: ['It leans.'],
    });
  });

  test('do not include the line above the signatures', async () => {
    const text = `${HEAD}**ROOF**\n\nIt leaks.\n\n**WALL**\n\nIt leans.\n\nATTESTED:\n\nAnn Lee`;
    expect(summaryOf(await corrected(text)).items).toEqual(['ROOF', 'WALL']);
  });

  test('become text of the item above', async () => {
    const result = await corrected(`${HEAD}## Roof\n\nIt leaks.\n\n## Quotes\n\nTwo came.`, [
      'text',
      'id',
      'Quotes',
    ]);
    expect(minutesOf(result)).toEqual({ Roof: ['It leaks.', 'Quotes', 'Two came.'] });
  });
});

describe('actions and decisions', () => {
  test('lose their label and keep assignee and date', async () => {
    const text = `${HEAD}## Roof\n\nFollow-up: Bo Ek to call the roofer by 9 May 2025\n\nFollow-up:\n\n- Buy tiles\n- Hire a ladder\n\nThat was all.`;
    expect(summaryOf(await corrected(text, ['action', 'text', 'Follow-up:'])).actions).toEqual([
      'open Bo Ek: call the roofer | 2025-05-09',
      'open : Buy tiles | null',
      'open : Hire a ladder | null',
    ]);
  });

  test('overrule a doubt, and the last correction wins', async () => {
    const text = `${HEAD}## Roof\n\nDecision: Mend it?\n\nDecision: Paint it.`;
    const result = await corrected(
      text,
      ['decision', 'text', 'Decision:'],
      ['text', 'id', 'Decision: Paint'],
    );
    expect(minutesOf(result)).toEqual({ Roof: ['! Mend it?', 'Decision: Paint it.'] });
  });

  test('leave the timetable that they stand in whole', async () => {
    const text = `${HEAD}| Time | Topic | Notes |\n|-|-|-|\n| 10:00 | Roof | Mend it |\n| 10:30 | Wall | Leave it |`;
    const result = await corrected(text, ['decision', 'column', 'Mend']);
    expect(minutesOf(result)).toEqual({ Roof: ['! Mend it'], Wall: ['! Leave it'] });
    expect(agendaItems(result.record.days)[0]?.duration).toMatch(/^30/);
  });

  test('are not the bold first row of a table', async () => {
    const text = `${HEAD}## Roof\n\n<table>${row('<b>Job</b>', '<b>Paint</b>')}${row('Buy tiles', 'red')}</table>`;
    expect(summaryOf(await corrected(text, ['action', 'table', 'Buy'])).actions).toEqual([
      'open : Buy tiles | null | red',
    ]);
  });

  test('are the rows of a table', async () => {
    const text = `${HEAD}## Roof\n\n<table>${row('Buy tiles', 'red')}${row('Hire a ladder', '')}</table>`;
    expect(summaryOf(await corrected(text, ['action', 'table', 'Buy'])).actions).toEqual([
      'open : Buy tiles | null | red',
      'open : Hire a ladder | null',
    ]);
  });
});

describe('the assignee of a marked action', () => {
  test.each([
    ['Mailing List Update – send the flyers', ''],
    ['Cy will send the flyers', 'Cy'],
    ['Cy and Ann will send the flyers', 'Cy, Ann Lee'],
    ['Flyers: Bo will send them', 'Bo Ek'],
    ['They are printed. Bo will send them.', 'Bo Ek'],
    ['Members will send the flyers', ''],
    ['Tickets will go on sale', ''],
    ['Finance Committee will meet', ''],
    ['Everyone will send flyers', ''],
    ['Send the flyers (AL)', 'Ann Lee'],
    ['Send the flyers [Ann / Bo];', 'Ann Lee, Bo Ek'],
    ['Send the flyers (PDF)', ''],
    ['Ann to Bo: bring the trolley', 'Bo Ek'],
    ['Ann to Cy: bring the trolley', ''],
    ['Ann asks that we send flyers', ''],
    ['Ann Lee – send the flyers', 'Ann Lee'],
    ['Send the flyers – Bo', 'Bo Ek'],
    ['They are printed; Bo to send them', 'Bo Ek'],
    ['Ann to print them, Bo to send them', 'Ann Lee, Bo Ek'],
    ['Bo is to send them', 'Bo Ek'],
    ['Bo will be sending them', 'Bo Ek'],
    ['Bo told the board that he would send them', 'Bo Ek'],
    ['In spring Ann will send the flyers', 'Ann Lee'],
    ['Mr. Ek said he would send them', 'Bo Ek'],
    ['A friend of Ann will send the flyers', ''],
    ['Ann found the flyers and Bo needs to send them', 'Bo Ek'],
    ['Ann also suggested flyers', ''],
    ['Finance will pay', ''],
    ['Send the flyers (Leeds)', ''],
  ])('%j is %j', async (line, names) => {
    const result = await corrected(`${HEAD}## Fair\n\n${line}`, ['action', 'id', line]);
    expect(summaryOf(result).actions.map((one) => one.split(':')[0])).toEqual([`open ${names}`]);
    expect(result.record.people).toHaveLength(names.includes('Cy') ? 3 : 2);
  });

  test.each([
    ['Send the flyers (Cy and Di)', 'Cy, Di'],
    ['Cy to send the flyers', 'Cy'],
    ['Jan will send the flyers', 'Jan'],
    ['The Clerk to send the flyers', 'Clerk'],
    ['Finance to pay the printer', ''],
    ['Need to send flyers', ''],
    ['Agreed to send flyers', ''],
    ['Poster to go up, as the poster is ready', ''],
    ['Send the flyers (Monday)', ''],
    ['Send the flyers (October)', ''],
    ['Send the flyers (Urgent)', ''],
  ])('without attendees, %j is %j', async (line, names) => {
    const result = await corrected(`# Club\n\n## Fair\n\n${line}`, ['action', 'id', line]);
    expect(result.record.people.map(({ name }) => name).join(', ')).toBe(names);
    expect(summaryOf(result).actions.map((one) => one.split(':')[0])).toEqual([`open ${names}`]);
  });

  test('is the attendee in another cell of its row', async () => {
    const text = `${HEAD}## Fair\n\n<table>${row('Send flyers', 'Bo')}${row('Hire a tent', 'Soon')}</table>`;
    expect(summaryOf(await corrected(text, ['action', 'column', 'Send'])).actions).toEqual([
      'open Bo Ek: Send flyers | null',
      'open : Hire a tent | null',
    ]);
  });

  test.each(['table', 'column'] as const)('comes from its row when the %s is marked', async (by) => {
    const table = `<table>${row('Beschreibung', 'Verantwortlich')}${row('Dach', 'Ann')}${row('Wand', 'Cy')}</table>`;
    expect(summaryOf(await corrected(`${HEAD}## Haus\n\n${table}`, ['action', by, 'Dach'])).actions).toEqual([
      'open Ann Lee: Dach | null',
      'open Cy: Wand | null',
    ]);
  });
});

describe('marked lines', () => {
  test.each([
    ['**TOP 1** Begrüßung', 'TOP', 'Begrüßung'],
    ['7:38 - Toilets are done, but not open.', '7:38', 'Toilets are done, but not open.'],
    ['Problem: Noise in the old hall', 'Problem', 'Problem: Noise in the old hall'],
    ['The summer fair will be in June. It is free.', 'The', 'The summer fair'],
    ['Status of: the roof and the wall', 'Status', 'Status of: the roof and the wall'],
    [
      `The board heard a long report on the state of the old roof ${'and more '.repeat(9)}`,
      'The',
      'The board heard a long report on the state of the old roof…',
    ],
  ])('name the topic %j', async (line, start, title) => {
    expect(summaryOf(await corrected(HEAD + line, ['topic', 'id', start])).items).toEqual([title]);
  });

  test.each([
    ['topic', 'action'],
    ['action', 'topic'],
  ] as const)('can be %s and %s', async (first, second) => {
    const result = await corrected(
      `${HEAD}Roof: Bo will call the roofer.`,
      [first, 'id', 'Roof'],
      [second, 'id', 'Roof'],
    );
    expect(summaryOf(result)).toMatchObject({
      items: ['Roof'],
      actions: ['open Bo Ek: call the roofer. | null'],
    });
  });

  test('are one decision with the list after a whole sentence', async () => {
    const line = 'It was decided that we accept the first offer on these conditions:';
    const result = await corrected(`${HEAD}## Roof\n\n${line}\n\n- No Sundays`, ['decision', 'id', line]);
    expect(minutesOf(result)).toEqual({ Roof: [`! ${line} No Sundays`] });
  });

  test('are a topic and, as a whole sentence, its decision', async () => {
    const line = 'The annual report was approved. 1st Ann/2nd Bo';
    const result = await corrected(HEAD + line, ['topic', 'id', line], ['decision', 'id', line]);
    expect(summaryOf(result)).toMatchObject({ items: ['The annual report'], decisions: [line] });
  });

  test('give a motion the wording that it lacks', async () => {
    const text = `${HEAD}## Roof\n\nMoved by Ann Lee, seconded by Bo Ek.\n\nThe roof gets tiles.\n\n## Wall`;
    const bare = text.replace('Moved by Ann Lee, seconded by Bo Ek.', 'Seconded by Bo Ek\n\nAll in favour');
    for (const one of [text, bare]) {
      const { motions, decisions } = collectRegisters(
        (await corrected(one, ['decision', 'id', 'The roof'])).record,
      );
      expect([motions, decisions]).toMatchObject(Array(2).fill([{ text: 'The roof gets tiles.' }]));
    }
  });

  test('leave no motion that consists of its seconding', async () => {
    const text = `${HEAD}## Roof\n\nAnn Lee moved that:\n\nThe roof gets tiles.\n\nThe motion was seconded by Bo Ek.\n\nThe motion was passed.`;
    expect(summaryOf(await corrected(text, ['decision', 'id', 'Ann Lee moved'])).decisions).toEqual([
      'Ann Lee moved that: The roof gets tiles.',
    ]);
  });

  test.each([
    ['ANA MARIA RUIZ SOTO', ['ANA MARIA RUIZ SOTO']],
    ['Ann Lee at', ['Ann Lee']],
    ['Invited: - Ann', ['Ann']],
    [
      'Ann Lee, Bo Ek, Cy Orr, Di Fox, Ed Gray, Flo Hart, Gus Ives, Hal\nJay',
      ['Ann Lee', 'Bo Ek', 'Cy Orr', 'Di Fox', 'Ed Gray', 'Flo Hart', 'Gus Ives', 'Hal Jay'],
    ],
  ])('give the attendees in %j', async (line, people) => {
    const result = await corrected(`# Club\n\n## Oars\n\n${line}`, ['attendees', 'id', line.slice(0, 7)]);
    expect(summaryOf(result).people).toEqual(people);
  });

  test('leave the other fields of a form as they are', async () => {
    const item = (name: string, end: string): string =>
      row('Agenda Item:', name, 'Presenter:', 'Ann') + row('Conclusion:', end);
    const text = `<h1>Scrum</h1><table>${row('Attendees:', 'Ann', 'Date:', 'Wed Mar 22')}${item('Roof', 'We mend it.')}${item('Wall', 'It stays.')}</table>`;
    const result = await corrected(text, ['attendees', 'id', 'Ann'], ['decision', 'id', 'We mend']);
    expect(summaryOf(result)).toMatchObject({
      people: ['Ann'],
      items: ['Roof', 'Wall'],
      decisions: ['We mend it.'],
    });
  });
});

describe('title, date and people', () => {
  test('a subtitle that is text keeps its date and the title above it', async () => {
    const text =
      '**Rowing Club**\n\n**Meeting Minutes – August 10, 2020**\n\n**Oars**\n\nFine.\n\n**Boats**\n\nOld.';
    const result = await corrected(text, ['date', 'id', 'Meeting'], ['text', 'id', 'Meeting']);
    expect(summaryOf(result)).toMatchObject({
      title: 'Rowing Club',
      date: '2020-08-10',
      items: ['Oars', 'Boats'],
    });
  });

  test('the replaced title stays in the details, and one line can be title and date', async () => {
    const text = '# Draft copy\n\nRowing club, 6 June 2025\n\nDate: 5 May 2025\n\n## Oars';
    const result = await corrected(text, ['title', 'id', 'Rowing'], ['date', 'id', 'Rowing']);
    expect(summaryOf(result)).toMatchObject({
      title: 'Rowing club, 6 June 2025',
      date: '2025-06-06',
      items: ['Oars'],
    });
    expect(JSON.stringify(result.record.logistics)).toContain('Draft copy');
  });

  test('a line that is text gives no date', async () => {
    const { report } = await corrected('# Club\n\n5 May 2025\n\n## Oars', ['text', 'id', '5 May']);
    expect(report.findings.map(({ kind }) => kind)).toContain('no-date');
  });

  test('a label brings the names below it', async () => {
    const text = '# Club\n\nOn deck:\n\nAnn Lee\n\nBo Ek\n\nAshore: Cy Orr\n\n## Oars';
    const result = await corrected(text, ['attendees', 'id', 'On deck'], ['absent', 'id', 'Ashore']);
    expect(summaryOf(result)).toMatchObject({
      people: ['Ann Lee', 'Bo Ek'],
      absent: ['Cy Orr'],
      items: ['Oars'],
    });
  });

  test('a correction that cannot be followed is reported', async () => {
    const result = await corrected(
      `${HEAD}Held 6 May 2025\n\n## Roof\n\nIt leaks a lot when it rains.`,
      ['date', 'id', 'Held'],
      ['date', 'id', 'Roof'],
      ['attendees', 'id', 'It leaks'],
    );
    expect(refused(result)).toEqual(['Roof', 'It leaks a lot when it rains.']);
    expect(summaryOf(result).date).toBe('2025-05-06');
    expect(minutesOf(result)).toEqual({ Roof: ['It leaks a lot when it rains.'] });
  });
});

test.each([
  ['Confidential · Draft\n\n## Pay rise', 'Confidential'],
  ['| Time | Item |\n|-|-|\n| 10:00 | Roof |\n| 10:30 | Pay rise [confidential] |', 'Pay'],
])('what is confidential stays so when its mark is corrected: %j', async (text, words) => {
  const { record } = await corrected(HEAD + text, ['topic', 'id', words]);
  expect(agendaItems(record.days).find(({ title }) => title.startsWith('Pay'))?.confidential).toBe(true);
});

test('a file that is read again with its cache is not unpacked again', async () => {
  const cache = {};
  const first = await importDocument('a.docx', documentBytes('13-word-minutes.docx'), { cache });
  expect(await importDocument('a.docx', 'damaged', { cache })).toEqual(first);
});
