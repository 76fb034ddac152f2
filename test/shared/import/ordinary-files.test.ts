import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { listsWhoCame } from '../../../shared/publish/roll-call.ts';
import { createRandom } from '../../electron/relay/junk.ts';
import { documentBytes, importDocument, summaryOf } from './documents.ts';
import { allItems, importText, namesOf } from './import-fixture.ts';
import { excelFile } from './office-files.ts';

const HEAD = '# Minutes, 4 March 2026\n\nPresent: Ana Roth, Mia Holt\n\n';
const TOPICS = '## Roof\n\nIt leaks.\n\n## Fees\n\nThey stay.\n\n';
const fixture = (name: string) => importDocument(name, documentBytes(name));
const read = (text: string) => summaryOf(importText('a.md', text));

describe('front matter', () => {
  test('gives the people, and its settings are reported instead of printed', async () => {
    const imported = await fixture('front-matter.md');
    expect(summaryOf(imported)).toMatchObject({
      title: 'Garden board',
      people: ['Ana Roth', 'Mia Holt', 'Ravi Nair'],
      decisions: ['We cut it in February.'],
      actions: ['open Mia Holt: borrow a ladder | null', 'open Ravi Nair: warn the neighbours | null'],
    });
    expect(imported.record.logistics).toEqual([]);
    expect(imported.report.findings).toContainEqual(
      expect.objectContaining({ line: 6, text: 'ShowToc: false' }),
    );
  });

  test.each([
    '---\nattendees:\n- name: Ana Roth\n  role: Chair\n- "[[Mia Holt]]"\n---',
    '---\nmeeting:\n  attendees: [Ana Roth, "Holt, Mia"]\n---',
    '+++\ntitle = "Board"\n\n[extra]\nattendees = ["Ana Roth", "Mia Holt"]\n+++',
    '+++\r\nattendees = [\r\n  "Ana Roth",\r\n  "Mia Holt",\r\n]\r\n+++',
  ])('lists two people in %j', (head) => {
    expect(read(`${head}\n\n${TOPICS}`).people).toEqual(['Ana Roth', 'Mia Holt']);
  });

  test('keeps the words of fields that are unknown or are no YAML', () => {
    const { record } = importText(
      'a.md',
      `---\ntitle: [Draft] Board: March\nroom: Hall #2\nproject_name: >\n  New\n  roof\n---\n\n${TOPICS}`,
    );
    expect(record.meta.title).toBe('[Draft] Board: March');
    expect(record.logistics.map(({ value }) => value)).toEqual(['Hall #2', 'project name: New roof']);
  });

  test('may have comments, but a heading between two rules is none', () => {
    expect(
      importText('a.md', `---\n# From a template\ntitle: Board\n---\n\n${TOPICS}`).record.logistics,
    ).toEqual([]);
    expect(read(`---\n# Board\n\nPresent: Ana Roth\n\n---\n\n${TOPICS}`).title).toBe('Board');
  });

  test('is read back in every style that a YAML writer has', () => {
    const random = createRandom(1);
    const pick = <T>(...all: T[]): T => all[Math.floor(random() * all.length)] as T;
    for (let round = 0; round < 60; round += 1) {
      const title = `Board${pick(': ', ' #', ' "', "'s ", ' \\ ', ', ')}March`;
      const people = ['Ana Roth', "Pat O'Neil", 'Zoë Müller-Weiss'].slice(pick(0, 1, 2));
      const yaml = stringify(
        { title, draft: false, attendees: people },
        {
          defaultKeyType: 'PLAIN',
          defaultStringType: pick('PLAIN', 'QUOTE_DOUBLE', 'QUOTE_SINGLE', 'BLOCK_FOLDED'),
          indentSeq: pick(true, false),
        },
      );
      expect(read(`---\n${yaml}---\n\n${TOPICS}`), yaml).toMatchObject({ title, people });
    }
  });
});

test('the sub-points of a label are its outcomes at any depth, but those of a topic are not', () => {
  const list =
    '1. Roof\n   - Leak\n     - **Decisions**\n       1. Mend it\n   - Action:\n     - Ana to ring\n2. Action items\n   - Review of last week';
  expect(read(HEAD + list)).toMatchObject({
    decisions: ['Mend it'],
    actions: ['open Ana Roth: ring | null'],
  });
});

test.each(['Next steps', 'Follow-up', 'Tasks'])(
  'the point "%s" is a subject of the talk, and lists action items only with a colon',
  (label) => {
    const actions = (point: string) => read(`${HEAD + TOPICS}- ${point}\n  - Paint the shed`).actions;
    expect(actions(label)).toEqual([]);
    expect(actions(`${label}:`)).toEqual(['open : Paint the shed | null']);
  },
);

test.each(['Present: ana, mia, ravi', 'Scribe: Ana Roth'])(
  'undated minutes with "%s" say who came',
  (people) => {
    expect(listsWhoCame(importText('a.md', `# Minutes\n\n${people}\n\n${TOPICS}`).record)).toBe(true);
  },
);

test('a slash divides a full name from its address', () => {
  const { record } = importText('a.md', `# Minutes\n\nPresent:\n\n- Cy Young/cy@example.org\n\n${TOPICS}`);
  expect(record.people).toMatchObject([{ name: 'Cy Young', email: 'cy@example.org' }]);
});

test('a label among the notes of an action item makes no new ones', () => {
  const list = '- [x] Hedge\n  - To do:\n    - Ask about it';
  expect(read(HEAD + TOPICS + list).actions).toEqual(['done : Hedge | null | To do:\n– Ask about it']);
});

describe('a closing summary', () => {
  test('repeats no action item, and adds what only it says', async () => {
    expect(summaryOf(await fixture('summary-table.html')).actions).toEqual([
      'open Raj Patel: sign the contract | 2026-12-18',
      'open Maya Chen, Ingrid Svensson: update the evacuation plan (due 08/01/2027) | 2027-01-08',
      'open Helen Okafor: Circulate the 2027 dates | 2026-12-22',
    ]);
  });

  test('may use fewer words, but other words or another date make another task', () => {
    const lines = [
      'Mia to send the invoices to all members',
      'Call the bank',
      'Ana to book June',
      'Ana to pay by 9 March',
    ];
    const rows =
      '|What|Who|When|\n|-|-|-|\n|Send invoices|Mia|9 March|\n|Call bank|Ana||\n|Book July|Ana||\n|Pay|Ana|9 April|';
    expect(
      read(`${HEAD + TOPICS}Action: ${lines.join('\n\nAction: ')}\n\n## Action list\n\n${rows}`).actions,
    ).toEqual([
      'open Mia Holt: send the invoices to all members | 2026-03-09',
      'open Ana Roth: Call the bank | null',
      'open Ana Roth: book June | null',
      'open Ana Roth: pay | 2026-03-09',
      'open Ana Roth: Book July | null',
      'open Ana Roth: Pay | 2026-04-09',
    ]);
  });
});

describe('a summary', () => {
  const task = (line: string, row: string) =>
    read(
      `${HEAD + TOPICS}Action: ${line}\n\n## Summary of actions\n\n|Action|Owner|Due|Status|\n|-|-|-|-|\n${row}`,
    ).actions;

  test('keeps a task whose number the longer one has only in another role', () => {
    const { actions } = read(
      `${HEAD}## Roof\n\nAction: Ana Roth to review quote 13 with 12 tenants\n\n## Fees\n\nThey stay.\n\n## Action items\n\n- Ana Roth: review quote 12`,
    );
    expect(actions).toHaveLength(2);
  });

  test('repeats an action item however either of them writes the due date', () => {
    for (const said of ['', ' by Fri 13/3', ' by Friday 13 March', ' by 13 March', ' (Fri 13 March)'])
      for (const due of ['Fri 13/3', 'Fri 13/3/2026', 'Friday 13th', '2026-03-13'])
        expect(
          task(`Mia to file the permit${said}`, `|File the permit|Holt, Mia|${due}|Done|`),
          said + due,
        ).toEqual([expect.stringMatching(/^done Mia Holt: file the permit.* \| 2026-03-13$/)]);
  });

  test('adds a deadline that is no date as a note', () => {
    expect(task('Mia to file the permit', '|File the permit|Mia|ASAP||')).toEqual([
      'open Mia Holt: file the permit | null | due ASAP',
    ]);
  });

  const LINES = '- Action: Ana to order tiles by Friday 13 March\n- Decision: The fee stays\n\n';
  test.each(['Summary', 'TL;DR', 'Key points', 'Zusammenfassung'])(
    'under "%s" repeats nothing, before or after the topics',
    (title) => {
      const [summary, topics] = [`## ${title}\n\n${LINES}`, TOPICS + LINES];
      for (const text of [summary + topics, topics + summary])
        expect(read(HEAD + text)).toMatchObject({
          items: ['Roof', 'Fees'],
          actions: ['open Ana Roth: order tiles by Friday 13 March | 2026-03-13'],
          decisions: ['The fee stays'],
        });
    },
  );

  test('keeps what only it says, and leaves the opening time to the first topic', () => {
    const page = (more: string) => `${HEAD}Time: 19:00\n\n## Summary\n\n${LINES + more + TOPICS + LINES}`;
    expect(read(page('Decision: We meet less\n\n'))).toMatchObject({
      items: ['Summary', 'Roof', 'Fees'],
      decisions: ['We meet less', 'The fee stays'],
    });
    expect(allItems(importText('a.md', page('')).record)[0]).toMatchObject({ title: 'Roof', start: 19 * 60 });
  });
});

test.each([
  ['by Thursday 19th', '2026-03-19'],
  ['by the 2nd', '2026-04-02'],
  ['by Monday 19th', null],
  ['(Mon 6 April)', '2026-04-06'],
  ['(Mon 2 March)', null],
  ['(Sat 5 December)', null],
])('an action item that ends with "%s" is due on %s', (words, due) => {
  expect(read(`${HEAD + TOPICS}Action: Ana to print posters ${words}`).actions).toEqual([
    `open Ana Roth: print posters ${words} | ${due}`,
  ]);
});

describe('a form of four columns', () => {
  const form = (...rows: string[]) =>
    importText(
      'a.html',
      `<h1>Meeting Minutes</h1><table>${rows.map((row) => `<tr><td>${row.replaceAll('|', '</td><td>')}</td></tr>`).join('')}</table>
      <h2>1. Roof</h2><p>It leaks.</p><h2>2. Fees</h2><p>They stay.</p>`,
    ).record;

  test('keeps each value with its label, known or not, and out of the topics', () => {
    const record = form(
      'Project|Boat shed|Date|Wed 4/3/2026',
      'Time|14:00 - 15:00|Client|Harbour club',
      'Job|Phase two|Contractor|Oakby',
      'Attendees|Ana Roth, Mia Holt',
    );
    expect(record.meta.title).toBe('Project: Boat shed');
    expect(record.days[0]?.date).toBe('2026-03-04');
    expect(record.logistics.map(({ label, value, details }) => [label, value, details])).toEqual([
      ['Time', '14:00 - 15:00', ''],
      ['Notes', 'Client: Harbour club', 'Job: Phase two\nContractor: Oakby'],
    ]);
    expect(allItems(record).map(({ prep }) => plainText(prep))).toEqual(['', '']);
  });

  test.each(['Roth, Ana; Holt, Mia; Lind, Ana; Berg, Mia', 'Ana Roth, Mia Holt, Ana Lind, Mia Berg'])(
    'has one chair and one note-taker with their surnames first, beside %s',
    (list) => {
      const record = form('Chair|Roth, Ana|Minutes by|Holt, Mia', `Attendees|${list}`);
      expect(record.people.map(({ name, role }) => `${name} ${role}`.trim())).toEqual([
        'Ana Roth',
        'Mia Holt note-taker',
        'Ana Lind',
        'Mia Berg',
      ]);
      expect(namesOf(record, record.days[0]?.blocks[0]?.moderators ?? [])).toEqual(['Ana Roth']);
    },
  );
});

test('an owner with the surname first is one person, also beside a namesake', () => {
  const rows = '|Action|Owner|\n|-|-|\n|Ring|Lind, Ana|';
  expect(read(`# Minutes\n\nPresent: Ana Roth, Ana Lind\n\n${TOPICS + rows}`).actions).toEqual([
    'open Ana Lind: Ring | null',
  ]);
});

test('a value of a form goes on in the rows below its label', async () => {
  expect(summaryOf(await fixture('form.html'))).toMatchObject({
    people: ['Ana Roth', 'Mia Holt', 'Ravi Nair'],
    items: ['Roof', 'Fees'],
    actions: ['open Ana Roth: Roof quotes | 2027-03-09'],
  });
  const rows = '|Present:|Ana Roth|Absent:|Ola Wik|\n|-|-|-|-|\n||Mia Holt||Bo Ek|';
  expect(read(`# Minutes\n\n${rows}\n\n${TOPICS}`)).toMatchObject({
    people: ['Ana Roth', 'Mia Holt'],
    absent: ['Ola Wik', 'Bo Ek'],
  });
});

test('people in the column "Action" are the assignees of a sentence beside them', async () => {
  expect(summaryOf(await fixture('owner-column.md')).actions).toEqual([
    "open Mr P. O'Neil: Peter to chase late rents. | 2027-01-31",
    'open Sue van der Berg: Sue will call a plumber. (due ASAP) | null',
    'open Mrs J. Hart, Dr A. Müller-Weiss: Posters needed. | 2027-03-01',
  ]);
  const rows =
    '|Item|Discussion|Action|\n|-|-|-|\n|Roof|It leaks. Ana will ring. Costs vary.|AR|\n|Fees|They are late.|Remind Members|';
  const imported = importText('a.md', HEAD + rows);
  expect(summaryOf(imported).actions).toEqual([
    'open Ana Roth: Ana will ring. | null',
    'open : Remind Members | null',
  ]);
  expect(JSON.stringify(imported.record)).toContain('It leaks. Costs vary.');
});

test.each([
  strFromU8(documentBytes('weekday-and-date.csv')),
  'Date,Day,Time,Title\n2027-03-01,Mon,13:00,Roof\n2027-03-03,Wed,13:00,Fees',
  'Day,Date,Time,Title\nDay 1,2027-03-01,13:00,Roof\nDay 2,2027-03-03,13:00,Fees',
])('the date beside a day counts in %j', (text) => {
  const { record } = importText('a.csv', text);
  expect(record.days.map(({ date }) => date)).toEqual(['2027-03-01', '2027-03-03']);
  expect(JSON.stringify(allItems(record))).not.toMatch(/Day|Date/);
});

test('cells that are only formatted count towards no limit', async () => {
  const parts = unzipSync(
    excelFile([
      [
        ['Topic', 'Notes'],
        ['Boat', 'Painted'],
      ],
    ]),
  );
  const name = 'xl/worksheets/sheet1.xml';
  const rows = Array.from(
    { length: 6000 },
    (_, i) =>
      `<row r="${i + 3}">${[...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'].map((x) => `<c r="${x}${i + 3}" s="0"/>`).join('')}</row>`,
  );
  parts[name] = strToU8(strFromU8(parts[name] as Uint8Array).replace('</sheetData>', `${rows.join('')}$&`));
  expect(summaryOf(await importDocument('a.xlsx', zipSync(parts, { level: 0 }))).items).toEqual(['Boat']);
  expect(summaryOf(importText('a.csv', `Topic,Notes\nBoat,Painted\n${',\n'.repeat(200_000)}`)).items).toEqual(
    ['Boat'],
  );
});

test('the first of several like sheets is read as the others are', async () => {
  const sheets = ['Boat', 'Oar'].map((topic) => [
    ['Topic', 'Notes'],
    [topic, 'Painted'],
  ]);
  expect(summaryOf(await importDocument('a.xlsx', excelFile(sheets))).items).toEqual([
    'S1',
    'Boat',
    'S2',
    'Oar',
  ]);
});

test('a template’s instructions under "Action items" are no action items', () => {
  const instructions = 'Please add new action items here.\nMake sure that each action item has an owner.';
  const tasks = 'Ana Roth to circulate the action items\nMake sure that the roof is covered';
  const actionsOf = (lines: string) => read(`${HEAD}${TOPICS}## New Action items\n${lines}\n`).actions;
  expect([actionsOf(instructions), actionsOf(tasks).length]).toEqual([[], 2]);
});

test('a template’s unfilled row is no action item, and names nobody', () => {
  const rows = '- [ ] [Owner] - [Action] - [Due date]\n- [ ] Mia Holt: paint the [name] sign\n';
  const { actions, people } = read(`${HEAD}${TOPICS}## Action items\n\n${rows}`);
  expect([actions, people]).toEqual([
    ['open Mia Holt: paint the [name] sign | null'],
    ['Ana Roth', 'Mia Holt'],
  ]);
});

test('in front matter, a url that joins a call is kept, and a page’s own address is not', () => {
  const detailsOf = (url: string) =>
    JSON.stringify(importText('a.md', `---\ntitle: Board\nurl: ${url}\n---\n\n${TOPICS}`).record);
  expect(detailsOf('https://zoom.us/j/123456789')).toContain('zoom.us/j/123456789');
  expect(detailsOf('https://example.org/minutes/march')).not.toContain('example.org');
});

test('in front matter, a timestamp at midnight is a date', () => {
  const { record } = importText(
    'a.md',
    `+++\ntitle = "Board"\ndate = 2026-03-04T00:00:00Z\n+++\n\n${TOPICS}`,
  );
  expect([record.days[0]?.date, record.logistics]).toEqual(['2026-03-04', []]);
});
